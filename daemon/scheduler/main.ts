import { runDirectories } from '../../lib/ipc/location.js';
import { serve } from '../../lib/ipc/service.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import { nodeDirectories } from '../../lib/os/fs/directories.js';
import { runDaemon } from '../../lib/os/processes/lifetime.js';
import { SavedInputs } from './inputs.js';
import { SchedulerService } from './service.js';

const NAME = 'pacemaker-schedulerd';

/**
 * Runs the scheduler until it is stopped.
 * @returns the exit status
 */
export const runScheduler = (args: readonly string[]): Promise<number> =>
  runDaemon(NAME, args, async ({ log }) => {
    const { env } = process;
    const inputs = new SavedInputs(nodeDirectories(env).inputs);
    const path = `${runDirectories(env)[0]}/scheduler`;
    const close = await serve(new SchedulerService(inputs, log), { path, mode: 0o600, accounts: systemAccounts, log });
    log('notice', 'Pacemaker scheduler successfully started and accepting connections');
    return async () => {
      close();
      await inputs.finish();
    };
  });
