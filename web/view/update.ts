import type { Difference } from './difference.js';
import type { ClusterView } from './view.js';

/** A message to the browser: a whole view, a difference, or the reason why there is no view. */
export type Update = State | { readonly kind: 'change'; readonly version: string; readonly change: Difference };

export type State =
  | { readonly kind: 'view'; readonly version: string; readonly view: ClusterView }
  | { readonly kind: 'lost'; readonly message: string };
