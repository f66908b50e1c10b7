import { CibError } from '../../cib/result/error.js';
import type { Clock } from '../os/time/clock.js';

/** Milliseconds between attempts, and until a daemon that does not come is given up. */
const RETRY_INTERVAL_MS = 50;
const CONNECT_TIMEOUT_MS = 30_000;
/** It does not listen yet, or is busy with its own start. */
const COMING: readonly string[] = ['ENOTCONN', 'EAGAIN'];

/** Connect to a daemon that may still be starting. @throws CibError the last attempt's */
export async function untilThere<Client>(connect: () => Promise<Client>, clock: Clock): Promise<Client> {
  const end = clock.monotonic() + CONNECT_TIMEOUT_MS;
  for (;;) {
    try {
      return await connect();
    } catch (error) {
      if (!(error instanceof CibError) || !COMING.includes(error.code) || clock.monotonic() > end) throw error;
    }
    await new Promise<void>((resolve) => clock.after(RETRY_INTERVAL_MS, resolve));
  }
}

/** A connection that is made when it is needed first, and anew when it was lost. */
export function reconnecting<Client extends { onClosed(listener: () => void): void }>(
  connect: () => Promise<Client>,
  clock: Clock,
): () => Promise<Client> {
  let connection: Promise<Client> | undefined;
  return () => {
    connection ??= untilThere(connect, clock).then(
      (client) => {
        client.onClosed(() => {
          connection = undefined;
        });
        return client;
      },
      (error) => {
        connection = undefined;
        throw error;
      },
    );
    return connection;
  };
}
