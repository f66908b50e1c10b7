import { withTimeout } from '../os/time/timeout.js';

/**
 * Send one request to a daemon and disconnect.
 * @param timeoutMs 0 waits forever
 * @throws CibError `ETIME` if the daemon hangs
 */
export async function requestWithTimeout<Client extends { close(): void }, Reply>(
  timeoutMs: number,
  connecting: Promise<Client>,
  request: (client: Client) => Promise<Reply>,
): Promise<Reply> {
  const client = await connecting;
  return withTimeout(timeoutMs, request(client)).finally(() => client.close());
}
