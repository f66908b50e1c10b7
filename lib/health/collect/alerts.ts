/** Finds the alert agents that this node cannot run. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { type Recipient, readRecipients } from '../../agents/alerts/recipients.js';
import { systemAccounts } from '../../os/accounts.js';
import type { Environment } from '../../os/environment.js';
import { isLabCopy } from '../../os/lab.js';
import { startProgram } from '../../os/processes/program.js';

const IS_RUNNABLE = 'file=$(command -v -- "$1") && [ -f "$file" ] && [ -x "$file" ]';
const TIMEOUT_MS = 15_000;

export const recipientsOf = ({ cib, run }: Cluster): Recipient[] =>
  readRecipients(cib.child('configuration')?.child('alerts'), new Date(run.now));

/** Tests each path as the user that the executor would run it as. Runs no agent. */
export async function missingAlertAgents(cluster: Cluster, env: Environment): Promise<string[]> {
  const paths = new Set(recipientsOf(cluster).map(({ path }) => path));
  if (paths.size === 0 || isLabCopy(env)) return [];
  const user = process.getuid?.() === 0 ? systemAccounts().byName('hacluster') : undefined;
  const options = { env, timeout: TIMEOUT_MS, user: user && { uid: user.uid, gid: user.gid } };
  const missing: string[] = [];
  for (const path of paths) {
    const end = await startProgram('/bin/sh', ['-c', IS_RUNNABLE, 'sh', path], { ...options, stdout: 'diagnostics' })
      .ended;
    if (end.kind === 'exited' && end.status !== 0) missing.push(path);
  }
  return missing;
}
