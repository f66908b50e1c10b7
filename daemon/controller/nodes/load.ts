import { maybe, number, object, oneOf, type ValueOf } from '../../../lib/shape/shape.js';
import type { LoadLimits } from '../transition/execution.js';

/** The throttling level that follows from a node's load. */
const THROTTLE_LEVEL = oneOf(['high', 'medium', 'low', 'none']);
type ThrottleLevel = ValueOf<typeof THROTTLE_LEVEL>;

export const NODE_LOAD = object({
  strain: THROTTLE_LEVEL,
  /** The number of concurrent actions on an idle node. */
  capacity: number(),
  /** `PCMK_node_action_limit`, which overrides `capacity` and the cluster option. */
  limit: maybe(number()),
});
export type NodeLoad = ValueOf<typeof NODE_LOAD>;

/** By how much the load exceeds the threshold (Pacemaker's throttle_check_thresholds). */
const THROTTLE_FACTORS: readonly (readonly [ThrottleLevel, number])[] = [
  ['high', 2],
  ['medium', 1.6],
  ['low', 1.2],
];
const SHARES: Readonly<Record<ThrottleLevel, number>> = { none: 1, low: 1 / 2, medium: 1 / 4, high: 0 };

/**
 * @param average the one-minute load average
 * @param threshold `load-threshold` as a fraction; 0 disables throttling
 */
export function loadOf(average: number, cores: number, threshold: number): NodeLoad {
  // A single core saturates sooner.
  const limit = threshold * (cores === 1 ? 0.6 : cores);
  const strain = limit > 0 ? THROTTLE_FACTORS.find(([, factor]) => average > factor * limit)?.[0] : undefined;
  return { strain: strain ?? 'none', capacity: 2 * cores };
}

/** The loads that the nodes have reported. */
export class NodeLoads {
  private readonly byName = new Map<string, NodeLoad>();

  update(node: string, load: NodeLoad): void {
    this.byName.set(node, load);
  }

  remove(node: string): void {
    this.byName.delete(node);
  }

  /** The nodes whose load holds up actions. A high load also limits the actions of other nodes. */
  throttling(hasQueued: (node?: string) => boolean): string[] {
    return [...this.byName]
      .filter(([node, { strain }]) => strain !== 'none' && hasQueued(strain === 'high' ? undefined : node))
      .map(([node]) => node);
  }

  /** @param limit `node-action-limit`; 0 to use each node's capacity */
  limits(limit: number): LoadLimits {
    return {
      perNode: (node) => {
        const load: NodeLoad = this.byName.get(node) ?? { strain: 'none', capacity: Number.POSITIVE_INFINITY };
        return Math.max(1, Math.floor((load.limit || limit || load.capacity) * SHARES[load.strain]));
      },
      total: (wanted) => {
        const isBusy = [...this.byName.values()].some(({ strain }) => strain === 'high');
        const busyLimit = Math.max(1, Math.floor(this.byName.size / 2));
        return isBusy && (wanted === 0 || wanted > busyLimit) ? busyLimit : wanted;
      },
    };
  }
}
