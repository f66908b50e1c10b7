import { systemAccounts } from '../../host/accounts.js';
import { nodeDirectories } from '../../host/fs/directories.js';
import { runDaemon } from '../../host/processes/lifetime.js';
import { runDirectories } from '../../ipc/location.js';
import { serve } from '../../ipc/service.js';
import { SavedInputs } from './inputs.js';
import { SchedulerService } from './service.js';

const NAME = 'pacemaker-schedulerd';

/** Run the scheduler until it is told to stop. @returns the exit status */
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
