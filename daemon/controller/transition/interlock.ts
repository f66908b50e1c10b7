import { withoutInstance } from '../../../cib/cluster/find.js';
import { Exit } from '../../../cib/cluster/history/operation.js';
import { changesRole } from '../../../cib/cluster/model/action.js';
import { invariant } from '../../../lib/os/invariant.js';
import type { GraphAction, GraphResource, Holding } from './graph.js';

const ACTIVATING = new Set(['start', 'migrate_from', 'promote']);

const isNamed = ({ id, longId }: GraphResource, { resource }: Holding): boolean =>
  resource === id || resource === longId;

/**
 * Counts the active instances of each resource during one transition, and refuses actions that would exceed the limit.
 * It is rebuilt from the CIB for each transition, so an instance whose history was erased no longer counts.
 */
export class Interlock {
  private readonly families = new Map<string, readonly Holding[]>();

  constructor(holdings: readonly Holding[]) {
    for (const holding of holdings) this.update(holding.resource, (others) => [...others, holding]);
  }

  private update(resource: string, change: (holdings: readonly Holding[]) => readonly Holding[]): void {
    const family = withoutInstance(resource);
    this.families.set(family, change(this.families.get(family) ?? []));
  }

  /** @param isPromoted undefined if the resource is stopped */
  private set({ node, resource }: GraphAction, isPromoted: boolean | undefined): void {
    invariant(node && resource, 'a resource action has a node and a resource');
    this.update(resource.id, (holdings) => [
      ...holdings.filter((holding) => holding.node !== node.id || !isNamed(resource, holding)),
      ...(isPromoted === undefined ? [] : [{ node: node.id, resource: resource.id, isPromoted }]),
    ]);
  }

  /**
   * Check an action before it is sent. If it is allowed, its node holds the role from then on, whatever the result.
   * @param source id of the migration source, which does not count towards the limit
   * @returns the ids of the nodes with conflicting instances; empty if the action may run
   */
  admit(action: GraphAction, source?: string): string[] {
    const { kind, task, node, resource, limit = Number.POSITIVE_INFINITY } = action;
    if (kind !== 'resource' || !resource || !ACTIVATING.has(task)) return [];
    const isPromotion = task === 'promote';
    // Only an anonymous clone's actions have a long id. A unique clone's instances share nothing but `promoted-max`.
    const competes = (holding: Holding): boolean =>
      isPromotion ? holding.isPromoted : resource.longId !== undefined || holding.resource === resource.id;
    const conflicts = (this.families.get(withoutInstance(resource.id)) ?? []).filter(
      (holding) =>
        competes(holding) && holding.node !== source && !(holding.node === node?.id && isNamed(resource, holding)),
    );
    if (conflicts.length >= limit) return [...new Set(conflicts.map((holding) => holding.node))];
    this.set(action, isPromotion);
    return [];
  }

  /** Enters an action of an earlier transition. Until it has ended, its resource may have the role before or after it. */
  carry(action: GraphAction): void {
    const { kind, task } = action;
    if (kind === 'resource' && changesRole(task)) this.set(action, task === 'promote' || task === 'demote');
  }

  /** @param hasSucceeded also true for a failure with `on-fail=ignore` */
  ended(action: GraphAction, hasSucceeded: boolean, exit: number): void {
    const { task } = action;
    if (task === 'stop' && hasSucceeded) this.set(action, undefined);
    else if (task === 'demote' && hasSucceeded) this.set(action, false);
    else if (task === 'monitor' && (exit === Exit.ok || exit === Exit.runningPromoted))
      this.set(action, exit === Exit.runningPromoted);
  }

  /** The node with this id was fenced. */
  release(node: string): void {
    for (const family of this.families.keys())
      this.update(family, (holdings) => holdings.filter((holding) => holding.node !== node));
  }
}
