import { check, isMissing, type Libraries, request } from './libraries.js';
import { decodeValue } from './values.js';

/**
 * Kept small: Corosync's reply is as long as the caller's buffer, and each page of the shared ring that it touches
 * stays resident.
 */
const INITIAL_VALUE_BYTES = 256;
const MAX_VALUE_BYTES = 64 * 1024;
/** `CS_ERR_INVALID_PARAM`, also for a value that does not fit. */
const TOO_LONG = 7;

/** Reads Corosync's configuration map (cmap). Calls must not overlap. Keys look like `nodelist.node.0.name` … */
export class ConfigurationMap {
  private constructor(
    private readonly libraries: Libraries,
    private readonly handle: bigint,
  ) {}

  /** @throws CibError `ENOTCONN` if Corosync does not run */
  static open(libraries: Libraries): ConfigurationMap {
    const handle = [0n];
    check(libraries.cmapInitialize(handle), 'cmap_initialize');
    return new ConfigurationMap(libraries, handle[0] as bigint);
  }

  /** Numbers are returned as decimal strings. */
  async get(key: string, size = INITIAL_VALUE_BYTES): Promise<string | undefined> {
    const value = Buffer.alloc(size);
    const length = [size];
    const type = [0];
    const status = await request(this.libraries.cmapGet, this.handle, key, value, length, type);
    if (isMissing(status)) return undefined;
    if (status === TOO_LONG && size < MAX_VALUE_BYTES) return this.get(key, MAX_VALUE_BYTES);
    check(status, `cmap_get ${key}`);
    return decodeValue(type[0] as number, value.subarray(0, length[0])).value;
  }

  close(): void {
    this.libraries.cmapFinalize(this.handle);
  }
}
