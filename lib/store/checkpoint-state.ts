import { checksum } from './checksum.js';
import type { Lineage } from './entry.js';

/**
 * The part of a checkpoint that `cib.xml` does not hold. It is stored as `base-SEQUENCE-DIGEST`, whose name ties it to
 * a journal position and a CIB file.
 */
export interface CheckpointState {
  /** The CIB file with this digest is the state after this record of the journal. */
  readonly sequence: number;
  readonly digest: string;
  /** The ID of the boot in which the status was recorded. */
  readonly boot: string;
  /** In a cluster: the current term, and the term of the last configuration change. */
  readonly term?: number;
  readonly configurationTerm?: number;
  readonly lineage?: Lineage | undefined;
  readonly secretSet?: string | undefined;
  /** Attributes of the root: name, value, name, value … */
  readonly attributes: readonly string[];
  /** The status section, as XML. */
  readonly status: string;
}

/** The parsed name of a base file. */
export interface StateName {
  readonly name: string;
  readonly sequence: number;
  readonly digest: string;
}

export const stateName = (sequence: number, digest: string): string =>
  `base-${String(sequence).padStart(16, '0')}-${digest}`;

/** The base files in a directory listing, newest first. */
export function statesNewestFirst(names: readonly string[]): StateName[] {
  return names
    .filter((name) => /^base-\d{16}-[0-9a-f]{32}$/.test(name))
    .sort()
    .reverse()
    .map((name) => ({ name, sequence: Number(name.slice(5, 21)), digest: name.slice(22) }));
}

/** A line with the checksum, a line of JSON, then the status. */
export function encodeState({
  status,
  ...rest
}: Omit<CheckpointState, 'status'> & { status: readonly Buffer[] }): Buffer {
  const body = Buffer.concat([Buffer.from(`${JSON.stringify(rest)}\n`), ...status]);
  return Buffer.concat([Buffer.from(`${checksum(body).toString(16).padStart(8, '0')}\n`), body]);
}

/** Returns undefined if the data is corrupt. */
export function decodeState(data: Buffer): CheckpointState | undefined {
  const body = data.subarray(9);
  if (data.toString('latin1', 0, 9) !== `${checksum(body).toString(16).padStart(8, '0')}\n`) return undefined;
  const end = body.indexOf(10);
  try {
    return {
      ...(JSON.parse(body.toString('utf8', 0, end)) as Omit<CheckpointState, 'status'>),
      status: body.toString('utf8', end + 1),
    };
  } catch {
    return undefined;
  }
}
