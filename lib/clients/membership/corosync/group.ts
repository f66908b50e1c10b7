import { CibError } from '../../../../cib/result/error.js';
import { isWritable } from '../../../os/ffi/descriptor-watch.js';
import type { Cancel, Clock } from '../../../os/time/clock.js';
import type { GroupProcess } from '../administration.js';
import type { Group, GroupListener, GroupMember } from '../membership.js';
import { CS_TRY_AGAIN, check, type Libraries, MAX_NAME_BYTES, request } from './libraries.js';

const CPG_AGREED = 2;
const DISPATCH_ALL = 2;
/** The delay before a send is retried after `CS_TRY_AGAIN`. */
const SEND_RETRY_MS = 2;
/** A writable Unix socket has three quarters of its buffer free, which by default is room for about 200 writes. */
const SENDS_PER_CHECK = 32;

interface Address {
  readonly nodeid: number;
  readonly pid: number;
}

/** A Corosync closed process group (CPG), with its own connection. */
export class CorosyncGroup implements Group {
  backlog = 0;
  private readonly sendQueue: Buffer[] = [];
  private retry: Cancel | undefined;
  private left = false;
  /** How many messages can be sent before the socket is checked again. */
  private sendsLeft = SENDS_PER_CHECK;

  private constructor(
    private readonly libraries: Libraries,
    private readonly handle: bigint,
    private readonly clock: Clock,
    private readonly lost: () => void,
    /** Registered until the group is left. */
    private readonly callbacks: readonly unknown[],
  ) {}

  /**
   * @param lost called when a send fails permanently
   * @throws CibError, `EAGAIN` while Corosync is busy; the connection is then closed
   */
  static async join(
    libraries: Libraries,
    name: string,
    listener: GroupListener,
    clock: Clock,
    lost: () => void,
  ): Promise<CorosyncGroup> {
    const length = Buffer.byteLength(name);
    if (length > MAX_NAME_BYTES) throw new CibError('EINVAL', `the name of group ${name} is too long`);
    const { native } = libraries;
    const addresses = (pointer: unknown, count: number): GroupMember[] =>
      count === 0
        ? []
        : (native.decode(pointer, 'cpg_address', count) as Address[]).map(({ nodeid: node, pid }) => ({ node, pid }));
    const deliver = native.register(
      (_handle: bigint, _group: unknown, node: number, pid: number, message: unknown, size: number | bigint) => {
        // Copy the message, because the library reuses its buffer.
        const bytes: Uint8Array = native.decode(message, 'uint8_t', Number(size));
        listener.received(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), { node, pid });
      },
      'cpg_deliver *',
    );
    const confchg = native.register((_handle: bigint, _group: unknown, ...lists: (unknown | number)[]) => {
      const list = (at: number) => addresses(lists[at], Number(lists[at + 1]));
      listener.changed(list(0), list(4), list(2));
    }, 'cpg_confchg *');
    const handle = [0n];
    const status = libraries.cpgInitialize(handle, { deliver, confchg });
    const group = new CorosyncGroup(libraries, handle[0] as bigint, clock, lost, [deliver, confchg]);
    try {
      check(status, 'cpg_initialize');
      check(await request(libraries.cpgJoin, group.handle, { length, value: name }), 'cpg_join');
    } catch (error) {
      group.leave();
      throw error;
    }
    return group;
  }

  get descriptor(): number {
    const fd = [0];
    check(this.libraries.cpgDescriptor(this.handle, fd), 'cpg_fd_get');
    return fd[0] as number;
  }

  dispatch(): void {
    if (this.left) return;
    const status = this.libraries.cpgDispatch(this.handle, DISPATCH_ALL);
    if (status !== CS_TRY_AGAIN) check(status, 'cpg_dispatch');
  }

  send(message: Buffer): void {
    if (this.left) return;
    this.sendQueue.push(message);
    this.backlog += message.length;
    if (!this.retry) this.flush();
  }

  leave(): void {
    if (this.left) return;
    this.left = true;
    this.retry?.();
    this.libraries.cpgFinalize(this.handle);
    for (const callback of this.callbacks) this.libraries.native.unregister(callback as never);
  }

  /** Send queued messages until Corosync is busy. */
  private flush(): void {
    this.retry = undefined;
    for (let message = this.sendQueue[0]; message !== undefined && !this.left; message = this.sendQueue[0]) {
      const part = { base: message, length: message.length };
      const status = this.hasRoom() ? this.libraries.cpgSend(this.handle, CPG_AGREED, part, 1) : CS_TRY_AGAIN;
      if (status === CS_TRY_AGAIN) {
        this.retry = this.clock.after(SEND_RETRY_MS, () => this.flush());
        return;
      }
      if (status !== 1) {
        this.lost();
        return;
      }
      this.sendQueue.shift();
      this.backlog -= message.length;
      this.sendsLeft--;
    }
  }

  /** libqb signals each message with a byte on the connection's socket, and spins while that socket is full. */
  private hasRoom(): boolean {
    if (this.sendsLeft === 0 && isWritable(this.libraries, this.descriptor)) this.sendsLeft = SENDS_PER_CHECK;
    return this.sendsLeft > 0;
  }
}

/** `struct cpg_iteration_description_t`: the length of the name, the name, the node and the process. */
const NAME_END = 4 + MAX_NAME_BYTES;
const ALL_PROCESSES = 3;

/**
 * The members of all groups, on all nodes.
 * @throws CibError
 */
export async function listProcesses(libraries: Libraries): Promise<GroupProcess[]> {
  const handle = [0n];
  check(libraries.cpgInitialize(handle, null), 'cpg_initialize');
  try {
    return await iterate(libraries, handle[0] as bigint);
  } finally {
    await request(libraries.cpgFinalize, handle[0]);
  }
}

async function iterate(libraries: Libraries, handle: bigint): Promise<GroupProcess[]> {
  const iteration = [0n];
  check(await request(libraries.cpgIterate, handle, ALL_PROCESSES, null, iteration), 'cpg_iteration_initialize');
  const found: GroupProcess[] = [];
  const item = Buffer.alloc(NAME_END + 8);
  while ((await request(libraries.cpgNext, iteration[0], item)) === 1) {
    found.push({
      group: item.toString('latin1', 4, 4 + item.readUInt32LE(0)),
      node: item.readUInt32LE(NAME_END),
      pid: item.readUInt32LE(NAME_END + 4),
    });
  }
  await request(libraries.cpgIterated, iteration[0]);
  return found;
}
