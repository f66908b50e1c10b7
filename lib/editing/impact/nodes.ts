/** The plan of a command that takes nodes away: a stop, a restart, a fencing, or the confirmation of one. */

import { recordedId } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { outermost, primitivesOf } from '../../../cib/cluster/model/relations.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { type Instance, instancesWithin, isReachable } from '../../../cib/cluster/placement/instances.js';
import { firstOf, groupBy } from '../../../cib/order/lists.js';
import { CibError } from '../../../cib/result/error.js';
import { formatInterval } from '../../../cib/time/interval.js';
import type { QuorumVotes } from '../../corosync/votes.js';
import type { ClusterEvent } from '../../player/events.js';
import { blockageOf } from '../../prediction/engine/effects.js';
import { baseline, type Prediction, predict } from '../../prediction/engine/predict.js';
import { infrastructureOf } from '../../prediction/infrastructure.js';
import { withGroups } from './fold.js';
import { type Effect, type Impact, MAX_NAMED_SERVICES } from './impact.js';
import { nameIn, netEffects, type Operations, temporaryEffects } from './net.js';
import { replicationNotices } from './replicas.js';
import { byService, lastingOutages } from './services.js';
import { effectsOf, isInterruption, withCause } from './summary.js';

export interface NodeCommand {
  /** The scheduler carries out `terminate`, with `fencing-action`. `reboot` and `off` go straight to the fencer. */
  readonly kind: 'stop' | 'restart' | 'terminate' | 'reboot' | 'off' | 'confirm';
  readonly nodes: readonly string[];
}

export interface NodePrediction {
  readonly impact: Impact;
  /** The other nodes lose quorum, at least for a while. */
  readonly takesQuorum?: boolean;
  /** Describes the loss of quorum that outlasts a restart, if any. */
  readonly lastingLoss?: string;
}

const isShutdown = ({ kind }: NodeCommand): boolean => kind === 'stop' || kind === 'restart';

function eventOf(command: NodeCommand, node: Node): ClusterEvent {
  if (isShutdown(command)) return { kind: 'shutdown', node };
  if (command.kind === 'terminate') return { kind: 'attribute', node, name: 'terminate', value: 'true' };
  return { kind: 'node-fenced', node };
}

/**
 * Includes the actions that are pending already: the command may release them, or change them.
 * @param present the scheduler's result for the present CIB
 * @throws CibError `ENXIO` for an unknown node
 */
export function predictOnNodes(present: Cluster, command: NodeCommand, votes: QuorumVotes | undefined): NodePrediction {
  const named = command.nodes.map((name) => requireNode(present, name));
  const targets = isShutdown(command) ? named.filter(isReachable) : named;
  if (targets.length === 0) return { impact: { effects: [], interrupts: false } };
  const instances = primitivesOf(present).flatMap(instancesWithin);
  const abandoned = isShutdown(command)
    ? instances.filter(({ primitive, place }) => !primitive.managed && targets.includes(place))
    : [];
  const events = targets.map((node) => eventOf(command, node));
  const away = baseline(present, infrastructureOf(present, votes), undefined, events);
  const course = command.kind === 'restart' ? [away, ...returnOf(away, targets, abandoned)] : [away];
  const stalled = blockageOf(away);
  const ending = instances.filter((each) => !abandoned.includes(each));
  const operations = operationsOf(ending, course);
  const temporary = temporaryEffects(operations);
  const effects = byService(
    [
      ...nodeEffects(present, command, targets, away),
      ...explained([...netEffects(operations).values()].flat(), course, targets, CAUSES[command.kind]),
    ],
    present,
  );
  // A stop of all nodes requests its outages.
  const isTotal = command.kind === 'stop' && away.members.length + away.fenced.length === 0;
  const outages = isTotal ? [] : lastingOutages(effects, present);
  const ofQuorum = quorumNotices(present, away, command);
  const notices = [
    ...ofQuorum,
    ...(command.kind === 'stop' && !isTotal ? targets.flatMap((node) => lockNotices(away.cluster, node)) : []),
    ...abandonedNotices(abandoned, command),
    ...replicationNotices(effects, present),
  ];
  const impact = {
    effects,
    interrupts: effects.some(isInterruption),
    ...(temporary.length > 0 && { temporary }),
    ...(outages.length > 0 && { outages }),
    ...(notices.length > 0 && { notices }),
    ...(stalled !== undefined && { stalled }),
  };
  const isLost = command.kind === 'restart' && present.quorate && !course.at(-1)?.hasQuorum;
  const names = targets.map(({ name }) => name).join(', ');
  return {
    impact: withGroups(impact, present.cib, present.cib),
    takesQuorum: ofQuorum.length > 0,
    ...(isLost && { lastingLoss: `${names} would not regain quorum after the restart` }),
  };
}

function requireNode(cluster: Cluster, name: string): Node {
  const node = findNode(cluster, name);
  if (!node) throw new CibError('ENXIO', `Node '${name}' not found in CIB`);
  return node;
}

/**
 * Corosync starts first, so the remaining nodes regain their quorum before the others can run resources. The probes then
 * find the unmanaged instances again.
 */
function returnOf(away: Prediction, targets: readonly Node[], abandoned: readonly Instance[]): Prediction[] {
  const eventsOf = ({ cluster }: Prediction, kind: 'node-votes' | 'node-rejoins'): ClusterEvent[] =>
    targets.map(({ name }) => ({ kind, node: requireNode(cluster, name) }));
  const voting = !away.hasQuorum && away.members.length > 0 ? [predict(away, eventsOf(away, 'node-votes'))] : [];
  const last = voting[0] ?? away;
  const strays = [...last.facts.strays, ...abandoned];
  return [...voting, predict({ ...last, facts: { ...last.facts, strays } }, eventsOf(last, 'node-rejoins'))];
}

const CAUSES: Readonly<Record<NodeCommand['kind'], string>> = {
  stop: 'is shutting down',
  restart: 'is restarting',
  terminate: 'is fenced',
  reboot: 'is fenced',
  off: 'is fenced',
  confirm: 'is declared down',
};

function nodeEffects(present: Cluster, command: NodeCommand, targets: readonly Node[], away: Prediction): Effect[] {
  const { kind } = command;
  const fence = `Fence (${kind === 'reboot' || kind === 'off' ? kind : present.options.fencingAction})`;
  const what = isShutdown(command) ? 'Shutdown' : kind === 'confirm' ? 'Fence (confirmed)' : fence;
  const names = targets.map(({ name }) => name);
  const others = away.fenced.filter((name) => !names.includes(name));
  return [
    ...names.map((subject) => ({ what, subject, blocked: away.unfenced.includes(subject), interrupts: true })),
    ...others.map((subject) => ({ what: 'Fence', subject, blocked: false, interrupts: true })),
  ];
}

type Operation = Operations['operations'][number];

const keyOf = ({ primitive, node }: Pick<Operation, 'primitive' | 'node'>): string =>
  `${recordedId(primitive)} ${node.name}`;

const isArrival = ({ task }: Operation): boolean => task === 'start' || task === 'migrate_from';

/** An instance that ends with its node has no operation, and is given a stop. */
function operationsOf(instances: readonly Instance[], course: readonly Prediction[]): Operations[] {
  const transitions = course.flatMap((each) => each.transitions);
  const end = course.at(-1) as Prediction;
  // An instance on another lost node may still be there.
  const recorded = primitivesOf(end.cluster).flatMap(instancesWithin);
  const remaining = [
    ...[end.placement, end.doubtful()].flatMap((placement) => [...placement.values()].flat()),
    ...recorded.filter(({ place }) => place.unclean && end.members.length > 0),
  ];
  const remains = new Set(remaining.map(({ primitive, place }) => keyOf({ primitive, node: place })));
  const changes = transitions
    .flatMap(({ operations }) => operations)
    .filter((each) => !each.fault && (isArrival(each) || each.task === 'stop'));
  const byInstance = groupBy(changes, keyOf);
  const lost = instances.flatMap(({ primitive, place: node, isPromoted }) => {
    const key = keyOf({ primitive, node });
    const [first] = byInstance.get(key) ?? [];
    const tasks = (first ? isArrival(first) : !remains.has(key)) ? [...(isPromoted ? ['demote'] : []), 'stop'] : [];
    return tasks.map((task) => ({ primitive, node, task }));
  });
  const lostLater = [...byInstance].flatMap(([key, own]) => {
    const last = own.at(-1) as Operation;
    return isArrival(last) && !remains.has(key) ? { ...last, task: 'stop' } : [];
  });
  const played = transitions.map(({ operations }) => ({ operations: operations.filter(({ fault }) => !fault) }));
  return [{ operations: lost }, ...played, { operations: lostLater }];
}

/** What leaves another node does so for the scheduler's reason. */
function explained(
  effects: readonly Effect[],
  course: readonly Prediction[],
  targets: readonly Node[],
  cause: string,
): Effect[] {
  const clusters = course.flatMap(({ transitions }) => transitions.map(({ cluster }) => cluster));
  const lines = groupBy(
    clusters.flatMap((cluster) => effectsOf(cluster).map((line) => ({ line, name: nameIn(cluster, line) }))),
    ({ line, name }) => `${name} ${line.from}`,
  );
  return effects.map((effect) => {
    if (targets.some(({ name }) => name === effect.from)) return withCause(effect, `${effect.from} ${cause}`);
    const line = clusters[0] && lines.get(`${nameIn(clusters[0], effect)} ${effect.from}`)?.[0]?.line;
    return withCause(effect, line?.causes ?? line?.reason);
  });
}

function quorumNotices({ quorate, options }: Cluster, away: Prediction, { kind, nodes }: NodeCommand): string[] {
  const others = [...away.members, ...away.fenced].filter((name) => !nodes.includes(name));
  if (away.hasQuorum || others.length === 0 || (!quorate && kind !== 'confirm')) return [];
  const until = kind === 'restart' ? ' during the restart' : '';
  const policy = options.text.get('no-quorum-policy');
  return [`${others.join(', ')} will have no quorum${until} (no-quorum-policy=${policy})`];
}

const servicesOf = (primitives: readonly Instance['primitive'][]): string[] => [
  ...new Set(primitives.map((each) => outermost(each).id)),
];

function lockNotices(cluster: Cluster, { name }: Node): string[] {
  const locked = servicesOf(primitivesOf(cluster).filter(({ lockNode }) => lockNode?.name === name));
  if (locked.length === 0) return [];
  const { shutdownLockLimitMs } = cluster.options;
  const limit = shutdownLockLimitMs > 0 ? `, for at most ${formatInterval(shutdownLockLimitMs)}` : '';
  const release = `\`crm resource refresh ${locked[0]} ${name}\` releases ${locked[0]}`;
  return [`shutdown-lock keeps ${firstOf(locked, MAX_NAMED_SERVICES)} on ${name} until it returns${limit}; ${release}`];
}

function abandonedNotices(abandoned: readonly Instance[], { kind }: NodeCommand): string[] {
  return [...groupBy(abandoned, ({ node }) => node)].map(([node, own]) => {
    const services = firstOf(servicesOf(own.map(({ primitive }) => primitive)), MAX_NAMED_SERVICES);
    const text = `unmanaged or in maintenance mode, and left running on ${node}: ${services}`;
    const advice = `start the cluster there before they are managed again, or ${node} will be fenced`;
    return kind === 'stop' ? `${text}; ${advice}` : text;
  });
}
