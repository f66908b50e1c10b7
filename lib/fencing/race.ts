/**
 * After a split, two nodes that both keep quorum fence each other. The fencer delays them differently, so that one
 * survives. See docs/design/fencing.md.
 */
import { toSeconds } from '../../cib/cluster/interval.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { servesAlone } from '../../cib/cluster/serving.js';
import { dcVersionOf, hasMetronomeDc } from '../../cib/document/release.js';
import { tryInterval } from '../../cib/time/interval.js';
import { configuredPrimitives, type ResourceView } from '../../cib/view/view.js';
import type { QuorumVotes } from '../corosync/votes.js';
import { type Device, makeDevice, mayTarget, UNKNOWN_AGENT } from './device.js';

/** What the configuration says about a race. It is the same on both nodes. */
export interface RaceSettings {
  /** Seconds between the possible delays. */
  readonly step: number;
  /** `priority-fencing-delay` chooses the survivor, and the fencer only breaks a tie. */
  readonly hasPriorities: boolean;
  /** With `no-quorum-policy=ignore`, both nodes fence whatever their votes. */
  readonly ignoresQuorum: boolean;
  /** The enabled devices that have a delay of their own. */
  readonly delayed: readonly Device[];
}

/** What one node knows when it fences the other. */
export interface RaceView {
  /** Both nodes' names, by ascending node id. */
  readonly pair: readonly string[];
  readonly hasTwoNode: boolean;
  readonly target: string;
  readonly targetServesAlone: boolean;
}

const DELAY_PARAMETERS = ['pcmk_delay_base', 'pcmk_delay_max', 'delay'];

/** Conditional values count too, because a rule may give the nodes different ones. A value can be a map by node. */
const hasDelay = ({ parameters }: ResourceView): boolean =>
  DELAY_PARAMETERS.flatMap((name) => parameters.definitions(name))
    .flatMap(({ value }) => value.split(/[;\s]+/))
    .some((entry) => /[1-9]/.test(entry.slice(entry.indexOf(':') + 1)));

export function raceSettings({ cib, options }: Cluster): RaceSettings {
  const wanted = toSeconds(tryInterval(options.text.get('fencing-race-delay') ?? '') ?? 0);
  const priority = toSeconds(options.priorityFencingDelayMs);
  const delayed = configuredPrimitives(cib)
    .filter(
      (each) => each.isFenceDevice && hasDelay(each) && each.meta.usual('target-role')?.toLowerCase() !== 'stopped',
    )
    .map(({ id, agent, parameters }) =>
      makeDevice({ id, agent: agent?.type ?? '', parameters: Object.fromEntries(parameters.values()) }, UNKNOWN_AGENT),
    );
  return {
    // Two steps must stay below the priority delay, or they could cancel it.
    step: priority > 0 ? Math.min(wanted, Math.floor(priority / 3)) : wanted,
    hasPriorities: priority > 0,
    ignoresQuorum: options.text.get('no-quorum-policy')?.toLowerCase() === 'ignore',
    delayed,
  };
}

/**
 * The seconds that a node waits before it fences its lost peer. The second node always waits one step, and the first
 * none or two, so no difference between their views makes the delays equal.
 */
export function raceDelay({ step, hasPriorities, ignoresQuorum, delayed }: RaceSettings, view: RaceView): number {
  const { pair, target } = view;
  const position = pair.findIndex((name) => name.toLowerCase() === target.toLowerCase());
  if (pair.length !== 2 || position < 0 || !(view.hasTwoNode || ignoresQuorum)) return 0;
  if (delayed.some((device) => pair.some((node) => mayTarget(device, node)))) return 0;
  if (position === 0) return step;
  return view.targetServesAlone && !hasPriorities ? 2 * step : 0;
}

/** The delay that the fencer would add if it lost a node. Pacemaker's fencer adds none. */
export function predictedRaceDelay(cluster: Cluster, votes: QuorumVotes | undefined, target: Node): number {
  const members = cluster.nodes.filter(({ kind }) => kind === 'cluster');
  const isPacemaker = dcVersionOf(cluster.cib) !== undefined && !hasMetronomeDc(cluster.cib);
  if (members.length !== 2 || isPacemaker) return 0;
  return raceDelay(raceSettings(cluster), {
    pair: members.toSorted((a, b) => Number(a.id) - Number(b.id)).map(({ name }) => name),
    hasTwoNode: votes?.twoNode === true && votes.tieBreaker === undefined,
    target: target.name,
    targetServesAlone: servesAlone(target),
  });
}
