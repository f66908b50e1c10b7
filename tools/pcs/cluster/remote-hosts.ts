import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { PATHS } from '../../../lib/pcsd/host.js';
import { requireLiveCib } from '../cli/confirm.js';
import type { PcsContext } from '../cli/context.js';
import { requestOrReport } from '../pcsd/client.js';
import { sendFiles } from '../pcsd/files.js';
import { isKnown, knownAddress } from '../pcsd/known.js';
import { placeOf } from '../system/settings.js';
import { checkHosts } from './host-checks.js';

/** Sets up and tears down pacemaker_remote on remote and guest nodes. */

const KEY_BYTES = 256;
const NOT_LIVE = 'the command does not run on a live cluster (e.g. -f was used)';

/** A node's default address: its pcsd address if known, otherwise its name. */
export function addressOf(context: PcsContext, name: string): string {
  const address = knownAddress(context, name) ?? name;
  context.reports.info(`No addresses specified for host '${name}', using '${address}'`);
  return address;
}

export function reportSkippedConflictCheck(context: PcsContext): void {
  if (context.isAboutCluster) return;
  context.reports.info(`Unable to check if there is a conflict with nodes set in corosync because ${NOT_LIVE}`);
}

/** Give a host the cluster's key, and start pacemaker_remote on it. */
export async function prepareHost(context: PcsContext, name: string): Promise<void> {
  const { reports } = context;
  const hosts = await reachableHosts(context, [name]);
  if (context.isAboutCluster) await checkHosts(context, hosts, ['pacemaker_remote']);
  if (!context.isLive) {
    reports.info(
      `Distribution of 'pacemaker authkey' to '${name}' was skipped because ${NOT_LIVE}. Please, distribute the file(s) manually.`,
    );
    reports.info(
      `Running action(s) 'pacemaker_remote enable', 'pacemaker_remote start' on '${name}' was skipped because ${NOT_LIVE}. Please, run the action(s) manually.`,
    );
    return;
  }
  const keyPath = placeOf(context.env, 'pacemaker_authkey_file', PATHS.pacemakerKey);
  const key = existsSync(keyPath) ? readFileSync(keyPath) : randomBytes(KEY_BYTES);
  const { nodeNames } = await import('../corosync/save.js');
  const { readCorosync } = await import('../corosync/file.js');
  const file = { type: 'pcmk_remote_authkey', data: key.toString('base64'), rewrite_existing: true };
  // The cluster nodes also need a newly generated key.
  const clusterNodes = existsSync(keyPath) ? [] : nodeNames(readCorosync(context));
  const recipients = [...clusterNodes, ...hosts];
  if (recipients.length > 0) await sendFiles(context, recipients, { 'pacemaker authkey': file });
  await runServiceCommands(context, hosts, ['enable', 'start']);
}

/** Stops pacemaker_remote on the hosts, and deletes their key. */
export async function releaseHosts(context: PcsContext, names: readonly string[]): Promise<void> {
  const { reports } = context;
  const hosts = await reachableHosts(context, names);
  if (!context.isLive) {
    const nodes = names.map((name) => `'${name}'`).join(', ');
    reports.info(
      `Running action(s) 'pacemaker_remote disable', 'pacemaker_remote stop' on ${nodes} was skipped because ${NOT_LIVE}. Please, run the action(s) manually.`,
    );
    reports.info(
      `Removing 'pacemaker authkey' from ${nodes} was skipped because ${NOT_LIVE}. Please, remove the file(s) manually.`,
    );
    return;
  }
  await requireLiveCib(context, `stop the live node ${names.join(', ')}`);
  await runServiceCommands(context, hosts, ['stop', 'disable']);
  const files = { 'pacemaker_remote authkey': { type: 'pcmk_remote_authkey' } };
  await requestOrReport(context, hosts, 'remove_file', { data_json: JSON.stringify(files) });
  reports.check();
}

/**
 * A dry run asks the hosts too, but `-f` does not. --skip-offline also skips hosts that are not authenticated: a remote
 * node need not run pcsd at all.
 */
async function reachableHosts(context: PcsContext, names: readonly string[]): Promise<string[]> {
  if (!context.isAboutCluster) return [];
  const unknown = names.filter((name) => context.has('skip-offline') && !isKnown(context, name));
  for (const name of unknown) context.reports.warning(`Host '${name}' is not known to pcs, and is skipped`);
  const online = await requestOrReport(
    context,
    names.filter((name) => !unknown.includes(name)),
    'check_auth',
  );
  context.reports.check();
  return [...online.keys()];
}

async function runServiceCommands(
  context: PcsContext,
  names: readonly string[],
  commands: readonly string[],
): Promise<void> {
  const { reports } = context;
  const actions = commands.map((command) => [
    `pacemaker_remote ${command}`,
    { type: 'service_command', service: 'pacemaker_remote', command },
  ]);
  const form = { data_json: JSON.stringify(Object.fromEntries(actions)) };
  for (const [name, body] of await requestOrReport(context, names, 'manage_services', form)) {
    const { actions: done = {} } = JSON.parse(body) as { actions?: Record<string, { code: string; message: string }> };
    for (const [action, { code, message }] of Object.entries(done)) {
      if (code === 'success') reports.info(`${name}: successful run of '${action}'`);
      else reports.forceableError(`${name}: service command failed: ${action}: ${message || 'Operation failed.'}`);
    }
  }
  reports.check();
}
