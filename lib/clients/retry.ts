import { CibError } from '../../cib/result/error.js';
import type { Clock } from '../os/time/clock.js';

const RETRY_INTERVAL_MS = 50;
const CONNECT_TIMEOUT_MS = 30_000;
/** The errors of a daemon that is still starting. */
const STARTING_ERRORS: readonly string[] = ['ENOTCONN', 'EAGAIN'];

/**
 * Connect to a daemon that may still be starting.
 * @throws CibError from the last attempt
 */
export async function connectWithRetry<Client>(connect: () => Promise<Client>, clock: Clock): Promise<Client> {
  const end = clock.monotonic() + CONNECT_TIMEOUT_MS;
  for (;;) {
    try {
      return await connect();
    } catch (error) {
      if (!(error instanceof CibError) || !STARTING_ERRORS.includes(error.code) || clock.monotonic() > end) throw error;
    }
    await new Promise<void>((resolve) => clock.after(RETRY_INTERVAL_MS, resolve));
  }
}

/** Connects on first use, and again after the connection is lost. */
export function reconnecting<Client extends { onClosed(listener: () => void): void }>(
  connect: () => Promise<Client>,
  clock: Clock,
): () => Promise<Client> {
  let connection: Promise<Client> | undefined;
  return () => {
    connection ??= connectWithRetry(connect, clock).then(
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
