/** `metronome-rollback` in the test's process, for CIB managers that run without the other daemons. */
import { setImmediate } from 'node:timers/promises';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import type { Driver } from '../../../daemon/cib/driver.js';
import { withoutSignalHandlers } from '../../../lib/os/before-signal.js';
import { rollBackOverdue } from '../../../lib/outcome/abandoned-lease.js';
import { cibClient } from '../../simulator/stack/cib-client.js';
import type { Socket } from '../../simulator/stack/process.js';

const FIRST_CLIENT = 1_000_000;

const absent = (): Promise<never> => Promise.reject(new CibError('ENOTCONN'));

export class Children {
  private started = 0;
  private running = 0;
  /** How many wait for the daemon or the clock. */
  private blocked = 0;

  /** Whether one is loading modules, which takes real time. Simulated time must stand still meanwhile. */
  get areBusy(): boolean {
    return this.running > this.blocked;
  }

  async rest(): Promise<void> {
    while (this.areBusy) await setImmediate();
  }

  async run(
    driver: Driver,
    revision: string,
    now: () => number,
    sleep: (ms: number) => Promise<void> = absent,
  ): Promise<void> {
    const id = FIRST_CLIENT + this.started++;
    const socket: Pick<Socket, 'call' | 'onClosed'> & { toClient: Pick<Socket['toClient'], 'send'> } = {
      call: (serve) => this.block(new Promise(serve)),
      onClosed() {},
      toClient: { send: queueMicrotask },
    };
    const client = cibClient(driver, socket as Socket, id, 'metronome-rollback');
    const context = {
      now: () => new Date(now()),
      sleep: (ms: number) => this.block(sleep(ms)),
      controller: absent,
      attributes: absent,
    };
    this.running++;
    try {
      await withoutSignalHandlers(() => rollBackOverdue(client, revision, context, true)).catch(ignoreCibError);
    } finally {
      this.running--;
      driver.gone(id);
    }
  }

  private block<T>(promise: Promise<T>): Promise<T> {
    this.blocked++;
    return promise.finally(() => this.blocked--);
  }
}
