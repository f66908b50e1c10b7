/**
 * The cluster as it is, and as a prediction leaves it, are different types. A report of the present takes a
 * `PresentCluster`, which only `unpack` and `schedule` yield, and not from a `PredictedCib`. Code that serves both, such
 * as the scheduler, takes a `Cluster`.
 */
import type { Element } from '../../xml/element.js';
import type { Cluster } from './cluster.js';

/** It exists only for the type checker. */
declare const TENSE: unique symbol;

/** Its resources and nodes are in their recorded state, whatever transition has been calculated for it. */
export type PresentCluster = Cluster & { readonly [TENSE]: 'present' };

/** Its status assumes that actions have run, and have succeeded unless a fault was injected. */
export type PredictedCib = Element & { readonly [TENSE]: 'predicted' };

export type PredictedCluster = Cluster & { readonly [TENSE]: 'predicted'; readonly cib: PredictedCib };
