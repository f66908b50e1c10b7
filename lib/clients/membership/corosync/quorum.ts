import { CS_TRY_AGAIN, check, type Libraries, request } from './libraries.js';

const DISPATCH_ALL = 2;
/** `CS_TRACK_CURRENT` and `CS_TRACK_CHANGES`. */
const TRACK = 3;

export interface QuorumChange {
  /** Sorted. */
  readonly ids: readonly number[];
  readonly quorate: boolean;
}

/** A connection to Corosync's quorum service. */
export class QuorumTracker {
  readonly descriptor: number;
  private readonly handle: bigint;
  private readonly notify: unknown;
  private readonly changes: QuorumChange[] = [];

  /** @throws CibError */
  constructor(private readonly libraries: Libraries) {
    const { native } = libraries;
    this.notify = native.register(
      (_handle: bigint, quorate: number, _ring: bigint, count: number, members: unknown) => {
        const ids = count === 0 ? [] : [...(native.decode(members, 'uint32_t', count) as number[])];
        this.changes.push({ ids: ids.sort((a, b) => a - b), quorate: quorate !== 0 });
      },
      'quorum_notify *',
    );
    const handles = [0n];
    const fd = [0];
    const status = libraries.quorumInitialize(handles, { notify: this.notify }, [0]);
    this.handle = handles[0] as bigint;
    try {
      check(status, 'quorum_initialize');
      check(libraries.quorumDescriptor(this.handle, fd), 'quorum_fd_get');
    } catch (error) {
      this.close();
      throw error;
    }
    this.descriptor = fd[0] as number;
  }

  async track(): Promise<void> {
    check(await request(this.libraries.quorumTrack, this.handle, TRACK), 'quorum_trackstart');
  }

  /** The changes that have arrived. Never blocks. */
  take(): readonly QuorumChange[] {
    const status = this.libraries.quorumDispatch(this.handle, DISPATCH_ALL);
    if (status !== CS_TRY_AGAIN) check(status, 'quorum_dispatch');
    return this.changes.splice(0);
  }

  /** Resolves when all earlier changes have arrived: Corosync replies only once it has synchronised and sent them. */
  async synchronise(): Promise<void> {
    check(await request(this.libraries.quorumIsQuorate, this.handle, [0]), 'quorum_getquorate');
  }

  close(): void {
    this.libraries.quorumFinalize(this.handle);
    this.libraries.native.unregister(this.notify as never);
  }
}
