import { randomBytes } from 'node:crypto';
import { readKnownHosts } from '../../../daemon/clients/pcsd/known-hosts-file.js';
import { readWhole } from '../../../daemon/host/fs/read.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { readCorosync, reasonOf } from '../corosync/file.js';
import { nodeNames, reload } from '../corosync/save.js';
import { demand } from '../hosts/client.js';
import { sendFiles } from '../hosts/files.js';
import { listed, plural } from '../output/text.js';
import { untilStarted } from './operate.js';

/** Hosts are made into a cluster, through their pcsd. */

interface HostInfo {
  readonly services: Readonly<
    Record<string, { readonly installed: boolean; readonly running: boolean; readonly version: string | null }>
  >;
  readonly cluster_configuration_exists: boolean;
}

const KEY_BYTES = 256;
const NEEDED = ['pacemaker', 'corosync'];

/** Report hosts that lack a service, or belong to a cluster already. */
export async function checkHosts(context: PcsContext, names: readonly string[]): Promise<void> {
  const { reports } = context;
  const infos = [...(await demand(context, names, 'check_host'))].map(
    ([name, body]) => [name, JSON.parse(body) as HostInfo] as const,
  );
  let isTaken = false;
  for (const [name, { services, cluster_configuration_exists: isConfigured }] of infos) {
    const missing = NEEDED.filter((service) => !services[service]?.installed);
    if (missing.length > 0) reports.error(`${name}: Required cluster services not installed: ${listed(missing)}`);
    const running = [...NEEDED, 'pacemaker_remote'].filter((service) => services[service]?.running);
    if (running.length > 0) {
      const [those, are] = [plural(running, 'service'), plural(running, 'is')];
      reports.objection(
        `${name}: The host seems to be in a cluster already as the following ${those} ${are} found to be running: ${listed(running)}. If the host is not part of a cluster, stop the ${those} and retry`,
      );
    }
    if (isConfigured) {
      reports.objection(
        `${name}: The host seems to be in a cluster already as cluster configuration files have been found on the host`,
      );
    }
    isTaken ||= running.length > 0 || isConfigured;
  }
  checkVersions(context, infos);
  if (isTaken && !context.has('force')) {
    reports.error(
      'Some nodes are already in a cluster. Enforcing this will destroy existing cluster on those nodes. You should remove the nodes from their clusters instead to keep the clusters working properly',
    );
  }
  reports.check();
}

function checkVersions({ reports }: PcsContext, infos: readonly (readonly [string, HostInfo])[]): void {
  for (const service of [...NEEDED, 'pcsd']) {
    const hosts = new Map<string, string[]>();
    for (const [name, { services }] of infos) {
      const version = services[service]?.version ?? 'None';
      hosts.set(version, [...(hosts.get(version) ?? []), name]);
    }
    if (hosts.size < 2) continue;
    const parts = [...hosts]
      .sort(([, a], [, b]) => b.length - a.length)
      .map(
        ([version, names]) => `${plural(names, 'host')} ${listed(names)} ${plural(names, 'has')} version ${version}`,
      );
    reports.error([`Hosts do not have the same version of '${service}'`, ...parts].join('; '));
  }
}

/**
 * The configuration comes last: until all hosts have the keys, none of them is a node.
 * @param corosync text of corosync.conf
 */
export async function setUpHosts(context: PcsContext, names: readonly string[], corosync: string): Promise<void> {
  const { reports } = context;
  await checkHosts(context, names);
  const all = async (action: string, form: Readonly<Record<string, string>>, done?: string): Promise<void> => {
    const answered = await demand(context, names, action, form);
    if (done !== undefined) for (const name of answered.keys()) reports.info(`${name}: ${done}`);
    reports.check();
  };
  reports.info(`Destroying cluster on hosts: ${listed(names)}...`);
  await all('cluster_destroy', {}, 'Successfully destroyed cluster');
  const known = Object.entries(readKnownHosts(context).known_hosts).filter(([name]) => names.includes(name));
  const change = { known_hosts_add: Object.fromEntries(known), known_hosts_remove: {} };
  await all('known_hosts_change', { data_json: JSON.stringify(change) });
  const key = (type: string) => ({ type, data: randomBytes(KEY_BYTES).toString('base64'), rewrite_existing: true });
  await sendFiles(context, names, {
    'corosync authkey': key('corosync_authkey'),
    'pacemaker authkey': key('pcmk_remote_authkey'),
  });
  const configuration = { type: 'corosync_conf', data: corosync, rewrite_existing: true };
  await sendFiles(context, names, { 'corosync.conf': configuration });
  reports.info('Cluster has been successfully set up.');
  if (context.has('enable')) {
    reports.info(`Enabling cluster on hosts: ${listed(names)}...`);
    await all('cluster_enable', {}, 'Cluster enabled');
  }
  if (!context.has('start')) return;
  reports.info(`Starting cluster on hosts: ${listed(names)}...`);
  await all('cluster_start', {});
  if (context.has('wait')) await untilStarted(context, names);
}

/** `pcs cluster authkey corosync`: a new key by which nodes know each other, random if none is given. */
export async function changeKey([path, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (others.length > 0) throw new CommandLineError();
  const { reports } = context;
  const names = nodeNames(readCorosync(context));
  const data = path === undefined ? randomBytes(KEY_BYTES) : readKey(path);
  if (data.length !== KEY_BYTES) {
    reports.objection(
      `${KEY_BYTES} bytes key must be provided for a corosync authkey, ${data.length} ${plural(data.length, 'byte')} key provided`,
    );
  }
  reports.check();
  const online = [...(await demand(context, names, 'check_auth')).keys()];
  reports.check();
  if (online.length === 0)
    throw new Refused(
      'Unable to perform operation on any available node/host, therefore it is not possible to continue',
    );
  const key = { type: 'corosync_authkey', data: data.toString('base64'), rewrite_existing: true };
  await sendFiles(context, online, { 'corosync authkey': key });
  await reload(context, online);
}

function readKey(path: string): Buffer {
  try {
    return readWhole(path);
  } catch (error) {
    throw new Refused(`Unable to read file '${path}': ${reasonOf(error, path)}`);
  }
}
