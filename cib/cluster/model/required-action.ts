import type { Element } from '../../xml/element.js';
import type { Node } from './node.js';
import type { Resource } from './resource.js';

/** An action found to be necessary during unpacking. The scheduler creates these first, in order. */
export type RequiredAction =
  /** Optional if the resource is later found stopped. `runnable` reflects the node's state when it was recorded. */
  | {
      readonly kind: 'stop';
      readonly resource: Resource;
      readonly node: Node;
      readonly runnable: boolean;
      optional: boolean;
    }
  | { readonly kind: 'demote'; readonly resource: Resource; readonly node: Node; readonly runnable: boolean }
  | { readonly kind: 'fence'; readonly node: Node; readonly reason: string; readonly priorityDelay: boolean }
  /** A recurring operation that the history shows as active. */
  | {
      readonly kind: 'recurring';
      readonly resource: Resource;
      readonly node: Node;
      readonly task: string;
      readonly intervalMs: number;
    }
  /** Clears the fail count. For a remote connection, this may have to follow the node's fencing. */
  | {
      readonly kind: 'clear failures';
      readonly resource: Resource;
      readonly node: Node;
      readonly reason: string;
      readonly afterFencing: boolean;
    }
  | { readonly kind: 'clear history'; readonly resource: Resource; readonly node: Node };

/** An operation whose parameters can be compared only when it is known where its container runs. */
export interface ParameterCheck {
  readonly operation: Element;
  readonly resource: Resource;
  readonly node: Node;
  /** The entry is an active operation rather than a failure. */
  readonly isActive?: boolean;
}
