import { closeSync, readSync, writeSync } from 'node:fs';
import { CibError } from '../../../cib/result/error.js';
import type { Native } from './native.js';

/** Constants from poll(2). */
const POLLIN = 1;
const POLLOUT = 4;
/** POLLERR, POLLHUP and POLLNVAL. */
const CLOSED = 0x38;

interface Polled {
  readonly fd: number;
  readonly events: number;
  readonly revents: number;
}

/** Declares poll(2) and eventfd(2). */
export function declarePolling(native: Native) {
  const system = native.load('libc.so.6');
  const polled = native.struct({ fd: 'int', events: 'short', revents: 'short' });
  return {
    poll: system.func('poll', 'int', [native.inout(native.pointer(polled)), 'unsigned long', 'int']),
    eventDescriptor: system.func('int eventfd(unsigned int initial, int flags)'),
  };
}

type Polling = ReturnType<typeof declarePolling>;

/** Resolves when a descriptor is readable. It has no timeout. */
export const readable = ({ poll }: Polling, fd: number): Promise<void> =>
  new Promise((resolve, reject) => {
    poll.async([{ fd, events: POLLIN, revents: 0 }], 1, -1, (error: Error | null) =>
      error ? reject(error) : resolve(),
    );
  });

/** Whether a write would succeed or fail at once. */
export const isWritable = ({ poll }: Polling, fd: number): boolean =>
  poll([{ fd, events: POLLOUT, revents: 0 }], 1, 0) > 0;

/** Written to an eventfd to wake its reader. */
const ONE = Buffer.from(new BigUint64Array([1n]).buffer);

/**
 * Calls back when a native library's descriptor is readable. Node cannot watch foreign descriptors, so one thread polls
 * them all. An eventfd wakes that thread when the set changes, and at exit, which waits for threads.
 */
export class DescriptorWatch {
  private readonly dispatchers = new Map<number, (events: number) => unknown>();
  private readonly waker: number;
  private stopped = false;
  private readonly ended: Promise<void>;

  /** @param closed is called once, when a dispatch throws: nothing is watched from then on */
  constructor(
    private readonly polling: Polling,
    closed: (error: unknown) => void,
  ) {
    this.waker = polling.eventDescriptor(0, 0);
    this.dispatchers.set(this.waker, () => readSync(this.waker, Buffer.alloc(ONE.length)));
    process.once('exit', this.wake);
    this.ended = this.run().catch((error: unknown) => {
      if (!this.stopped) closed(error);
    });
  }

  /**
   * Watches a connection whose loss ends the whole watch.
   * @param dispatch reads the pending data, and throws if the connection is broken. Other dispatches wait for it.
   */
  add(descriptor: number, dispatch: () => void | Promise<void>): void {
    this.addRaw(descriptor, async (events) => {
      if (events & POLLIN) await dispatch();
      if (events & CLOSED) throw new CibError('ENOTCONN');
    });
  }

  /** @param dispatch gets the `revents` of poll(2), and has to remove a descriptor that is closed */
  addRaw(descriptor: number, dispatch: (events: number) => unknown): void {
    this.dispatchers.set(descriptor, dispatch);
    this.wake();
  }

  /** Call this before closing the descriptor, because its number can be reused. */
  remove(descriptor: number): void {
    this.dispatchers.delete(descriptor);
    this.wake();
  }

  /** Resolves when polling has ended. */
  stop(): Promise<void> {
    this.stopped = true;
    this.wake();
    return this.ended;
  }

  private readonly wake = (): void => {
    if (this.dispatchers.has(this.waker)) writeSync(this.waker, ONE);
  };

  private async run(): Promise<void> {
    try {
      while (!this.stopped) await this.wait();
    } finally {
      process.off('exit', this.wake);
      this.dispatchers.delete(this.waker);
      closeSync(this.waker);
    }
  }

  private async wait(): Promise<void> {
    const waiting = [...this.dispatchers];
    const polled: Polled[] = waiting.map(([fd]) => ({ fd, events: POLLIN, revents: 0 }));
    await new Promise<void>((resolve, reject) => {
      this.polling.poll.async(polled, polled.length, -1, (error: Error | null) => (error ? reject(error) : resolve()));
    });
    for (const [index, [fd, dispatch]] of waiting.entries()) {
      const { revents = 0 } = polled[index] ?? {};
      if (this.stopped) return;
      if (revents !== 0 && this.dispatchers.get(fd) === dispatch) await dispatch(revents);
    }
  }
}
