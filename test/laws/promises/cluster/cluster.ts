/** What a case needs of a cluster, whether that is played or consists of the simulated daemons. */
import type { InProcessDaemons } from '../../../../lib/clients/in-process.js';
import type { Reality } from '../../../simulator/agents.js';
import type { Timeline } from '../../../simulator/timeline.js';

export interface AgentCall {
  /** With the instance number of a unique clone. */
  readonly resource: string;
  readonly action: string;
  readonly interval: number;
  readonly parameters: Readonly<Record<string, string>>;
}

/** A process on a node, with its connections to the daemons. */
export interface Client extends InProcessDaemons {
  /** Closes the connections. */
  exit(): void;
  /** The listener is called if the node goes down. */
  onLost(listener: () => void): void;
}

export interface ClusterEvents {
  /** Whether an agent fails at this action. */
  fails(node: string, call: AgentCall): boolean;
  fenced(node: string): void;
  /** The CIB manager starts the process that reverts a lease. */
  rollBack(client: Client, revision: string): Promise<void>;
}

export interface Cluster {
  readonly timeline: Timeline;
  /** What really runs where. */
  readonly reality: Reality;
  readonly isIdle: boolean;
  /** Whether a reply of a daemon takes simulated time. */
  readonly hasLatency: boolean;
  /** Resolves once clients can connect. */
  start(): Promise<void>;
  /** @param isUser it runs on the user's node if it can, and sees the cluster's intermediate states */
  client(isUser: boolean): Client;
  /** As an agent does. */
  setAttribute(node: string, name: string, value: string | undefined): void;
  stopNode(node: string): void;
  startNode(node: string): void;
  powerOff(node: string): void;
  /** The node keeps running, and its fence device fails. */
  cutOff(node: string): void;
}
