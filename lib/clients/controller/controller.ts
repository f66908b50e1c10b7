import type { ClientEnvironment } from '../cib/client.js';
import { type Connection, connectDaemon } from '../connection.js';
import type { AgentReference } from '../executor/executor.js';
import { oursOrPacemakers } from '../pacemaker/fallback.js';

/** What a controller says of itself (`crmadmin --status`). */
export interface ControllerStatus {
  readonly node: string;
  /** State of its state machine: `S_IDLE`, `S_NOT_DC` … */
  readonly state: string;
  /** Name of the node that coordinates the cluster. */
  readonly dc?: string | undefined;
}

/** A node as controllers know it. */
export interface KnownNode {
  readonly id: number;
  readonly name: string;
  /** The cluster layer has it, and its controller is there. */
  readonly isMember: boolean;
}

export interface KnownNodes {
  /** Where the client runs; a remote node has the id 0. */
  readonly self: KnownNode;
  readonly nodes: readonly KnownNode[];
  readonly isQuorate: boolean;
}

/** The way to a resource. */
export interface ResourceRoute {
  /** Whose controller looks after it. */
  readonly node?: string | undefined;
  /** The remote node behind that one, if it is there. */
  readonly remote?: string | undefined;
}

export interface CleanupScope extends ResourceRoute {
  /** Remove only the recorded failure, and keep the rest of the history. Release 0.1.0 ignores this. */
  readonly failureOnly?: boolean | undefined;
}

/** The options of `crm_resource --cleanup` and `--refresh`. */
export interface WholeCleanup {
  readonly action: 'cleanup' | 'refresh';
  readonly resource?: string | undefined;
  readonly node?: string | undefined;
  readonly operation?: string | undefined;
  readonly interval?: string | undefined;
  readonly force: boolean;
}

/** What clients ask the controller; without a node, that of the local one. */
export type ControllerRequest =
  | { readonly kind: 'status'; readonly node?: string | undefined }
  | { readonly kind: 'nodes'; readonly node?: undefined }
  | ({ readonly kind: 'forget'; readonly resource: string } & CleanupScope)
  | ({ readonly kind: 'fail'; readonly resource: string; readonly agent: AgentReference } & ResourceRoute)
  | { readonly kind: 'purge'; readonly node?: string | undefined; readonly removed: string }
  | { readonly kind: 'shutdown'; readonly node?: string | undefined };

/** The local controller, for tools. */
export interface ControllerClient {
  /** @throws CibError `ENXIO` if there is no such node, or its controller is not there */
  status(node?: string): Promise<ControllerStatus>;
  nodes(): Promise<KnownNodes>;
  /** Forget the history of a resource on a node, so that it is looked for again. */
  forget(resource: string, scope: CleanupScope): Promise<void>;
  /**
   * Perform a whole clean-up or refresh, fail counts included. Present where each `forget` costs a process.
   * @returns the report, as `crm_resource` prints it
   */
  cleanUp?(request: WholeCleanup): Promise<string>;
  /** Take a resource for failed. */
  fail(resource: string, agent: AgentReference, route: ResourceRoute): Promise<void>;
  /** Have the controller of a node forget another node, unless that is still there. */
  purge(removed: string, node?: string): Promise<void>;
  /** Move a node's resources away, then stop its controller; settles when that has begun. */
  shutDown(node?: string): Promise<void>;
  close(): void;
}

/** @throws CibError as `connectDaemon` */
export async function connectController(env: ClientEnvironment, program: string): Promise<ControllerClient> {
  const ours = connectDaemon('controller', env, program).then(controllerOver);
  return oursOrPacemakers(env, ours, async (commands) =>
    (await import('../pacemaker/daemons.js')).pacemakerController(commands),
  );
}

export function controllerOver(connection: Connection): ControllerClient {
  const ask = <Reply>(request: ControllerRequest) => connection.request<Reply>(request);
  return {
    status: (node) => ask({ kind: 'status', node }),
    nodes: () => ask({ kind: 'nodes' }),
    forget: (resource, scope) => ask({ kind: 'forget', resource, ...scope }),
    fail: (resource, agent, route) => ask({ kind: 'fail', resource, agent, ...route }),
    purge: (removed, node) => ask({ kind: 'purge', removed, node }),
    shutDown: (node) => ask({ kind: 'shutdown', node }),
    close: () => connection.close(),
  };
}
