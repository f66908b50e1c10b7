import { isIP } from 'node:net';
import { Element } from '../../../cib/xml/element.js';
import { parseLeniently, type Section, valueIn } from '../../../lib/corosync/document.js';
import { insertNode, nodeSections } from '../../../lib/hosts/corosync/edit.js';
import { removeNodes as removeSections } from '../../../lib/hosts/corosync/nodes.js';
import { updateVotes } from '../../../lib/hosts/corosync/voters.js';
import { ifReachable } from '../../../lib/hosts/fanout.js';
import { namesIn } from '../../../lib/hosts/members.js';
import { UNFENCED } from '../../../lib/hosts/protection/effects.js';
import { lossByStopping } from '../../../lib/hosts/quorum.js';
import { newNodeSbdSteps } from '../../../lib/hosts/sbd/nodes.js';
import { isHalfApplied } from '../../../lib/hosts/steps/configuration.js';
import { joinSteps, type NodeJoin } from '../../../lib/hosts/steps/join.js';
import { removalSteps } from '../../../lib/hosts/steps/removal.js';
import { startStep } from '../../../lib/hosts/steps/stack.js';
import { storedDelaySteps } from '../../../lib/hosts/steps/stored-delays.js';
import { reasonOn } from '../../../lib/os/processes/host-error.js';
import { accessTo } from '../../../lib/pcsd/host.js';
import { USE_FORCE } from '../../../lib/pcsd/report-text.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { rejectDuplicates } from '../cli/words.js';
import { prune } from '../corosync/edit.js';
import { deviceOf, membersOf, optionOf, transportOf } from '../corosync/facts.js';
import { layout, readCorosync, textOf } from '../corosync/file.js';
import { knownNodes, nodeNames, readyNodes } from '../corosync/save.js';
import { listed } from '../output/text.js';
import { localCib } from '../pcsd/cib.js';
import { callApi, requestOrReport } from '../pcsd/client.js';
import { changeHosts, type PcsdEngine, pcsdEngine } from '../pcsd/engine.js';
import { isKnown } from '../pcsd/known.js';
import { localHost } from '../pcsd/local.js';
import { localPath } from '../pcsd/node-files.js';
import { reporting, requestStep } from '../pcsd/steps.js';
import { breakTies } from '../quorum/tie-breaker.js';
import { knownNodes as namesAndAddresses } from '../resource/remote.js';
import { isSbdWord, newNodeDevices } from '../stonith/sbd-cluster.js';
import { runTool } from '../system/tool.js';
import { checkNodes, wrongFamily } from './check.js';
import { checkHosts } from './host-checks.js';
import { parseNodes } from './new.js';
import { startTimeoutSeconds, waitUntilStarted } from './operate.js';
import { addressOf } from './remote-hosts.js';

/** Adds nodes to an existing cluster, and removes them. */

/** `pcs cluster node add` */
export async function addNode(words: readonly string[], context: PcsContext): Promise<void> {
  const [parsed, ...others] = parseNodes(words.filter((word) => !isSbdWord(word)));
  if (!parsed || others.length > 0) throw new CommandLineError();
  const { reports } = context;
  const root = readCorosync(context);
  const members = membersOf(root);
  const { name } = parsed;
  startTimeoutSeconds(context);
  const node = parsed.addresses.length > 0 ? parsed : { name, addresses: [addressOf(context, name)] };
  const existing = members.find((member) => member.name === name);
  if (existing) {
    const isSame = [...existing.addresses.values()].join() === node.addresses.join();
    if (isSame && (await ifReachable(isHalfAdded(context, root, name)))) return joinNode(context, root, name, words);
  }
  // Also check against remote and guest nodes, which only the CIB lists.
  const taken = await namesAndAddresses(context, (await localCib(context)) ?? new Element('cib'));
  if (taken.names.has(name))
    reports.error(`Node names ${listed([name])} are already used by existing nodes; please, use other names`);
  for (const address of node.addresses.filter((each) => taken.addresses.has(each))) {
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
  for (const [at, link] of links.entries()) {
    const address = node.addresses[at] as string;
    const family = members.map(({ addresses }) => isIP(addresses.get(link) ?? '')).find(Boolean);
    if (family && isIP(address) && isIP(address) !== family) reports.error(wrongFamily(address, link, `IPv${family}`));
  }
  reports.check();
  insertNode(root, name, node.addresses);
  updateVotes(root, 'minimal');
  await joinNode(context, root, name, words);
}

/** Whether a listed node was reinstalled, or its addition was interrupted. */
async function isHalfAdded(context: PcsContext, root: Section, name: string): Promise<boolean> {
  const engine = pcsdEngine(context);
  const nodes = knownNodes(context, root);
  if (await isHalfApplied(engine, nodes, textOf(context))) return true;
  if (!nodes.includes(name)) return false;
  const { running, enabled } = await engine.hosts.state(name, 'pacemaker');
  return (context.has('start') && !running) || (context.has('enable') && !enabled);
}

/**
 * How far an earlier join got, judged by corosync.conf, which a join writes last. A node that is already listed may
 * have an older version of the file.
 */
async function progressOf({ hosts, pcs }: PcsdEngine, root: Section, name: string): Promise<NodeJoin['progress']> {
  const text = await hosts.readConfiguration(name);
  const shared = namesIn(parseLeniently(text)).filter((each) => nodeNames(readCorosync(pcs)).includes(each));
  const isListed = shared.includes(name) && (shared.length > 1 || nodeNames(root).length === 1);
  if ((await hosts.state(name, 'corosync')).running) return isListed ? 'running' : 'none';
  return isListed ? 'configured' : 'none';
}

/** @param root corosync.conf with the new node */
async function joinNode(context: PcsContext, root: Section, name: string, words: readonly string[]): Promise<void> {
  const devices = newNodeDevices(context, name, words.filter(isSbdWord));
  const members = (await readyNodes(context, root)).filter((each) => each !== name);
  await changeHosts(context, 'join', { nodes: [...members, name], tolerated: UNFENCED }, async (engine) => {
    await breakTies(engine, root, members);
    const progress = await progressOf(engine, root, name);
    // A stopped host that got this exact file from an interrupted run is in no other cluster.
    const hasFile = (await engine.hosts.readConfiguration(name)) === layout(root);
    if (progress === 'none' && (!hasFile || (await engine.hosts.state(name, 'corosync')).running))
      await checkHosts(context, [name]);
    const steps = await joinSteps(engine, {
      node: name,
      members,
      configuration: layout(root),
      source: accessTo(await localHost(context)),
      placeOf: (path) => localPath(context, path),
      sbd:
        progress === 'none' || !(await engine.hosts.state(name, 'sbd')).enabled
          ? await newNodeSbdSteps(engine, members, name, devices)
          : [],
      progress,
    });
    return [
      ...steps,
      ...storedDelaySteps(engine, layout(root)),
      ...(context.has('enable') ? [requestStep(engine, [name], 'cluster_enable', 'none')] : []),
      ...(context.has('start') ? [{ ...startStep(engine, [name], reporting(context)), isIrreversible: true }] : []),
    ];
  });
  if (context.has('start')) await waitUntilStarted(context, { nodes: [name] });
}

/** `pcs cluster node add-outside` */
export async function addOutside([member, ...words]: readonly string[], context: PcsContext): Promise<void> {
  const [node, ...others] = parseNodes(words.filter((word) => !isSbdWord(word)));
  if (member === undefined || !node || others.length > 0) throw new CommandLineError();
  const { watchdog, disks: devices } = newNodeDevices(context, node.name, words.filter(isSbdWord));
  const flags = [
    ...(context.has('force') ? ['FORCE'] : []),
    ...(context.has('skip-offline') ? ['SKIP_OFFLINE_NODES'] : []),
  ];
  await callApi(context, member, 'cluster-add-nodes/v1', {
    nodes: [
      {
        name: node.name,
        ...(node.addresses.length > 0 && { addrs: node.addresses }),
        watchdog,
        ...(devices.length > 0 && { devices }),
      },
    ],
    wait: context.has('wait') && (context.value('wait') || true),
    start: context.has('start'),
    enable: context.has('enable'),
    force_flags: flags,
    no_watchdog_validation: context.has('no-watchdog-validation'),
  });
  context.reports.check('');
}

/** `pcs cluster node remove` */
export async function removeNodes(names: readonly string[], context: PcsContext): Promise<void> {
  if (names.length === 0) throw new CommandLineError();
  rejectDuplicates(names);
  const { reports } = context;
  const root = readCorosync(context);
  const all = nodeNames(root);
  const unlisted = names.filter((each) => !all.includes(each));
  const halfRemoved = unlisted.length > 0 ? await runtimeNodes(context) : [];
  for (const name of unlisted.filter((each) => !halfRemoved.includes(each))) {
    reports.error(`Node '${name}' does not appear to exist in configuration`);
  }
  if (all.every((name) => names.includes(name))) {
    reports.error(
      'No nodes would be left in the cluster, if you intend to destroy the whole cluster, run "pcs cluster destroy --all" instead',
    );
  }
  const breaker = deviceOf(root)?.options.get('tie_breaker');
  for (const { name = '', id } of membersOf(root)) {
    if (names.includes(name) && id !== undefined && id === breaker) {
      reports.error(
        `Node '${name}' with id '${id}' is used as a tie breaker for a qdevice and therefore cannot be removed`,
      );
    }
  }
  reports.check();
  const leaving = nodeSections(root).filter((node) => names.includes(valueIn(node, 'name') ?? ''));
  removeSections(root, leaving, 'minimal');
  prune(root);
  const nodes = [...all, ...unlisted.filter((name) => isKnown(context, name))];
  await changeHosts(context, 'remove', { nodes }, async (engine) => {
    if (!engine.isForced && (await lossByStopping(engine, names)))
      throw new Refused(`Stopping the node(s) will cause a loss of the quorum, ${USE_FORCE}`);
    await breakTies(engine, root, nodeNames(root));
    const steps = await removalSteps(engine, {
      leaving: names,
      remaining: nodeNames(root),
      configuration: layout(root),
      onUnreachable(node, error) {
        const isSkipped = context.has('skip-offline') || (names.includes(node) && context.has('force'));
        reports.forceableError(reasonOn(node, error), 'skip-offline', isSkipped);
        reports.check();
      },
      forget: (node, via) => purgeNode(context, node, names.includes(engine.context.host) ? via : undefined),
    });
    if (!engine.isDryRun) reports.info(`Destroying cluster on hosts: ${listed(names)}...`);
    return steps;
  });
}

/**
 * Purges a node from the CIB.
 * @param via the node to run on, if the local node has left
 */
async function purgeNode(context: PcsContext, node: string, via: string | undefined): Promise<void> {
  const form = { data_json: JSON.stringify({ node_list: [node] }) };
  const isRemoved =
    via === undefined
      ? (await runTool(context, 'crm_node', ['--force', '--remove', node])).status === 0
      : (await requestOrReport(context, [via], 'remove_nodes_from_cib', form)).get(via)?.includes('"success"');
  if (!isRemoved)
    context.reports.warning(`Node '${node}' stays in the CIB: run 'crm_node --force -R ${node}' on a running node`);
}

/** The nodes known to the local daemons. After an interrupted removal, corosync.conf lists fewer. */
async function runtimeNodes(context: PcsContext): Promise<string[]> {
  const { output } = await runTool(context, 'crm_node', ['--list']);
  return output.split('\n').flatMap((line) => /^\d+ (\S+)/.exec(line)?.[1] ?? []);
}
