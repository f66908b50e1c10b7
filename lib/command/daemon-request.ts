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
  let cancel = () => {};
  const timeout = new Promise<never>((_, reject) => {
    if (timeoutMs > 0) cancel = systemClock.after(timeoutMs, () => reject(new CibError('ETIME')));
  });
  try {
    return await Promise.race([ask(client), timeout]);
  } finally {
    cancel();
    client.close();
  }
}
