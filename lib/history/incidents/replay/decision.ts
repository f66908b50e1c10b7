/** The result of replaying the scheduler on a saved input. */
import { recordedId, withoutInstance } from '../../../../cib/cluster/find.js';
import type { Action } from '../../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import type { ResourceChange } from '../../../../cib/cluster/model/graph.js';
import { primitivesIn, primitivesOf } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { schedule } from '../../../scheduler/schedule.js';
import { hasExtraCopies } from '../../../services/explain/stop.js';
import type { Input } from '../../../simulation/causes/difference.js';
import type { Inventory } from '../evidence.js';
import { dependantsOf, lineage, ordersIn, primariesOf } from './dependencies.js';
import { inventoryOf } from './inventory.js';
import { exclusionOf, placementOf } from './placement.js';

/** An action that the scheduler can plan. Fencing has the action `fence`, and no resource. */
export interface Planned {
  readonly action: string;
  readonly resource?: string;
  readonly node: string;
}

/** Equivalent actions. A migration counts as a stop and a start: the decision to move is the same either way. */
const SAME_AS: Readonly<Record<string, string>> = { migrate_to: 'stop', migrate_from: 'start', stonith: 'fence' };

export const keyOf = ({ action, resource = '', node }: Planned): string =>
  `${SAME_AS[action] ?? action} ${resource} ${node}`;

/** Logs name the instances of a clone with or without their numbers, depending on `globally-unique`. */
function keysOf({ task, resource, node, optional, intervalMs, meta }: Action): string[] {
  if (optional || !node || intervalMs > 0 || meta.get('stonith_action') === 'on') return [];
  const names = resource ? [resource.id, withoutInstance(resource.id), resource.historyId ?? resource.id] : [''];
  return names.map((name) => keyOf({ action: task, resource: name, node: node.name }));
}

/** The key of the decision that an action is required, whether or not it can run yet. */
export const requiredKeyOf = (key: string): string => `required ${key}`;

/** Returns `keyOf` for each runnable action, and `requiredKeyOf` for each required action, runnable or not. */
export const plannedIn = ({ actions }: Cluster): Set<string> =>
  new Set(
    actions.flatMap((action) =>
      keysOf(action).flatMap((key) => [requiredKeyOf(key), ...(action.runnable ? [key] : [])]),
    ),
  );

interface Change {
  readonly primitive: Resource;
  readonly change: ResourceChange;
}

export class Decision {
  readonly cluster: Cluster;
  readonly planned: ReadonlySet<string>;
  readonly inventory: Inventory;
  private readonly changes = new Map<Resource, Change>();
  private readonly ordersOf: ReturnType<typeof ordersIn>;

  constructor({ cib, ...run }: Input) {
    this.cluster = schedule(cib, { ...run, explain: true });
    this.planned = plannedIn(this.cluster);
    this.inventory = inventoryOf(this.cluster);
    this.ordersOf = ordersIn(this.cluster);
    for (const change of this.cluster.changes) {
      const primitive = change.kind === 'resource' && this.cluster.resourcesById.get(change.resource);
      if (primitive) this.changes.set(primitive, { primitive, change });
    }
  }

  /** Why a node was chosen for a resource; undefined if the resource is not sent there. */
  placement(resource: string, node: string): string[] | undefined {
    const found = [...this.changes.values()].find(({ primitive, change }) => {
      return recordedId(primitive) === resource && change.change !== 'Stop' && primitive.assigned?.name === node;
    });
    return found && placementOf(found.primitive, node);
  }

  /** Maps each resource to the resources that it is ordered directly after. */
  predecessors(): Map<string, string[]> {
    return new Map(
      primitivesOf(this.cluster).map((primitive) => {
        const others = this.ordersOf(primitive).flatMap(({ other }) => primitivesIn([other]).map(recordedId));
        return [recordedId(primitive), [...new Set(others)]];
      }),
    );
  }

  /**
   * The dependency chain to an action. It starts at the nearest changed resource in `ids`, or else at the
   * nearest one that is excluded from its node, or whose node has become unavailable.
   * @param mayBeExcluded the cause is one that can exclude a resource from a node
   * @param nodes those that the cause concerns
   */
  links(
    { resource, node }: Planned,
    ids: readonly string[],
    mayBeExcluded: boolean,
    nodes: readonly string[],
  ): string[] {
    const own = [...this.changes.values()].find(({ primitive, change }) => {
      return recordedId(primitive) === resource && (change.origin === node || change.destination === node);
    });
    const paths: [Change, string[]][] = [];
    for (const [next, links] of this.chainsTo(own)) {
      if (lineage(next.primitive).some(({ id }) => ids.includes(id) || ids.includes(withoutInstance(id)))) return links;
      paths.push([next, links]);
    }
    for (const [{ primitive, change }, links] of mayBeExcluded ? paths : []) {
      const exclusion = change.origin !== undefined && exclusionOf(primitive, change.origin);
      if (exclusion) return [exclusion, ...links];
    }
    const unavailable = this.cluster.nodes.filter(
      ({ name, online, unclean, standby, shutdown }) =>
        nodes.includes(name) && (!online || unclean || standby || shutdown),
    );
    for (const [{ primitive, change }, links] of paths) {
      if (!unavailable.some(({ name }) => name === change.origin)) continue;
      const state = change.role === Role.promoted ? 'promoted' : 'running';
      return links.length > 0 ? [`${recordedId(primitive)} was ${state} on ${change.origin}`, ...links] : [];
    }
    return [];
  }

  /** The dependency chain to an action from the nearest multiply active resource; empty if there is none. */
  linksFromCopies({ resource, node }: Planned): string[] {
    const own = [...this.changes.values()].find(
      ({ primitive }) => recordedId(primitive) === resource && primitive.activeNodes.some(({ name }) => name === node),
    );
    for (const [{ primitive }, links] of this.chainsTo(own)) {
      if (!hasExtraCopies(primitive)) continue;
      const nodes = primitive.activeNodes.map(({ name }) => name).sort();
      return [`${recordedId(primitive)} was active on ${nodes.length} nodes: ${nodes.join(', ')}`, ...links];
    }
    return [];
  }

  /** A change and all that can have led to it, nearest first, each with its dependency chain. */
  private *chainsTo(change: Change | undefined): Generator<[Change, string[]]> {
    const paths = new Map<Change, string[]>(change ? [[change, []]] : []);
    for (const [next, links] of paths) {
      yield [next, links];
      for (const [other, text] of this.possibleCauses(next)) if (!paths.has(other)) paths.set(other, [text, ...links]);
    }
  }

  /** The changes that can have forced this one: promoted instances first, then those on the same node. */
  private possibleCauses({ primitive, change }: Change): [Change, string][] {
    const orders = this.ordersOf(primitive).filter(({ isMandatory }) => isMandatory);
    const colocations = change.change === 'Restart' ? [] : [...primariesOf(primitive), ...dependantsOf(primitive)];
    const rank = ({ change: { role, origin } }: Change): number =>
      2 * Number(role === Role.promoted) + Number(origin === change.origin);
    return [...orders, ...colocations].flatMap(({ other, text }) => {
      const changes = primitivesIn([other]).flatMap((each) => this.changes.get(each) ?? []);
      return changes.sort((a, b) => rank(b) - rank(a)).map((each): [Change, string] => [each, text]);
    });
  }
}
