import type { Environment } from '../../os/environment.js';
import type { ClientEnvironment } from '../cib/client.js';
import { connectDaemon } from '../connection.js';

/** The states that `crmadmin --pacemakerd` reports. */
export type LauncherState =
  'init' | 'wait_for_ping' | 'starting_daemons' | 'running' | 'shutting_down' | 'shutdown_complete';

export interface LauncherStatus {
  readonly state: LauncherState;
  /** The time of the reply, in milliseconds since 1970-01-01 UTC. */
  readonly updatedAt: number;
  /** sbd's Pacemaker watcher is subscribed to the CIB. Pacemaker does not report it. */
  readonly hasSbdWatcher?: boolean;
  /** `SBD_WATCHDOG_TIMEOUT`; absent without sbd. */
  readonly sbdWatchdogSeconds?: number | undefined;
}

export type LauncherRequest = { readonly kind: 'status' | 'shutdown' };

/** The local pacemakerd. */
export interface LauncherClient {
  status(): Promise<LauncherStatus>;
  /** Begins to stop the cluster on this node. `onClosed` reports the completion. */
  shutDown(): Promise<void>;
  onClosed(listener: () => void): void;
  close(): void;
}

/** @throws CibError as `connectDaemon` */
export async function connectLauncher(env: ClientEnvironment, program: string): Promise<LauncherClient> {
  const connection = await connectDaemon('launcher', env, program);
  const send = <Reply>(request: LauncherRequest) => connection.request<Reply>(request);
  return {
    status: () => send({ kind: 'status' }),
    shutDown: () => send({ kind: 'shutdown' }),
    onClosed(listener) {
      // Only an event listener keeps the process alive until the connection closes.
      connection.onEvent(() => {});
      connection.onClosed(listener);
    },
    close: () => connection.close(),
  };
}

/** How the node was started, for `fencing-loop-limit`. */
export type StartKind = 'released' | 'automatic';

/** The launcher sets this variable for its daemons. */
export const START_KIND = 'METRONOME_START_KIND';

export function startKindOf(env: Environment): StartKind {
  return env[START_KIND] === 'automatic' ? 'automatic' : 'released';
}
