import { recordedId } from '../../../cib/cluster/find.js';
import { readAliases } from '../../../cib/cluster/host-list.js';
import { parameters } from '../../../cib/cluster/meta.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { snapshotIn } from '../../../cib/document/snapshot.js';
import { fencingWatchdogSeconds } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { type AgentName, agentName, agentText } from '../../../cib/view/agent.js';
import { configuredPrimitives, resourceView, sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { maintainedAttribute } from '../../agents/stand-ins/attributes.js';
import { standInMetadata } from '../../agents/stand-ins/metadata.js';
import type { Conditions, CopiedCluster, Fault } from '../../agents/stand-ins/model.js';
import { quoteWords } from '../../command/quote.js';
import { defaultVotes, hasQuorum, type QuorumVotes } from '../../corosync/votes.js';
import { usesSbd } from '../../protection/fencing-plan.js';
import { savedVotes } from '../../protection/read-votes.js';
import { schedule } from '../../scheduler/schedule.js';
import { MAX_NODES } from '../layout.js';
import {
  type CopiedInstance,
  copiedInstance,
  definitionOf,
  hardErrors,
  isOutdated,
  lostState,
  promotionScores,
  transientAttributes,
} from './status.js';

export interface CopyPlan {
  /** The original CIB, with the node ids from `members`. */
  readonly cib: Element;
  readonly cluster: Cluster;
  readonly members: readonly { readonly name: string; readonly id: number }[];
  readonly votes: QuorumVotes;
  readonly standIns: CopiedCluster;
  readonly agents: ReadonlyMap<string, string>;
  readonly instances: readonly CopiedInstance[];
  /** Primitives and bundles with a pending restart because their definition has changed. */
  readonly outdated: readonly string[];
  readonly attributes: Conditions['attributes'];
  /** The names of the node attributes that stand-in agents maintain. */
  readonly agentAttributes: readonly string[];
  readonly faults: readonly Fault[];
  /** Nodes that have shut down, that are shutting down, and that are to be fenced. */
  readonly offline: readonly string[];
  readonly leaving: readonly string[];
  readonly unclean: readonly string[];
  /** The fencer waits for a lost node's watchdog. */
  readonly hasDisklessSbd: boolean;
  /** sbd would reset a node that loses quorum. */
  readonly selfFences: boolean;
  /** State that is not copied, although any outcome may depend on it. */
  readonly lostState: readonly string[];
  /** Other differences from the original. */
  readonly notes: readonly string[];
}

/** Node names are restricted because they are written to corosync.conf and the shell prompt. */
const NODE_NAME = /^\w[\w.-]*$/;
const MAX_REMOTE_NODES = 64;
const MAX_NODE_ID = 0xffff_ffff;
/**
 * @param votes defaults to the votes saved in a snapshot, or else one vote per node
 * @throws CibError `EINVAL` if a lab cannot run this cluster
 */
export async function planCopy(given: Element, now: number, votes = savedVotes(given)): Promise<CopyPlan> {
  const cluster = schedule((await upgradeConfigured(given.clone())).root, { now });
  const hosts = cluster.nodes.filter(({ kind }) => kind === 'cluster').sort((a, b) => a.serial - b.serial);
  const remotes = cluster.nodes.filter(({ kind, remote }) => kind !== 'cluster' && remote && !remote.removed);
  checkNodes(hosts, remotes);
  const members = assignNodeIds(hosts);
  const cib = withNodeIds(given, members);
  const nodes = hosts.some(({ online }) => online) ? [...hosts, ...remotes] : [];
  const namesOf = (test: (node: Node) => boolean): string[] => nodes.filter(test).map(({ name }) => name);
  const active = primitivesOf(cluster)
    .flatMap(instancesWithin)
    .filter(({ primitive, place }) => !primitive.removed && nodes.includes(place));
  const attributes = Object.fromEntries(nodes.map((node) => [node.name, transientAttributes(cluster, node)]));
  const { text, fencingEnabled, haveWatchdog } = cluster.options;
  const timeouts = ['fencing', 'stonith'].map((prefix) => text.get(`${prefix}-watchdog-timeout`) ?? '0');
  const hasTimeout = timeouts.some((timeout) => fencingWatchdogSeconds(timeout, 1) !== undefined);
  const known = votes ?? defaultVotes(members.map(({ name }) => name));
  const hasOtherQuorum =
    nodes.length > 0 &&
    cluster.options.noQuorumPolicy !== 'ignore' &&
    cluster.quorate !==
      hasQuorum(
        known,
        namesOf(({ online }) => online),
      );
  const agentAttributes = maintainedAttributes(cluster);
  const notes = [
    !votes && 'The votes are unknown: each node has one, and two nodes have two_node',
    hosts.some(({ id }, at) => id !== String(members[at]?.id)) && 'Node ids that Corosync cannot use were replaced',
    (hasTimeout || haveWatchdog) && 'sbd is not copied: a node that loses quorum or hangs does not reset itself',
    // A status has the attributes that the real agents have set.
    ...(nodes.length === 0 ? unsetAttributeNotes(cluster, agentAttributes) : []),
  ];
  return {
    cib,
    cluster,
    members,
    attributes,
    votes: known,
    standIns: {
      remotes: remotes.map(copiedRemote),
      scores: promotionScores(active, attributes),
      ports: mappedPorts(cib),
      hasWatchdog: hasTimeout || haveWatchdog,
    },
    agents: agentMetadata(cluster, active.filter(isOutdated)),
    outdated: active.filter(isOutdated).map(definitionOf),
    instances: active.map(copiedInstance),
    agentAttributes,
    faults: hardErrors(cluster),
    offline: namesOf(({ kind, online, pending, unclean }) => kind === 'cluster' && (!online || pending) && !unclean),
    leaving: namesOf(({ online, shutdown, unclean }) => online && shutdown && !unclean).filter(
      (name) => (findNode(cluster, name)?.attributes.get('shutdown') ?? '0') !== '0',
    ),
    unclean: namesOf(({ unclean, online, remoteFenced }) => unclean || (remoteFenced && !online)),
    hasDisklessSbd: hasTimeout && fencingEnabled,
    selfFences:
      (hasTimeout && fencingEnabled) ||
      (haveWatchdog && !primitivesOf(cluster).some(({ agent }) => usesSbd({ agent: agent.type }))),
    lostState: [
      ...lostState(cluster, active),
      ...(hasOtherQuorum ? ['the quorum in the status, which the votes contradict'] : []),
    ],
    notes: notes.filter((note) => note !== false),
  };
}

function withNodeIds(given: Element, members: CopyPlan['members']): Element {
  const cib = given.clone();
  for (const node of cib.child('configuration')?.child('nodes')?.elements('node') ?? []) {
    const member = members.find(({ name }) => name === node.get('uname'));
    if (member) node.set('id', String(member.id));
  }
  return cib;
}

const copiedRemote = ({ name, remote }: Node): CopiedCluster['remotes'][number] => ({
  name,
  container: remote?.container?.id,
  isBundle: Boolean(remote && bundleOf(remote)),
});

const maintainedAttributes = (cluster: Cluster): string[] =>
  primitivesOf(cluster).flatMap(
    (each) => maintainedAttribute(each.agent, recordedId(each), parameters(each).get('name')) ?? [],
  );

function checkNodes(hosts: readonly Node[], remotes: readonly Node[]): void {
  const refuse = (problem: string): never => {
    throw new CibError('EINVAL', `cannot copy the cluster: ${problem}`);
  };
  if (hosts.length === 0) refuse('it has no cluster node; add a statement such as `node 1: node1`');
  if (hosts.length > MAX_NODES) refuse(`it has ${hosts.length} cluster nodes, and a lab at most ${MAX_NODES}`);
  if (remotes.length > MAX_REMOTE_NODES)
    refuse(`it has ${remotes.length} remote and guest nodes, and a lab at most ${MAX_REMOTE_NODES}`);
  const seen = new Set<string>();
  for (const { name } of [...hosts, ...remotes]) {
    if (!NODE_NAME.test(name)) refuse(`invalid node name '${name}': expected letters, digits, '.', '-' and '_'`);
    if (seen.has(name.toLowerCase())) refuse(`two nodes are named ${name}`);
    seen.add(name.toLowerCase());
  }
}

function assignNodeIds(hosts: readonly Node[]): CopyPlan['members'] {
  let free = 0;
  return hosts.map(({ name, id }) => {
    if (/^[1-9]\d*$/.test(id) && Number(id) <= MAX_NODE_ID) return { name, id: Number(id) };
    do free++;
    while (hosts.some((host) => host.id === String(free)));
    return { name, id: free };
  });
}

const mappedPorts = (cib: Element): string[] =>
  configuredPrimitives(cib)
    .flatMap(({ parameters }) => parameters.definitions('pcmk_host_map'))
    .flatMap(({ value }) => [...readAliases(value).values()]);

function agentMetadata(cluster: Cluster, outdated: readonly Instance[]): Map<string, string> {
  const used = new Map<string, { agent: AgentName; parameters: Set<string> }>();
  for (const { agent: given, xml } of primitivesOf(cluster)) {
    const agent = agentName(given.class, given.provider, given.type);
    const entry = used.get(agentText(agent)) ?? { agent, parameters: new Set() };
    for (const name of resourceView(xml, cluster.cib).local('instance_attributes').names()) entry.parameters.add(name);
    used.set(agentText(agent), entry);
  }
  const generated = [...used].map(
    ([name, { agent, parameters }]) => [name, standInMetadata(agent, parameters)] as const,
  );
  const agents = new Map([...generated, ...(snapshotIn(cluster.cib)?.agents ?? [])]);
  // Remove the reload action from the metadata, or the pending restart would become a reload.
  for (const { agent } of outdated.map(({ primitive }) => primitive)) {
    const name = agentText(agentName(agent.class, agent.provider, agent.type));
    agents.set(name, (agents.get(name) ?? '').replace(/<action\s[^>]*name=["']reload[^>]*\/>/g, ''));
  }
  return agents;
}

/** The cluster's own attributes, and promotion scores. */
const ALWAYS_SET = /^(?:#(?!health)|master-)/;

/**
 * A note for each attribute that a location rule reads, and that no node has: only a real agent would set it.
 * @param maintained the attributes that stand-ins set
 */
function unsetAttributeNotes({ cib, nodes }: Cluster, maintained: readonly string[]): string[] {
  const known = new Set([...maintained, ...nodes.flatMap(({ attributes }) => [...attributes.keys()])]);
  const notes: string[] = [];
  for (const location of sectionEntries(cib, 'constraints', 'rsc_location')) {
    for (const part of location.walk()) {
      const name = part.get('attribute') ?? part.get('score-attribute');
      if (name === undefined || known.has(name) || ALWAYS_SET.test(name)) continue;
      known.add(name);
      const command = `crm lab sh NODE ${quoteWords(['attrd_updater', '-n', name, '-U', 'VALUE'])}`;
      notes.push(
        `No stand-in sets the node attribute ${name}, which location ${location.id} reads: run \`${command}\``,
      );
    }
  }
  return notes;
}
