import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';
import type { Log } from '../../../lib/os/logging/log.js';
import type { Emit } from '../effects.js';
import type { FencingLedger } from '../fencing/ledger.js';
import type { ClusterNodes, NodeRecord } from '../nodes/nodes.js';
import type { ControllerOptions } from '../options.js';
import type { ControllerState } from '../states.js';
import type { GraphAction } from '../transition/graph.js';

/** The DC role's interface to its controller. */
export interface DcHost {
  readonly nodes: ClusterNodes;
  readonly ledger: FencingLedger;
  readonly self: NodeRecord;
  readonly options: ControllerOptions;
  readonly emit: Emit;
  readonly log: Log;
  readonly state: ControllerState;
  /** Cluster options that the DC maintains, such as `dc-version`. */
  readonly properties: Readonly<Record<string, string>>;
  /** The time of the current event and the controller's start time, in milliseconds on the `DeliveryClock`. */
  readonly now: number;
  readonly startedAt: number;
  /** Seconds since 1970-01-01 UTC. */
  time(): number;
  isQuorate(): boolean;
  enter(state: ControllerState, input: string): void;
  /** Execute an action on this node, or on a remote node whose connection it hosts. */
  execute(action: GraphAction, key: string): void;
  /** Process a fencing result, as if the fencer had announced it. */
  noteFencing(action: FencingAction): void;
  /** End the term and call an election. */
  resign(reason: string): void;
  stop(isClean: boolean): void;
}
