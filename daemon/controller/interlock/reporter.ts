import type { ActionResult } from '../../clients/executor/executor.js';
import { highest, roleAfter } from './evidence.js';
import type { Holder, Holdings, Role } from './holdings.js';

/** A resource as this controller has seen it on one of its nodes. */
interface Observed {
  /** By the results so far. */
  role: Role;
  /** The roles that unfinished actions enter, by transition key. An earlier probe's result must not release them. */
  readonly entering: Map<string, Role>;
  /** As the group was last told. */
  reported: Role;
}

/**
 * The roles of resources on this controller's node and on the remote nodes connected to it. For these it is the
 * authority. What it has not observed itself, it inherits from the holdings: after a respawn, or with a connection.
 */
export class Reporter {
  private readonly nodes = new Map<string, Map<string, Observed>>();

  /** @param report takes every change of a role */
  constructor(
    private readonly holdings: Holdings,
    private readonly report: (holder: Holder, role: Role) => void,
  ) {}

  private observed(holder: Holder): Observed {
    const resources = this.nodes.get(holder.node) ?? new Map<string, Observed>();
    this.nodes.set(holder.node, resources);
    let observed = resources.get(holder.resource);
    if (!observed) {
      const role = this.holdings.roleOf(holder);
      observed = { role, entering: new Map(), reported: role };
      resources.set(holder.resource, observed);
    }
    return observed;
  }

  private update(holder: Holder, observed: Observed, isForced = false): void {
    const role = highest(observed.role, ...observed.entering.values());
    if (role === observed.reported && !isForced) return;
    observed.reported = role;
    this.report(holder, role);
  }

  /** @param isClaimed a claim tells the group, so no report is needed */
  begin(holder: Holder, key: string, role: Role, isClaimed: boolean): void {
    const observed = this.observed(holder);
    observed.entering.set(key, role);
    if (isClaimed) observed.reported = role;
    this.update(holder, observed);
  }

  /** The action was not executed. */
  withdraw(holder: Holder, key: string): void {
    const observed = this.observed(holder);
    observed.entering.delete(key);
    this.update(holder, observed);
  }

  end(holder: Holder, result: ActionResult): void {
    const observed = this.observed(holder);
    observed.role = roleAfter(result, observed.role);
    this.withdraw(holder, result.request.userData);
  }

  /** Another node's `migrate_to` may have started the resource here. */
  receive(holder: Holder): void {
    const observed = this.observed(holder);
    observed.role = highest(observed.role, 'started');
    this.update(holder, observed);
  }

  /** A remote node was connected, disconnected or fenced, so what was observed there no longer holds. */
  forget(node: string): void {
    this.nodes.delete(node);
  }

  /** Report all of a node's holdings, and correct the group's. */
  repeat(node: string): void {
    const held = new Set(this.holdings.resourcesOn(node));
    for (const resource of new Set([...held, ...(this.nodes.get(node)?.keys() ?? [])])) {
      const observed = this.observed({ node, resource });
      this.update({ node, resource }, observed, held.has(resource) || observed.reported !== 'stopped');
    }
  }
}
