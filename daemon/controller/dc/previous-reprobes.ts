import { SYNCED_MARKS } from '../../../lib/os/previous-release.js';
import type { ClusterNodes } from '../nodes/nodes.js';
import { reprobeIn } from '../operations/reprobes.js';
import type { Synced } from '../protocol/messages.js';
import type { GraphAction } from '../transition/graph.js';

/**
 * The previous release would record a reprobe over the entry that shows a resource's role and parameters. Its nodes get
 * a refresh instead: the deletion of the history aborts the transition, and the next one probes.
 */
export class PreviousReprobes {
  private readonly ids = new Set<number | undefined>();

  synced(node: number, { reprobes }: Synced): void {
    if (reprobes === SYNCED_MARKS.reprobes) this.ids.delete(node);
    else this.ids.add(node);
  }

  /** @returns the action to send; undefined if the history must stay, so that the node keeps its recorded state */
  adapt(action: GraphAction, nodes: ClusterNodes): GraphAction | undefined {
    const reprobe = reprobeIn(action);
    if (reprobe?.recorded === undefined || !this.ids.has(nodes.byName(action.router ?? reprobe.node)?.id))
      return action;
    const { isRedefined, hasGuest, isBlocked, ignored } = reprobe;
    return isRedefined || hasGuest || isBlocked || ignored !== undefined ? undefined : { ...action, task: 'delete' };
  }
}
