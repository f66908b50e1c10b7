import { CibError } from '../../../cib/result/error.js';
import { systemClock } from './clock.js';

/**
 * @param timeoutMs 0 waits forever.
 * @throws CibError `ETIME`
 */
export function withTimeout<Result>(timeoutMs: number, work: Promise<Result>, message?: string): Promise<Result> {
  return new Promise((resolve, reject) => {
    const cancel =
      timeoutMs > 0 ? systemClock.after(timeoutMs, () => reject(new CibError('ETIME', message))) : undefined;
    void work.then(resolve, reject).finally(cancel);
  });
}
