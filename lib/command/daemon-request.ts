import { CibError } from '../../cib/result/error.js';
import { systemClock } from '../os/time/clock.js';

/**
 * Send one request to a daemon and disconnect.
 * @param timeoutMs 0 waits forever
 * @throws CibError `ETIME` if the daemon hangs
 */
export async function requestWithTimeout<Client extends { close(): void }, Reply>(
  timeoutMs: number,
  connecting: Promise<Client>,
  ask: (client: Client) => Promise<Reply>,
): Promise<Reply> {
  const client = await connecting;
  return withTimeout(timeoutMs, ask(client)).finally(() => client.close());
}

/** @param timeoutMs 0 waits forever. @throws CibError `ETIME` */
export function withTimeout<Result>(timeoutMs: number, work: Promise<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    const cancel = timeoutMs > 0 ? systemClock.after(timeoutMs, () => reject(new CibError('ETIME'))) : undefined;
    void work.then(resolve, reject).finally(cancel);
  });
}
