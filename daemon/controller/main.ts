import { availableParallelism, loadavg } from 'node:os';
import { int } from '../../cib/number/int.js';
import { watchdogSeconds } from '../../cib/options/watchdog.js';
import { nodeClock } from '../../lib/agents/stand-ins/clock.js';
import { CopyStore } from '../../lib/agents/stand-ins/store.js';
import { connectAttributes } from '../../lib/clients/attributes/live.js';
import { guarded } from '../../lib/clients/cib/guard.js';
import { openLive } from '../../lib/clients/cib/live.js';
import { connectExecutor } from '../../lib/clients/executor/live.js';
import { connectFencer } from '../../lib/clients/fencer/live.js';
import { openMembership } from '../../lib/clients/membership/open.js';
import { connectWithRetry, reconnecting } from '../../lib/clients/retry.js';
import { connectScheduler } from '../../lib/clients/scheduler/live.js';
import { runDirectories } from '../../lib/ipc/location.js';
import { serve } from '../../lib/ipc/service.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import { createExitMarker } from '../../lib/os/processes/exit-marker.js';
import { runDaemon } from '../../lib/os/processes/lifetime.js';
import { findSbd } from '../../lib/os/processes/panic.js';
import { nodeBootId } from '../../lib/os/processes/process.js';
import { equivalentRequests } from './clients/permission.js';
import { ControllerDriver } from './driver.js';
import { openFencedMark } from './fencing/mark.js';
import { labCopyScheduler } from './lab-copy.js';
import { enterStartState } from './nodes/start-state.js';

const NAME = 'pacemaker-controld';
/** As in Pacemaker, the exit status after the loss of an essential connection. */
const EXIT_CONNECTION_LOST = 1;

/** Runs the controller until it is stopped. @returns the exit status */
export const runController = (args: readonly string[]): Promise<number> =>
  runDaemon(NAME, args, async ({ log }, lifetime) => {
    const { env } = process;
    const [runDirectory = ''] = runDirectories(env);
    createExitMarker(runDirectory);
    const clock = nodeClock(env);
    const copy = CopyStore.of(env);
    const hasSbd = (): boolean => (copy ? copy.cluster.hasWatchdog : findSbd(env) !== undefined);
    const isRespawned = env['PCMK_respawned'] === 'true';
    // Resources may be running, and after an exit with status 0 the launcher would report a clean stop to sbd.
    if (isRespawned) lifetime.stop = () => lifetime.end(EXIT_CONNECTION_LOST);
    log('notice', 'Connecting to the cluster layer');
    const membership = await connectWithRetry(() => openMembership(env, clock), clock);
    // Now that the cluster layer is connected, defer a stop request until the controller can stop those resources.
    let isStopDeferred = false;
    if (isRespawned)
      lifetime.stop = () => {
        isStopDeferred = true;
      };
    let onConnectionLost = (what: string, _origin: string): void => lifetime.lose(what, EXIT_CONNECTION_LOST);
    membership.onClosed(() => onConnectionLost('cluster layer', 'crmd_quorum_destroy'));
    const cib = await connectWithRetry(() => openLive(env, NAME, { node: membership.self.name }), clock);
    cib.onClosed(() => onConnectionLost('the CIB manager', 'handle_cib_disconnect'));
    const executor = await connectWithRetry(() => connectExecutor(env, NAME), clock);
    executor.onClosed(() => onConnectionLost('local executor', 'lrm_connection_destroy'));
    await enterStartState(env['PCMK_node_start_state'], { cib, clock, log, membership });
    const boot = nodeBootId(env);
    const starting = ControllerDriver.start({
      ...{ clock, log, membership, cib, executor, exit: lifetime.end, uuid: () => crypto.randomUUID() },
      scheduler: reconnecting(
        () => connectScheduler(env, NAME).then((own) => (copy ? labCopyScheduler(copy, own) : own)),
        clock,
      ),
      fencer: reconnecting(() => connectFencer(env, NAME), clock),
      watchdog: hasSbd() ? (watchdogSeconds(env['SBD_WATCHDOG_TIMEOUT']) ?? 0) : undefined,
      // The nodes of a lab share a host, so its load average does not reflect any one node.
      ...(env['METRONOME_DIR'] === undefined && {
        processors: () => ({ average: loadavg()[0] ?? 0, cores: availableParallelism() }),
      }),
      boot,
      fencedMark: openFencedMark(runDirectory, boot, log),
      isRespawned,
      actionLimit: Math.max(0, int(env['PCMK_node_action_limit'], 0)),
      attributes: reconnecting(() => connectAttributes(env, NAME), clock),
    });
    // Peers may have seen this controller already, so it must announce its exit.
    lifetime.stop = () => void starting.then((driver) => driver.shutDown());
    const driver = await starting;
    if (isStopDeferred) driver.shutDown();
    onConnectionLost = (what, origin) => driver.handleConnectionLoss(what, origin);
    const path = `${runDirectory}/controller`;
    const service = guarded(driver, (body) => equivalentRequests(body, membership.self.name), env, NAME);
    return serve(service, { path, mode: 0o666, accounts: systemAccounts, log });
  });
