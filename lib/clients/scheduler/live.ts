import type { ClientEnvironment } from '../cib/client.js';
import { connectDaemon } from '../connection.js';
import type { Scheduler } from './scheduler.js';

/**
 * The scheduler of this host.
 * @throws CibError as `connectDaemon`
 */
export async function connectScheduler(env: ClientEnvironment, program: string): Promise<Scheduler> {
  const connection = await connectDaemon('scheduler', env, program);
  return {
    schedule: (request) => connection.request(request),
    onClosed: (listener) => connection.onClosed(listener),
    close: () => connection.close(),
  };
}
