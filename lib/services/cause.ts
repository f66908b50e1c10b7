/** A cause, and what views derive from a list of them. `find-causes.ts` finds them. */

import type { Source } from '../../cib/cluster/model/score-trace.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import type { Obstacle } from './explain/explanation.js';

export interface Cause {
  /** A `prerequisite` is a resource that has to start first. */
  readonly kind: Obstacle['kind'] | Source | 'standby' | 'attribute' | 'prerequisite';
  readonly resource: string;
  /** The node that it excludes. Without one, it holds for all nodes. */
  readonly node?: string;
  /** It excludes only the promotion there. */
  readonly isOfPromotion?: boolean;
  readonly text: string;
  /** The id of the constraint, rule or pair that sets it. */
  readonly setBy?: string | undefined;
  /** If it follows from the state of another resource: the causes of that. */
  readonly because?: readonly Cause[];
}

/** The causes that lie in the state of a node, whatever the resource. */
export const NODE_STATES: readonly Cause['kind'][] = ['node', 'standby', 'maintenance'];

/** The root causes first, then the dependencies that lead from them to the resource. */
export const flattened = (causes: readonly Cause[]): Cause[] =>
  causes.flatMap((cause) => [...flattened(cause.because ?? []), cause]);

const MAX_NAMED_NODES = 4;

/** A line for each cause, with the nodes that share it. */
export function causeLines(causes: readonly Cause[]): string[] {
  const worded = flattened(causes).filter(({ text }) => text !== '');
  const groups = groupBy(worded, ({ resource, node, text }) => (node ? `${resource} ${text}` : text));
  return [...groups.values()].map((same) => {
    const { resource, text, isOfPromotion } = same[0] as Cause;
    const names = [...new Set(same.flatMap(({ node }) => node ?? []))];
    const where = firstOf(names, MAX_NAMED_NODES);
    return names.length > 0 ? `${resource} cannot ${isOfPromotion ? 'be promoted' : 'run'} on ${where}: ${text}` : text;
  });
}
