import { isTrue } from '../../cib/options/boolean.js';
import { CibError } from '../../cib/result/error.js';
import type { LauncherRequest, LauncherStatus } from '../../lib/clients/launcher/launcher.js';
import { openMembership } from '../../lib/clients/membership/open.js';
import { ping } from '../../lib/clients/ping.js';
import { runDirectories } from '../../lib/ipc/location.js';
import { type Caller, serve } from '../../lib/ipc/service.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import type { Log } from '../../lib/os/logging/log.js';
import { type Running, runMachine } from '../../lib/os/machine.js';
import { FATAL, panic } from '../../lib/os/processes/panic.js';
import { ignoreDebugSignals, onStopSignal } from '../../lib/os/processes/process.js';
import { prepareReset } from '../../lib/os/processes/reset.js';
import { readDaemonSettings, rotateLogs } from '../../lib/os/settings.js';
import { systemClock as clock } from '../../lib/os/time/clock.js';
import { ClusterLayer } from './cluster-layer.js';
import { Launcher, type LauncherEffect, type LauncherEvent } from './core.js';
import { DaemonProcesses, hasSurvivors } from './processes.js';
import { SbdLink } from './sbd/link.js';

/** The exit status if a required service is not running. The service manager may then retry. */
const UNAVAILABLE = 69;

/** Starts and supervises this node's daemons until it is stopped. @returns the exit status */
export async function runLauncher(version: string): Promise<number> {
  const { env } = process;
  const settings = readDaemonSettings('pacemakerd', [], env, clock.now);
  if ('text' in settings) return settings.status;
  const { log } = settings;
  ignoreDebugSignals();
  await prepareReset();
  rotateLogs(settings, clock);
  const launcher = new Launcher(isTrue(env['PCMK_fail_fast']));
  const cluster = new ClusterLayer(() => openMembership(env, clock), clock, log);
  let processes: DaemonProcesses | undefined;
  let sbd: SbdLink | undefined;
  const status = await new Promise<number>((resolve, reject) => {
    const execute = (effect: LauncherEffect): void => {
      switch (effect.kind) {
        case 'log':
          log(effect.level, effect.text, effect.event);
          return;
        case 'launch': {
          const pid = processes?.start(effect.name, effect.isRespawn);
          if (pid !== undefined) machine.post({ kind: 'started', name: effect.name, pid });
          // sbd may have started after the launcher. A respawned controller will rely on it, so serve it now.
          if (effect.isRespawn)
            sbd?.attach().catch((error: Error) => log('error', `Cannot serve sbd: ${error.message}`));
          return;
        }
        case 'announce':
          cluster.announcePresence();
          return;
        case 'ping':
          void ping(effect.socket, env).then(() => machine.post({ kind: 'answered', name: effect.name }));
          return;
        case 'signal':
          processes?.signal(effect.name, effect.signal);
          return;
        case 'panic':
          panic(env, log);
          return;
        case 'exit':
          machine.stop();
          resolve(effect.status);
      }
    };
    const machine = runMachine(launcher, clock, execute);
    const begin = async () => {
      await listen(machine, () => ({ state: launcher.state, updatedAt: clock.now(), ...sbd?.status }), log);
      log('notice', `Starting Pacemaker ${version}`, { kind: 'started' });
      const node = await cluster.connect((isConnected) => {
        machine.post({ kind: 'cluster', isConnected });
        sbd?.changed();
      });
      const [state, isQuorate] = [() => launcher.state, () => cluster.isQuorate];
      sbd = new SbdLink({ env, clock, log, node, state, isQuorate, post: machine.post });
      const roster = `${runDirectories(env)[0]}/daemons.json`;
      const awaitsSbd = await sbd.attach({ isResumed: hasSurvivors(roster) });
      processes = new DaemonProcesses(roster, clock, machine.post);
      machine.post({ kind: 'start', survivors: processes.pids, awaitsSbd });
    };
    begin().catch((error) => {
      const reason = startFailure(error);
      if (reason === undefined) return reject(error);
      log('crit', reason);
      resolve(UNAVAILABLE);
    });
  });
  // Stop Corosync too, or the node would keep its vote and stay pending, and its resources would not be recovered.
  if (status === FATAL) await cluster.shutDown();
  process.exit(status);
}

/** The log message for a failed start; undefined for an internal error. */
function startFailure(error: NodeJS.ErrnoException): string | undefined {
  if (error.code === 'EADDRINUSE') return `Pacemaker is already active, aborting startup: ${error.message}`;
  if (!(error instanceof CibError)) return undefined;
  const missing = error.code === 'ELIBACC' ? 'the IPC server for SBD' : 'the cluster layer';
  return `Exiting without ${missing}: ${error.message}`;
}

/** Listen to clients and signals. */
async function listen(machine: Running<LauncherEvent>, status: () => LauncherStatus, log: Log): Promise<void> {
  const { env } = process;
  const shutDown = () => machine.post({ kind: 'shutdown' });
  void onStopSignal().then(shutDown);
  const service = {
    request(body: unknown, { privileged }: Caller): LauncherStatus | undefined {
      const { kind } = body as LauncherRequest;
      if (kind === 'status') return status();
      if (kind !== 'shutdown') throw new CibError('EPROTONOSUPPORT');
      if (!privileged) throw new CibError('EACCES');
      shutDown();
      return undefined;
    },
  };
  const path = `${runDirectories(env)[0]}/launcher`;
  await serve(service, { path, mode: 0o666, accounts: systemAccounts, log });
}
