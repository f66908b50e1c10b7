import { existsSync, readFileSync } from 'node:fs';
import { readKnownHosts } from '../../../daemon/clients/pcsd/known-hosts-file.js';
import { problemOf } from '../../../daemon/clients/pcsd/request.js';
import { valueIn } from '../../../daemon/corosync/document.js';
import { PATHS } from '../../../daemon/pcsd/host.js';
import { deleteNodes, insertNode, nodeSections } from '../../hosts/corosync/edit.js';
import { sendAllBooths } from '../booth/transfer.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { distinct } from '../cli/words.js';
import { prune, settleTwoNode } from '../corosync/edit.js';
import { deviceOf, membersOf, optionOf, transportOf } from '../corosync/facts.js';
import { readCorosync } from '../corosync/file.js';
import { nodeNames, saveCorosync } from '../corosync/save.js';
import { askApi, askHosts, demand } from '../hosts/client.js';
import { type SentFiles, sendFiles } from '../hosts/files.js';
import { listed } from '../output/text.js';
import { setUpCertificates } from '../quorum/certificates.js';
import { enableSbdOn, isSbdWord, planSbd } from '../stonith/sbd-new-node.js';
import { placeOf } from '../system/settings.js';
import { runTool } from '../system/tool.js';
import { checkNodes } from './check.js';
import { checkHosts } from './live.js';
import { nodesIn } from './new.js';
import { checkQuorum, untilStarted } from './operate.js';
import { addressOf } from './remote-hosts.js';

/** Nodes join a cluster that is there, or leave it. */

const KEYS = [
  { title: 'corosync authkey', type: 'corosync_authkey', setting: 'corosync_authkey_file', path: PATHS.corosyncKey },
  {
    title: 'pacemaker authkey',
    type: 'pcmk_remote_authkey',
    setting: 'pacemaker_authkey_file',
    path: PATHS.pacemakerKey,
  },
] as const;

/** `pcs cluster node add` */
export async function addNode(words: readonly string[], context: PcsContext): Promise<void> {
  const [typed, ...others] = nodesIn(words.filter((word) => !isSbdWord(word)));
  if (!typed || others.length > 0) throw new CommandLineError();
  const { reports } = context;
  const root = readCorosync(context);
  const members = membersOf(root);
  const { name } = typed;
  const node = typed.addresses.length > 0 ? typed : { name, addresses: [addressOf(context, name)] };
  if (members.some((member) => member.name === name)) {
    reports.error(`Node names ${listed([name])} are already used by existing nodes; please, use other names`);
  }
  const used = node.addresses.filter((address) =>
    members.some((each) => [...each.addresses.values()].includes(address)),
  );
  for (const address of used) {
    reports.error(`Node address '${address}' is already used by existing nodes; please, use other address`);
  }
  const links = [...(members[0]?.addresses.keys() ?? [])];
  if (links.length !== node.addresses.length) {
    reports.error(
      `${links.length} addresses must be specified for a node, ${node.addresses.length} specified for node '${name}'`,
    );
  }
  const version = optionOf(root, 'totem', 'ip_version');
  const transport = new Map(version === undefined ? [] : [['ip_version', version]]);
  await checkNodes(context, { nodes: [node], type: transportOf(root), transport });
  reports.check();
  await checkHosts(context, [name]);
  const sbdSettings = await planSbd(context, nodeNames(root), name, words.filter(isSbdWord));
  await demand(context, [name], 'cluster_destroy');
  if (sbdSettings !== undefined) await enableSbdOn(context, name, sbdSettings);
  const change = { known_hosts_add: readKnownHosts(context).known_hosts, known_hosts_remove: {} };
  await demand(context, [name], 'known_hosts_change', { data_json: JSON.stringify(change) });
  await setUpCertificates(context, root, [name]);
  await sendAllBooths(context, [name]);
  const keys = ownKeys(context);
  if (Object.keys(keys).length > 0) await sendFiles(context, [name], keys);
  insertNode(root, name, node.addresses);
  settleTwoNode(root);
  await saveCorosync(context, root);
  if (context.has('enable')) await demand(context, [name], 'cluster_enable');
  if (context.has('start')) await demand(context, [name], 'cluster_start');
  reports.check();
  if (context.has('start') && context.has('wait')) await untilStarted(context, [name]);
}

/** `pcs cluster node add-outside` */
export async function addOutside([member, ...words]: readonly string[], context: PcsContext): Promise<void> {
  const [node, ...others] = nodesIn(words);
  if (member === undefined || !node || others.length > 0) throw new CommandLineError();
  const flags = [
    ...(context.has('force') ? ['FORCE'] : []),
    ...(context.has('skip-offline') ? ['SKIP_OFFLINE_NODES'] : []),
  ];
  await askApi(context, member, 'cluster-add-nodes/v1', {
    nodes: [{ name: node.name, ...(node.addresses.length > 0 && { addrs: node.addresses }) }],
    wait: context.has('wait') && (context.value('wait') || true),
    ...{ start: context.has('start'), enable: context.has('enable'), force_flags: flags },
    no_watchdog_validation: context.has('no-watchdog-validation'),
  });
  context.reports.check('');
}

/** Those that this cluster has: one whose messages are not encrypted needs none. */
function ownKeys({ env }: PcsContext): SentFiles {
  const keys = KEYS.map(({ setting, path, ...key }) => ({ ...key, place: placeOf(env, setting, path) }));
  try {
    return Object.fromEntries(
      keys
        .filter(({ place }) => existsSync(place))
        .map(({ title, type, place }) => [
          title,
          { type, data: readFileSync(place).toString('base64'), rewrite_existing: true },
        ]),
    );
  } catch (error) {
    throw new Refused(`Unable to read the keys of the cluster: ${(error as Error).message}`);
  }
}

/** `pcs cluster node remove` */
export async function removeNodes(names: readonly string[], context: PcsContext): Promise<void> {
  if (names.length === 0) throw new CommandLineError();
  distinct(names);
  const { reports } = context;
  const root = readCorosync(context);
  const all = nodeNames(root);
  for (const name of names.filter((each) => !all.includes(each))) {
    reports.error(`Node '${name}' does not appear to exist in configuration`);
  }
  if (all.every((name) => names.includes(name))) {
    reports.error(
      'No nodes would be left in the cluster, if you intend to destroy the whole cluster, run "pcs cluster destroy --all" instead',
    );
  }
  const breaker = deviceOf(root)?.options.get('tie_breaker');
  for (const { name = '', id } of membersOf(root)) {
    if (names.includes(name) && id === breaker) {
      reports.error(
        `Node '${name}' with id '${id}' is used as a tie breaker for a qdevice and therefore cannot be removed`,
      );
    }
  }
  reports.check();
  if (!context.has('force')) await checkQuorum(context, names);
  reports.info(`Destroying cluster on hosts: ${listed(names)}...`);
  for (const [name, reply] of await askHosts(context, names, 'cluster_destroy')) {
    const problem = problemOf(name, reply);
    // It may be gone for good: the others go on without it in any case.
    if (problem === undefined) reports.info(`${name}: Successfully destroyed cluster`);
    else reports.warning(problem);
  }
  deleteNodes(
    root,
    nodeSections(root).filter((node) => names.includes(valueIn(node, 'name') ?? '')),
  );
  prune(root);
  settleTwoNode(root);
  await saveCorosync(context, root);
  for (const name of names) await runTool(context, 'crm_node', ['--force', '--remove', name]);
}
