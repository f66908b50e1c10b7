import { availableParallelism, loadavg } from 'node:os';
import { watchdogSeconds } from '../../cib/options/watchdog.js';
import { nodeClock } from '../../lib/agents/stand-ins/clock.js';
import { CopyStore } from '../../lib/agents/stand-ins/store.js';
import { connectAttributes } from '../../lib/clients/attributes/live.js';
import { guarded } from '../../lib/clients/cib/guard.js';
import { openLive } from '../../lib/clients/cib/live.js';
import { connectExecutor } from '../../lib/clients/executor/live.js';
import { connectFencer } from '../../lib/clients/fencer/live.js';
import { openAdministration, openMembership } from '../../lib/clients/membership/open.js';
import { reconnecting } from '../../lib/clients/retry.js';
import { connectScheduler } from '../../lib/clients/scheduler/live.js';
import { quorumCaller } from '../../lib/hosts/corosync/quorum-call.js';
import { runDirectories } from '../../lib/ipc/location.js';
import { serve } from '../../lib/ipc/service.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import { nodeDirectories } from '../../lib/os/fs/directories.js';
import { isLab } from '../../lib/os/lab.js';
import { createExitMarker } from '../../lib/os/processes/exit-marker.js';
import { runDaemon } from '../../lib/os/processes/lifetime.js';
import { findSbd } from '../../lib/os/processes/panic.js';
import { nodeBootId } from '../../lib/os/processes/process.js';
import { localSystem } from '../../lib/os/processes/system.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { quorumVotes } from '../../lib/protection/read-votes.js';
import { equivalentRequests } from './clients/permission.js';
import { labCopyScheduler } from './lab-copy.js';
import { startController } from './startup.js';

const NAME = 'pacemaker-controld';

/**
 * Runs the controller until it is stopped.
 * @returns the exit status
 */
export const runController = (args: readonly string[]): Promise<number> =>
  runDaemon(NAME, args, async ({ log, events }, lifetime) => {
    const { env } = process;
    const [runDirectory = ''] = runDirectories(env);
    createExitMarker(runDirectory);
    const clock = nodeClock(env);
    const copy = CopyStore.of(env);
    const hasSbd = (): boolean => (copy ? copy.cluster.hasWatchdog : findSbd(env) !== undefined);
    const driver = await startController({
      env,
      lifetime,
      clock,
      log,
      runDirectory,
      files: localSystem.files,
      boot: nodeBootId(env),
      eventLog: { file: events, clock: systemClock, inputDirectory: nodeDirectories(env).inputs },
      uuid: () => crypto.randomUUID(),
      openMembership: () => openMembership(env, clock),
      openCib: (node) => openLive(env, NAME, { node }),
      openExecutor: () => connectExecutor(env, NAME),
      scheduler: reconnecting(
        () => connectScheduler(env, NAME).then((own) => (copy ? labCopyScheduler(copy, own) : own)),
        clock,
      ),
      fencer: reconnecting(() => connectFencer(env, NAME), clock),
      attributes: reconnecting(() => connectAttributes(env, NAME), clock),
      findWatchdog: () => (hasSbd() ? (watchdogSeconds(env['SBD_WATCHDOG_TIMEOUT']) ?? 0) : undefined),
      async readVotes(nodes) {
        const engine = await openAdministration(env, NAME);
        return quorumVotes(engine, nodes).finally(() => engine.close());
      },
      ...(!isLab(env) && { callHeld: quorumCaller(env, log) }),
      // The nodes of a lab share a host, so its load average does not reflect any one node.
      ...(env['METRONOME_DIR'] === undefined && {
        processors: () => ({ average: loadavg()[0] ?? 0, cores: availableParallelism() }),
      }),
    });
    const path = `${runDirectory}/controller`;
    const service = guarded(driver, (body) => equivalentRequests(body, driver.controller.self.name), env, NAME);
    return serve(driver.relay?.serving(service) ?? service, { path, mode: 0o666, accounts: systemAccounts, log });
  });
