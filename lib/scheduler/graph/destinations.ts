/** Decides which destinations the DC records for a transition. See docs/design/destinations.md. */

import { epoch, recheckBy } from '../../../cib/cluster/context.js';
import { type Action, changesRole } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { cloneOf, isPrimitive, primitivesIn, printableId, topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { actionTimeoutMs } from '../../../cib/cluster/operations/timeout.js';
import { isDisabled } from '../../../cib/cluster/target-role.js';
import { DESTINATIONS, type Destination, destinationKey } from '../../../cib/document/destinations.js';
import {
  type Corrections,
  destinationOf,
  type Kept,
  keptIn,
  needsCapacity,
  primaryKindOf,
} from '../assignment/kept.js';
import { promotionScores } from '../kinds/clone/promotion-score.js';
import { pauseIn } from './pause.js';

/** For the calculations, and for a command that must end its hold. */
const GRACE_SECONDS = 60;

interface Decision {
  /** Undefined if the status has none, and needs none. */
  readonly destinations: Destination[] | undefined;
  /** Set if other records would have changed the transition. The graph is then void. */
  readonly corrected?: Corrections;
}

/** @param corrections those with which the graph was calculated */
export function decideDestinations(cluster: Cluster, graph: Graph, corrections: Corrections): Decision {
  if (!cluster.safeguards && !cluster.run.recordsDestinations) return { destinations: undefined };
  const course = new Course(cluster, graph);
  const kept = keptIn(cluster);
  const paused = course.paused(kept);
  const all = new Map<string, Destination>();
  for (const { record } of [...course.arrivals(), ...paused])
    if (!all.has(keyOf(record))) all.set(keyOf(record), record);
  const destinations = [...all.values()];
  for (const { until, waits } of destinations) if (waits) recheckBy(cluster, until);
  const ended = kept.flatMap(({ record, isUnderway, reserves }) =>
    (isUnderway || reserves) && !all.has(keyOf(record)) ? keyOf(record) : [],
  );
  const tried = new Set([...corrections.ended, ...corrections.added.map(keyOf)]);
  const added = paused.flatMap(({ resource, record }) =>
    needsCapacity(resource) && !destinationOf(resource) && !tried.has(keyOf(record)) ? record : [],
  );
  if (ended.length + added.length > 0)
    return {
      destinations,
      corrected: { ended: [...corrections.ended, ...ended], added: [...corrections.added, ...added] },
    };
  const isNeeded = destinations.length > 0 || cluster.cib.child('status')?.child(DESTINATIONS) !== undefined;
  return { destinations: isNeeded ? destinations : undefined };
}

type Entry = Pick<Kept, 'resource' | 'record'>;

const keyOf = ({ resource, node }: Destination): string => destinationKey(resource, node);

const wasPrimaryOn = (resource: Resource, node: Node): boolean =>
  (resource.role === Role.promoted && resource.activeNodes.includes(node)) ||
  (destinationOf(resource) === node && primaryKindOf(resource) === 'former');

const isFencing = ({ task, pseudo, meta }: Action): boolean =>
  task === 'stonith' && !pseudo && meta.get('stonith_action') !== 'on';

/** What a transition does to each primitive, including the actions that wait for an operation in flight. */
class Course {
  private readonly tasks = new Map<Resource, Set<string>>();
  private readonly waiting = new Set<Resource>();
  private readonly fences: boolean;
  private readonly lifetimeSeconds: number;

  constructor(
    private readonly cluster: Cluster,
    { synapses, waiting }: Graph,
  ) {
    const actions = [...synapses.map(({ action }) => action), ...(waiting?.keys() ?? [])];
    let timeouts = 0;
    for (const action of actions) {
      const { resource, task } = action;
      if (!isPrimitive(resource)) continue;
      timeouts += actionTimeoutMs(action);
      if (!changesRole(task)) continue;
      this.tasks.set(resource, (this.tasks.get(resource) ?? new Set<string>()).add(task));
      if (waiting?.has(action)) this.waiting.add(resource);
    }
    this.fences = actions.some(isFencing);
    this.lifetimeSeconds = Math.ceil(timeouts / 1000) + GRACE_SECONDS;
  }

  private get until(): number {
    return epoch(this.cluster) + this.lifetimeSeconds;
  }

  private has(resource: Resource, task: string): boolean {
    return this.tasks.get(resource)?.has(task) === true;
  }

  /** Where a primitive runs after the transition. */
  private placeOf(resource: Resource): Node | undefined {
    if (this.has(resource, 'start')) return resource.assigned;
    return this.has(resource, 'stop') ? undefined : resource.activeNodes[0];
  }

  private endsPromoted(resource: Resource): boolean {
    return this.has(resource, 'promote') || (resource.role === Role.promoted && !this.tasks.has(resource));
  }

  /** Whether a promotable clone ends with fewer primaries than it may have. */
  private lacksPrimary(resource: Resource): boolean {
    const clone = cloneOf(resource);
    if (!clone?.promotable) return false;
    const primaries = clone.children.filter((each) => primitivesIn([each]).some((part) => this.endsPromoted(part)));
    return primaries.length < clone.promotedMax;
  }

  /** The starts, migrations and promotions. */
  arrivals(): Entry[] {
    return [...this.tasks].flatMap(([resource, tasks]): Entry | [] => {
      const { assigned: node, activeNodes, failed } = resource;
      if (!node || !(tasks.has('start') || tasks.has('promote'))) return [];
      if (this.fences && activeNodes.length === 0 && !destinationOf(resource)) return [];
      const isPrimary = tasks.has('promote') ? !failed : this.awaitsPromotion(resource, node);
      const primary = isPrimary ? (wasPrimaryOn(resource, node) ? 'former' : 'new') : undefined;
      const waits = this.waiting.has(resource) || this.awaitsScore(resource, node);
      return {
        resource,
        record: { resource: printableId(resource), node: node.name, primary, until: this.until, waits },
      };
    });
  }

  private awaitsPromotion(resource: Resource, node: Node): boolean {
    return destinationOf(resource) === node && primaryKindOf(resource) !== undefined && this.lacksPrimary(resource);
  }

  /** An agent sets the promotion score only during the start, or after it. */
  private awaitsScore(resource: Resource, node: Node): boolean {
    if (destinationOf(resource) !== node || this.placeOf(resource) !== node) return false;
    return this.lacksPrimary(resource) && !isDisabled(resource) && !promotionScores(resource)(node).known;
  }

  /** The places of the resources that cannot run until a hold ends, or an agent sets a promotion score. */
  paused(kept: readonly Kept[]): Entry[] {
    const interrupted = [...this.tasks.keys()].filter((each) => !each.failed && !each.removed && !destinationOf(each));
    if (kept.length === 0 && interrupted.every((each) => this.has(each, 'start'))) return [];
    const unscored = kept.flatMap(({ resource, node }) => (this.awaitsScore(resource, node) ? [resource] : []));
    const pause = pauseIn(this.cluster, unscored);
    if (!pause) return [];
    const earlier = kept.filter(
      ({ resource, record }) => pause.mayRun(resource) && (record.waits || pause.stops(resource)),
    );
    return [
      // A wait is not renewed, and it shrinks with the work that remains.
      ...earlier.flatMap(({ resource, node, record }) =>
        this.pausedAt(resource, node, this.tasks.has(resource) ? this.until : Math.min(this.until, record.until)),
      ),
      ...interrupted
        .filter((resource) => pause.mayRun(resource) && pause.stops(resource))
        .flatMap((resource) => this.pausedAt(resource, resource.activeNodes[0], this.until)),
    ];
  }

  private pausedAt(resource: Resource, node: Node | undefined, until: number): Entry | [] {
    if (!node) return [];
    const place = this.placeOf(resource);
    const claim = wasPrimaryOn(resource, node) ? 'former' : primaryKindOf(resource);
    // An instance that cannot start must not keep a running one from its promotion.
    if (claim && !place && this.hasRunningInstance(resource)) return [];
    const primary = !resource.failed && this.lacksPrimary(resource) ? claim : undefined;
    const waits = !place || (place === node && (primary !== undefined || this.awaitsScore(resource, node)));
    return waits
      ? { resource, record: { resource: printableId(resource), node: node.name, primary, until, waits } }
      : [];
  }

  private hasRunningInstance(resource: Resource): boolean {
    const others = primitivesIn([topResource(resource)]).filter(({ xml }) => xml.id === resource.xml.id);
    return others.some((each) => this.placeOf(each) !== undefined);
  }
}
