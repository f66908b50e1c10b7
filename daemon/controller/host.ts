import type { Element } from '../../cib/xml/element.js';
import type { Member } from '../clients/membership/membership.js';
import type { ControllerState, Emit } from './effects.js';
import type { ClusterNodes, NodeRecord } from './nodes.js';
import type { ControllerOptions } from './options.js';
import type { GraphAction } from './transition/graph.js';

/** What the coordinator has from the controller that it is a part of. */
export interface CoordinatorHost {
  readonly nodes: ClusterNodes;
  readonly self: NodeRecord;
  readonly options: ControllerOptions;
  readonly emit: Emit;
  /** Options that tell of the cluster. */
  readonly about: Readonly<Record<string, string>>;
  /** Seconds since 1970-01-01 UTC. */
  time(): number;
  /** Of the event at hand, in milliseconds of the monotonic clock. */
  now(): number;
  enter(state: ControllerState, input: string): void;
  /** Have a node do something, be it this one. */
  ask(node: NodeRecord, action: GraphAction, key: string): void;
  /** What this node knows of its resources. */
  history(): Element;
  /** Nodes that are configured, and were not seen since this controller started. */
  unseen(): readonly Member[];
  /** How long nodes that were never seen are waited for, on the monotonic clock; undefined if there is none. */
  startEnds(): number | undefined;
  /** Whether nodes are writing their history again. */
  isRecalling(): boolean;
  /** Whether the cluster layer has quorum. */
  isQuorate(): boolean;
  /** Everything is done that kept this node from stopping. */
  stop(): void;
}
