import { CibError } from '../../../cib/result/error.js';
import type { InstalledScheduler } from '../cib/capabilities.js';
import type { ClientEnvironment } from '../cib/client.js';
import type { Commands } from './commands.js';

let isAllowed = false;

/**
 * Let this process use a running Pacemaker. Only front ends and the exporter do: a daemon must never talk to the other
 * stack, and a migration tells the stacks apart by whose `crm_mon` answers.
 */
export function allowPacemaker(): void {
  isAllowed = true;
}

/** Connect to one of our daemons or, if it does not run and Pacemaker does, to Pacemaker. */
export async function oursOrPacemakers<Client>(
  env: ClientEnvironment,
  ours: Promise<Client>,
  pacemakers: (commands: Commands) => Promise<Client>,
): Promise<Client> {
  try {
    return await ours;
  } catch (error) {
    if (!isAllowed || !(error instanceof CibError) || error.code !== 'ENOTCONN') throw error;
    const commands = (await import('./commands.js')).findPacemaker(env);
    if (!commands) throw error;
    return pacemakers(commands);
  }
}

/** Pacemaker's scheduler, if Pacemaker runs this node. */
export async function runningScheduler(env: ClientEnvironment): Promise<InstalledScheduler | undefined> {
  const commands = isAllowed ? (await import('./commands.js')).findPacemaker(env) : undefined;
  return commands && (await import('./scheduler.js')).pacemakerScheduler(commands);
}
