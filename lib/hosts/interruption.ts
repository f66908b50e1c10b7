import { CibError } from '../../cib/result/error.js';
import { withSignalCleanup } from '../os/before-signal.js';
import type { Runner } from './runner.js';

export const INTERRUPTED = 'Interrupted';

/** Turns Ctrl-C into a failure of the running step, so that the driver can roll back before the process ends. */
export class Interruption {
  private state: 'running' | 'interrupted' | 'cleaning up' = 'running';

  /** @param defer like `withSignalCleanup`, for a front end with its own handling of Ctrl-C */
  constructor(private readonly defer: typeof withSignalCleanup = withSignalCleanup) {}

  async during(task: () => Promise<void>): Promise<void> {
    let result: Promise<void> | undefined;
    const interrupt = async (): Promise<void> => {
      if (this.state === 'running') this.state = 'interrupted';
      await result?.catch(() => {});
    };
    try {
      await this.defer(() => (result = task()), interrupt);
    } finally {
      this.state = 'running';
    }
  }

  /** @throws CibError `ECANCELED` after Ctrl-C */
  check(): void {
    if (this.state === 'interrupted') throw new CibError('ECANCELED', INTERRUPTED);
  }

  /**
   * Allows requests again, for the cleanup.
   * @returns whether there was an interruption
   */
  beginCleanup(): boolean {
    const wasInterrupted = this.state === 'interrupted';
    this.state = 'cleaning up';
    return wasInterrupted;
  }

  /** Makes requests throw after Ctrl-C. The signal also kills the running program, so its exit status is invalid. */
  guard(runner: Runner): Runner {
    const guarded =
      <Args extends unknown[], Value>(request: (...args: Args) => Promise<Value>) =>
      async (...args: Args): Promise<Value> => {
        this.check();
        return request(...args).finally(() => this.check());
      };
    return {
      run: guarded(runner.run),
      copy: guarded(runner.copy),
      read: guarded(runner.read),
      write: guarded(runner.write),
    };
  }
}
