import { randomBytes } from 'node:crypto';
import { changedHosts, knownHostsText } from '../../../lib/clients/pcsd/known-hosts.js';
import { readKnownHosts } from '../../../lib/clients/pcsd/known-hosts-file.js';
import { reportStep, type Step } from '../../../lib/hosts/driver.js';
import { nodesWhere } from '../../../lib/hosts/fanout.js';
import { writesConfiguration } from '../../../lib/hosts/protection/effects.js';
import { lossByChange, refuseLoss, viewsOf } from '../../../lib/hosts/quorum.js';
import { NOT_RELOADED, RELOADING_EDIT, reloadCluster, reloadSteps } from '../../../lib/hosts/steps/configuration.js';
import { wipeStep } from '../../../lib/hosts/steps/join.js';
import { startStep } from '../../../lib/hosts/steps/stack.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { readBytes, readCorosync } from '../corosync/file.js';
import { nodeNames } from '../corosync/save.js';
import { listed, plural } from '../output/text.js';
import { onlineNodes } from '../pcsd/client.js';
import { changeHosts, type PcsdEngine } from '../pcsd/engine.js';
import { sendFiles } from '../pcsd/files.js';
import { reporting, requestStep } from '../pcsd/steps.js';
import { checkHosts } from './host-checks.js';
import { waitUntilStarted } from './operate.js';
import { recordedSetup, recordSetup } from './setup-record.js';

/** Sets up a cluster and replaces its Corosync key, through pcsd. */

const KEY_BYTES = 256;

/** @param wanted the text of corosync.conf */
export async function setUpHosts(context: PcsContext, names: readonly string[], wanted: string): Promise<void> {
  const nodes = await onlineNodes(context, names);
  await changeHosts(context, 'setup', { nodes, origin: 'erased' }, async (engine) => {
    const recorded = engine.isForced ? undefined : recordedSetup(context, wanted);
    const unconfigured = recorded === undefined ? nodes : await hostsLeftToSetUp(engine, nodes, recorded);
    await checkHosts(context, unconfigured);
    const heading = (verb: string): string => `${verb} cluster on hosts: ${listed(nodes)}...`;
    const enable = requestStep(engine, nodes, 'cluster_enable', 'none', {
      heading: heading('Enabling'),
      success: 'Cluster enabled',
    });
    const start = startStep(engine, nodes, reporting(context, { heading: heading('Starting') }));
    return [
      ...(unconfigured.length > 0 ? installSteps(engine, nodes, unconfigured, recorded ?? wanted) : []),
      reportStep(() => context.reports.info('Cluster has been successfully set up.')),
      ...(context.has('enable') ? [enable] : []),
      ...(context.has('start') ? [start] : []),
      { name: 'record', effect: 'none', run: async () => recordSetup(context, undefined) },
    ];
  });
  if (context.has('start')) await waitUntilStarted(context, { nodes });
}

/**
 * The hosts that lack the corosync.conf of an interrupted setup. If there are any, every host gets new keys, so hosts
 * that already run Corosync must be set up again too.
 */
async function hostsLeftToSetUp({ hosts }: PcsdEngine, nodes: readonly string[], text: string): Promise<string[]> {
  const lacking = await nodesWhere(nodes, async (node) => (await hosts.readConfiguration(node)) !== text);
  if (lacking.length === 0) return [];
  return nodesWhere(nodes, async (node) => lacking.includes(node) || (await hosts.state(node, 'corosync')).running);
}

/**
 * Wipes the unconfigured hosts, then sends the files to all nodes. corosync.conf is sent last, so that no host becomes
 * a cluster node before all hosts have the keys.
 */
function installSteps(
  engine: PcsdEngine,
  nodes: readonly string[],
  unconfigured: readonly string[],
  text: string,
): Step[] {
  const { pcs: context } = engine;
  const all = readKnownHosts(context);
  const nonMembers = Object.keys(all.known_hosts).filter((name) => !nodes.includes(name));
  const keys = context.has('no-keys-sync') ? [] : [PATHS.corosyncKey, PATHS.pacemakerKey];
  const files = [
    { path: PATHS.knownHosts, content: Buffer.from(knownHostsText(changedHosts(all, {}, nonMembers))) },
    ...keys.map((path) => ({ path, content: randomBytes(KEY_BYTES) })),
  ];
  const heading = `Destroying cluster on hosts: ${listed(unconfigured)}...`;
  const run = async (): Promise<void> => {
    await engine.hosts.installFiles(nodes, files);
    recordSetup(context, text);
    const file = { type: 'corosync_conf', data: text, rewrite_existing: true, new_cluster: true };
    await sendFiles(context, nodes, { 'corosync.conf': file });
  };
  return [
    wipeStep(engine, unconfigured, reporting(context, { heading, success: 'Successfully destroyed cluster' })),
    {
      name: 'files',
      title: `Sending the known hosts${keys.length > 0 ? ', new keys' : ''} and corosync.conf to ${nodes.join(', ')}`,
      run,
      effect: writesConfiguration(nodes, text),
    },
  ];
}

/** `pcs cluster authkey corosync`. The key is random unless a file is given. */
export async function changeKey([path, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (others.length > 0) throw new CommandLineError();
  const { reports } = context;
  const names = nodeNames(readCorosync(context));
  const data = path === undefined ? randomBytes(KEY_BYTES) : readBytes(path);
  if (data.length !== KEY_BYTES) {
    reports.forceableError(
      `${KEY_BYTES} bytes key must be provided for a corosync authkey, ${data.length} ${plural(data.length, 'byte')} key provided`,
    );
  }
  reports.check();
  const online = await onlineNodes(context, names);
  await changeHosts(context, 'authkey', { nodes: online, ...RELOADING_EDIT }, async (engine) => {
    const views = await viewsOf(engine, online);
    // A skipped member keeps the old key, and drops out of the membership.
    const loss = lossByChange(views, 'Changing the key', (tally) => ({
      ...tally,
      members: tally.members.filter(({ name }) => online.includes(name) || !names.includes(name)),
    }));
    refuseLoss(engine, loss);
    const members = [...views.values()].flatMap((view) => view.members);
    const skipped = members.find(({ name }) => names.includes(name) && !online.includes(name));
    if (skipped)
      reports.forceableError(`'${skipped.name}' is still a Corosync member, and would be fenced: start its pcsd`);
    reports.check();
    // One step, so that Ctrl-C does not leave a key that is stored but not loaded.
    const run = async (): Promise<void> => {
      await engine.hosts.installFiles(online, [{ path: PATHS.corosyncKey, content: data }]);
      if (await reloadCluster(engine, online, await viewsOf(engine, online))) return;
      for (const node of online) reports.warning(`${node}: ${NOT_RELOADED}`);
    };
    return reloadSteps(engine, views, run, {
      name: 'authkey',
      title: `Replacing and reloading the Corosync key on ${online.join(', ')}`,
    });
  });
}
