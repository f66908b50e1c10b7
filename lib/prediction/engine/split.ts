/**
 * Network splits. Each side is predicted as a cluster that has lost the other nodes. The sides affect each other by
 * fencing, by the quorum device's vote and on remote nodes, so there can be several results.
 */
import type { ClusterEvent } from '../../player/events.js';
import type { QuorumState } from '../../player/quorum.js';
import { machineOf } from '../../player/world.js';
import { doubleRunsIn, unionOf } from './double-runs.js';
import { type Prediction, predict } from './predict.js';
import { firstToFence } from './race.js';

/** One possible state of a cluster. */
export interface Situation {
  /**
   * The partitions that have a running node; one partition remains if all nodes are down. Operator commands apply to
   * the first.
   */
  readonly sides: readonly [Prediction, ...Prediction[]];
  /** The combined prediction of all partitions, with the first partition's CIB. */
  readonly whole: Prediction;
  /** The race results that lead to this state. */
  readonly conditions: readonly string[];
}

export const undivided = (whole: Prediction): Situation => ({ sides: [whole], whole, conditions: [] });

/** A partition and its events. */
export interface SideEvents {
  readonly from: Prediction;
  readonly members: readonly string[];
  readonly events: readonly ClusterEvent[];
  /** The prediction if no other partition interferes, if it is known. */
  readonly alone?: Prediction;
}

const nodeEvents = (
  from: Prediction,
  kind: 'node-fails' | 'remote-isolated' | 'remote-reachable',
  names: readonly string[],
): ClusterEvent[] => from.cluster.nodes.flatMap((node) => (names.includes(node.name) ? { kind, node } : []));

/**
 * Cuts nodes off from all others and from the quorum device.
 * @param loss the prediction of their failure, which is what the others see
 */
export function isolate(from: Prediction, names: readonly string[], loss?: Prediction): Situation[] {
  const [inside, outside] = [true, false].map((is) => from.members.filter((name) => names.includes(name) === is)) as [
    string[],
    string[],
  ];
  const remotes = nodeEvents(
    from,
    'remote-isolated',
    names.filter((name) => !inside.includes(name)),
  );
  const sides = [outside, inside].filter((side) => side.length > 0);
  const partitions = divide(from, sides, outside, 'unreachable', remotes);
  return predictSides(
    from,
    partitions.map((side) =>
      loss && remotes.length === 0 && side.members === outside ? { ...side, alone: loss } : side,
    ),
  );
}

/** @param sides the members of each partition. All partitions reach the quorum device, which prefers the largest. */
export function split(from: Prediction, sides: readonly (readonly string[])[]): Situation[] {
  const { votes, isDeviceDown } = from.facts.quorum;
  const largest = sides.filter((side) => sides.every((other) => other.length <= side.length));
  if (votes.device === 0 || largest.length === 1) return predictSides(from, divide(from, sides, largest[0]));
  return largest.flatMap((chosen) =>
    predictSides(from, divide(from, sides, chosen)).map((each) => ({
      ...each,
      conditions: [
        `the quorum device ${isDeviceDown ? 'would vote' : 'votes'} for ${chosen.join(', ')}`,
        ...each.conditions,
      ],
    })),
  );
}

function divide(
  from: Prediction,
  sides: readonly (readonly string[])[],
  withDevice: readonly string[] | undefined,
  withoutDevice: QuorumState['deviceVote'] = 'taken',
  extraEvents: readonly ClusterEvent[] = [],
): SideEvents[] {
  return sides.map((members) => {
    const others = from.members.filter((name) => !members.includes(name));
    const lost = nodeEvents(from, 'node-fails', members === withDevice ? others : [...others, ...from.facts.held]);
    return {
      from,
      members,
      events: [
        ...lost,
        ...extraEvents,
        { kind: 'quorum', change: { deviceVote: members === withDevice ? 'granted' : withoutDevice } },
      ],
    };
  });
}

interface Side extends SideEvents {
  /** The prediction before any fencing has completed. */
  readonly early: Prediction;
  readonly alone: Prediction;
}

const survivorsOf = ({ members, events }: SideEvents): string[] =>
  members.filter((name) => !events.some((event) => event.kind === 'node-fails' && event.node.name === name));

/** When the side with the quorum device's vote loses its last node, the next side that reaches the device gets it. */
function reassignDeviceVote(sides: readonly SideEvents[]): readonly SideEvents[] {
  const sideWithVote = (vote: QuorumState['deviceVote']): SideEvents | undefined =>
    sides.find((side) => side.from.facts.quorum.deviceVote === vote && survivorsOf(side).length > 0);
  const successor = sideWithVote('granted') ? undefined : sideWithVote('taken');
  const grant: ClusterEvent = { kind: 'quorum', change: { deviceVote: 'granted' } };
  return sides.map((side) => (side === successor ? { ...side, events: [...side.events, grant] } : side));
}

/** @param before the whole cluster */
export function predictSides(before: Prediction, partitions: readonly SideEvents[]): Situation[] {
  const sides = reassignDeviceVote(partitions).map((side): Side => {
    const alone = side.alone ?? predict(side.from, side.events);
    const isRace = partitions.length > 1 && alone.transitions.some(({ fencings }) => fencings.length > 0);
    return {
      ...side,
      alone,
      early: isRace ? predict(side.from, side.events, { isFencingPending: true, like: alone }) : alone,
    };
  });
  const [only, second] = sides;
  if (only && !second) return [undivided(only.alone)];
  const nodesOutside = (side: Side): string[] => sides.flatMap((other) => (other === side ? [] : other.members));
  const contenders = sides.map((side) => ({
    side,
    fencings: side.alone.transitions
      .flatMap(({ fencings }) => fencings)
      .filter(({ target }) => nodesOutside(side).includes(target)),
  }));
  return firstToFence(contenders).flatMap(({ first, condition, assumption }) => {
    const dead = new Set(first.flatMap(({ fencings }) => fencings.map(({ target }) => target)));
    for (const { side, fencings } of contenders)
      if (side.members.some((name) => !dead.has(name))) for (const { target } of fencings) dead.add(target);
    const hasStops = sides.some((side) => remoteStops(side).length > 0);
    return (hasStops ? [true, false] : [false]).map((areStopped) => {
      const stopsFor = (side: Side) => (areStopped ? sides.filter((other) => other !== side).flatMap(remoteStops) : []);
      const results = sides.map((side) => afterFencing(side, dead, stopsFor(side)));
      const conditions = [
        condition ?? [],
        areStopped ? 'a side first stops the resources on its remote nodes' : [],
      ].flat();
      return { ...combine(before, sides, results, dead, assumption), conditions };
    });
  });
}

const remoteStops = ({ early }: Side): ClusterEvent[] =>
  early.transitions
    .flatMap(({ operations }) => operations)
    .filter(({ task, node, fault }) => task === 'stop' && !fault && machineOf(node).kind === 'remote')
    .map(({ primitive, node }) => ({ kind: 'stopped', primitive, node }));

function afterFencing(
  { from, members, events, alone }: Side,
  dead: ReadonlySet<string>,
  stops: readonly ClusterEvent[],
): Prediction {
  const extraEvents = [
    ...stops,
    ...nodeEvents(
      from,
      'node-fails',
      members.filter((name) => dead.has(name)),
    ),
  ];
  return extraEvents.length > 0 ? predict(from, [...events, ...extraEvents]) : alone;
}

function combine(
  before: Prediction,
  partitions: readonly Side[],
  results: readonly Prediction[],
  dead: ReadonlySet<string>,
  assumption: string | undefined,
): Omit<Situation, 'conditions'> {
  const rank = ({ members, facts }: Prediction): number =>
    members.length + (facts.quorum.isQuorate ? before.members.length : 0);
  const [main, ...rest] = results.toSorted((a, b) => rank(b) - rank(a)) as [Prediction, ...Prediction[]];
  const sides = [main, ...rest.filter(({ members }) => members.length > 0)] as const;
  const placement = unionOf(sides.map((side) => side.placement));
  // A start in one partition does not wait for a stop in another, so the instances can overlap.
  const overlaps = partitions.map((side) =>
    unionOf([side.early.placement, ...partitions.filter((other) => other !== side).map(survivingPlacement)]),
  );
  const twice = [...results.flatMap((side) => side.twice), ...[...overlaps, placement].flatMap(doubleRunsIn)];
  const lastFailures = partitions
    .filter(({ members }) => members.every((name) => dead.has(name)))
    .flatMap(({ early }) => early.transitions.filter(({ operations }) => operations.some(({ fault }) => fault)));
  const whole: Prediction = {
    ...main,
    before: before.placement,
    placement,
    doubtful: () => unionOf(sides.map((side) => side.doubtful())),
    transitions: [...sides.flatMap((side) => side.transitions), ...lastFailures],
    fenced: [...new Set([...dead, ...results.flatMap((side) => side.fenced)])],
    fencingProblems: new Map(results.flatMap((side) => [...side.fencingProblems])),
    twice: [...new Map(twice.map((each) => [each.resource, each])).values()],
    members: sides.flatMap((side) => side.members),
    stalled: sides.find((side) => side.stalled !== undefined)?.stalled,
    assumptions: [...new Set([...results.flatMap((side) => side.assumptions), ...(assumption ? [assumption] : [])])],
  };
  return { sides, whole };
}

/** The instances that ran in a partition before its events, except on nodes that the events power off. */
function survivingPlacement(side: Side): Prediction['placement'] {
  const alive = survivorsOf(side);
  return new Map(
    [...side.from.placement].map(([service, instances]) => [
      service,
      instances.filter(({ place }) => alive.includes(machineOf(place).name)),
    ]),
  );
}

/** Merges the partitions, keeping the first partition's configuration. */
export function heal({ sides: [main, ...others], whole }: Situation): Prediction {
  const merges = others.flatMap(({ cib, members, cluster }) =>
    cluster.nodes.flatMap((node): ClusterEvent[] => {
      const state = cib
        .child('status')
        ?.elements('node_state')
        .find((each) => each.get('uname') === node.name);
      const [host] = node.remote?.activeNodes ?? [node];
      return state && host && members.includes(host.name) ? [{ kind: 'node-merges', node, state }] : [];
    }),
  );
  const facts = {
    ...main.facts,
    faults: [...new Set([main, ...others].flatMap((side) => side.facts.faults))],
    crashed: new Set([main, ...others].flatMap((side) => [...side.facts.crashed])),
  };
  return predict({ ...whole, facts }, [
    ...merges,
    ...nodeEvents(main, 'remote-reachable', facts.isolated),
    { kind: 'quorum', change: { deviceVote: 'granted' } },
  ]);
}
