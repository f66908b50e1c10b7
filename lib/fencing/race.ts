/**
 * After a split, two nodes that both keep quorum fence each other. The fencer delays them differently, so that one
 * survives. See docs/design/fencing.md.
 */
import { type FenceSite, fenceSiteOf, targetedDevice } from '../../cib/cluster/fence-targets.js';
import { toSeconds } from '../../cib/cluster/interval.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { servesAlone } from '../../cib/cluster/serving.js';
import { dcVersionOf, hasMetronomeDc } from '../../cib/document/release.js';
import { tryInterval } from '../../cib/time/interval.js';
import { configuredPrimitives, type ResourceView } from '../../cib/view/view.js';
import type { QuorumVotes } from '../corosync/votes.js';
import { clampDelays, delaysOf, includesName, makeDevice, mayHitAnother, mayTarget, UNKNOWN_AGENT } from './device.js';
import { isolates } from './effects.js';

interface DeviceDelays {
  /** By the nodes that it may fence, in lower case: its delays as text, which is empty if it has none. */
  readonly byTarget: ReadonlyMap<string, string>;
  /** A rule may give the nodes different delays. */
  readonly isConditional: boolean;
}

/** What the configuration says about a race. It is the same on both nodes. */
export interface RaceSettings {
  /** Seconds between the possible delays. */
  readonly step: number;
  /** `priority-fencing-delay` chooses the survivor, and the fencer only breaks a tie. */
  readonly hasPriorities: boolean;
  /** With `no-quorum-policy=ignore`, both nodes fence whatever their votes. */
  readonly ignoresQuorum: boolean;
  /** The enabled devices; empty if none has a delay of its own. */
  readonly devices: readonly DeviceDelays[];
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

function delaysIn(view: ResourceView, site: FenceSite): DeviceDelays[] {
  const device = makeDevice(targetedDevice(view), UNKNOWN_AGENT);
  if (!hasDelay(view) && !isolates(device)) return [];
  const textFor = (node: string): string => {
    const { base, max } = clampDelays(delaysOf(device, 'off', node));
    const own = Number.parseFloat(device.parameters['delay'] ?? '') || 0;
    return max + own > 0 ? `${base + own}-${max + own}` : '';
  };
  const targets = site.nodes.filter(
    (node) =>
      mayTarget(device, node) &&
      !mayHitAnother(device, node, site) &&
      (site.levelDevices(node)?.includes(device.id) ?? true),
  );
  const isConditional =
    hasDelay(view) && DELAY_PARAMETERS.some((name) => view.parameters.get(name).kind === 'conditional');
  return [{ byTarget: new Map(targets.map((node) => [node.toLowerCase(), textFor(node)])), isConditional }];
}

/**
 * Whether the devices' delays may favour one node. A device that may fence both can in fact serve only one, so its delay
 * is known to be equal only if all devices have it.
 */
function delaysDecide(all: readonly DeviceDelays[], pair: readonly string[]): boolean {
  const textsOf = ({ byTarget }: DeviceDelays, nodes = pair): string[] =>
    nodes.flatMap((node) => byTarget.get(node.toLowerCase()) ?? []);
  const devices = all.filter((device) => textsOf(device).length > 0);
  if (devices.some(({ isConditional }) => isConditional)) return true;
  if (new Set(devices.flatMap((device) => textsOf(device))).size <= 1) return false;
  const delayed = devices.filter((device) => textsOf(device).some(Boolean));
  const [first, second] = pair.map((node) =>
    delayed
      .flatMap((device) => textsOf(device, [node]))
      .sort()
      .join(),
  );
  return first !== second || delayed.some((device) => textsOf(device).length > 1);
}

export function raceSettings({ cib, options }: Cluster): RaceSettings {
  const wanted = toSeconds(tryInterval(options.text.get('fencing-race-delay') ?? '') ?? 0);
  const priority = toSeconds(options.priorityFencingDelayMs);
  const enabled = configuredPrimitives(cib).filter(
    ({ isFenceDevice, meta }) => isFenceDevice && meta.usual('target-role')?.toLowerCase() !== 'stopped',
  );
  const site = fenceSiteOf(cib);
  return {
    // Two steps must stay below the priority delay, or they could cancel it.
    step: priority > 0 ? Math.min(wanted, Math.floor(priority / 3)) : wanted,
    hasPriorities: priority > 0,
    ignoresQuorum: options.text.get('no-quorum-policy')?.toLowerCase() === 'ignore',
    devices: enabled.some(hasDelay) ? enabled.flatMap((view) => delaysIn(view, site)) : [],
  };
}

/** Whether the target is one of two nodes that both fence after a split. */
export const mayRace = ({ ignoresQuorum }: RaceSettings, { pair, hasTwoNode, target }: RaceView): boolean =>
  pair.length === 2 && includesName(pair, target) && (hasTwoNode || ignoresQuorum);

/**
 * The seconds that a node waits before it fences its lost peer. The second node always waits one step, and the first
 * none or two, so no difference between their views makes the delays equal.
 */
export function raceDelay(settings: RaceSettings, view: RaceView): number {
  const { step, hasPriorities, devices } = settings;
  const { pair, target } = view;
  if (!mayRace(settings, view) || delaysDecide(devices, pair)) return 0;
  if (includesName(pair.slice(0, 1), target)) return step;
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
