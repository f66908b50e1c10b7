import { int } from '../../cib/number/int.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import type { Executor } from '../../lib/clients/executor/executor.js';
import { startKindOf } from '../../lib/clients/launcher/launcher.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { connectWithRetry } from '../../lib/clients/retry.js';
import type { Environment } from '../../lib/os/environment.js';
import type { Lifetime } from '../../lib/os/processes/lifetime.js';
import type { RunFiles } from '../../lib/os/processes/system.js';
import { ControllerDriver, type ControllerHost } from './driver.js';
import { openMark } from './mark.js';

/** As in Pacemaker, the exit status after the loss of an essential connection. */
const EXIT_CONNECTION_LOST = 1;

export interface StartupHost
  extends Pick<
    ControllerHost,
    | 'clock'
    | 'log'
    | 'uuid'
    | 'scheduler'
    | 'fencer'
    | 'attributes'
    | 'processors'
    | 'boot'
    | 'eventLog'
    | 'callHeld'
    | 'readVotes'
  > {
  readonly env: Environment;
  readonly lifetime: Pick<Lifetime, 'stop' | 'end' | 'lose'>;
  readonly files: RunFiles;
  readonly runDirectory: string;
  /** As `ControllerHost.watchdog`. */
  findWatchdog(): number | undefined;
  openMembership(): Promise<Membership>;
  openCib(node: string): Promise<LiveClient>;
  openExecutor(): Promise<Executor>;
}

/** Connects to the essential services, and starts the controller. A stop signal can arrive at any step. */
export async function startController(host: StartupHost): Promise<ControllerDriver> {
  const { env, lifetime, clock, log, boot } = host;
  const isRespawned = env['PCMK_respawned'] === 'true';
  // Resources may be running, and after an exit with status 0 the launcher would report a clean stop to sbd.
  if (isRespawned) lifetime.stop = () => lifetime.end(EXIT_CONNECTION_LOST);
  log('notice', 'Connecting to the cluster layer');
  const membership = await connectWithRetry(host.openMembership, clock);
  // Now that the cluster layer is connected, defer a stop request until the controller can stop those resources.
  let isStopDeferred = env['METRONOME_STOPPING'] === 'true';
  if (isRespawned)
    lifetime.stop = () => {
      isStopDeferred = true;
    };
  let onConnectionLost = (what: string, _origin: string): void => lifetime.lose(what, EXIT_CONNECTION_LOST);
  membership.onClosed(() => onConnectionLost('cluster layer', 'crmd_quorum_destroy'));
  const cib = await connectWithRetry(() => host.openCib(membership.self.name), clock);
  cib.onClosed(() => onConnectionLost('the CIB manager', 'handle_cib_disconnect'));
  const executor = await connectWithRetry(host.openExecutor, clock);
  executor.onClosed(() => onConnectionLost('local executor', 'lrm_connection_destroy'));
  const markOf = (name: string) => openMark(host.files, `${host.runDirectory}/${name}`, log);
  const run = env['METRONOME_RUN'];
  const starting = ControllerDriver.start({
    ...host,
    membership,
    cib,
    executor,
    isRespawned,
    fencedMark: markOf(`fenced-${boot}`),
    ...(run !== undefined && { startedMark: markOf(`started-${run}`) }),
    startKind: startKindOf(env),
    startState: env['PCMK_node_start_state'],
    exit: (status) => lifetime.end(status),
    watchdog: host.findWatchdog(),
    actionLimit: Math.max(0, int(env['PCMK_node_action_limit'], 0)),
  });
  // Peers may have seen this controller already, so it must announce its exit.
  lifetime.stop = () => void starting.then((driver) => driver.shutDown());
  const driver = await starting;
  if (isStopDeferred) driver.shutDown();
  onConnectionLost = (what, origin) => driver.handleConnectionLoss(what, origin);
  return driver;
}
