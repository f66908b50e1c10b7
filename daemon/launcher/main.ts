import { isTrue } from '../../cib/options/boolean.js';
import { CibError } from '../../cib/result/error.js';
import type { LauncherRequest, LauncherStatus } from '../clients/launcher/launcher.js';
import { openMembership } from '../clients/membership/open.js';
import { ping } from '../clients/ping.js';
import { systemAccounts } from '../host/accounts.js';
import type { Log } from '../host/logging/log.js';
import { type Running, runMachine } from '../host/machine.js';
import { FATAL, findSbd, panic } from '../host/processes/panic.js';
import { onStopSignal } from '../host/processes/process.js';
import { prepareReset } from '../host/processes/reset.js';
import { readDaemonSettings, rotateLogs } from '../host/settings.js';
import { systemClock as clock } from '../host/time/clock.js';
import { runDirectories } from '../ipc/location.js';
import { type Caller, serve } from '../ipc/service.js';
import { ClusterLayer } from './cluster-layer.js';
import { Launcher, type LauncherEffect, type LauncherEvent } from './core.js';
import { DaemonProcesses } from './processes.js';
import type { SbdDriver } from './sbd/driver.js';

/** Exit status where what it needs does not run: whoever supervises it may start it again. */
const UNAVAILABLE = 69;

/** Start the cluster on this node, and look after its daemons until it is stopped. @returns the exit status */
export async function runLauncher(version: string): Promise<number> {
  const { env } = process;
  const settings = readDaemonSettings('pacemakerd', [], env, clock.now);
  if ('text' in settings) return settings.status;
  const { log } = settings;
  await prepareReset();
  rotateLogs(settings, clock);
  log('notice', `Starting Pacemaker ${version}`, { kind: 'started' });
  const launcher = new Launcher(isTrue(env['PCMK_fail_fast']));
  const cluster = new ClusterLayer(() => openMembership(env, clock), clock, log);
  let processes: DaemonProcesses | undefined;
  const status = await new Promise<number>((resolve, reject) => {
    const execute = (effect: LauncherEffect): void => {
      switch (effect.kind) {
        case 'log':
          log(effect.level, effect.text, effect.event);
          return;
        case 'launch': {
          const pid = processes?.start(effect.name, effect.isRespawn);
          if (pid !== undefined) machine.post({ kind: 'started', name: effect.name, pid });
          return;
        }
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
    const begin = (awaitsSbd: boolean) => {
      const roster = `${runDirectories(env)[0]}/daemons.json`;
      processes = new DaemonProcesses(roster, clock, (name, end) => machine.post({ kind: 'ended', name, end }));
      machine.post({ kind: 'start', survivors: processes.pids, awaitsSbd });
    };
    attend(machine, launcher, cluster, log).then(begin, (error) => {
      if (!(error instanceof CibError)) {
        reject(error);
        return;
      }
      const missing = error.code === 'ELIBACC' ? 'the IPC server for SBD' : 'the cluster layer';
      log('crit', `Exiting without ${missing}: ${error.message}`);
      resolve(UNAVAILABLE);
    });
  });
  // Otherwise the node would keep its vote and stay pending, and its resources would not be recovered.
  if (status === FATAL) await cluster.shutDown();
  process.exit(status);
}

/** Listen to clients, signals, the cluster layer and sbd. @returns whether daemons are to wait for sbd */
async function attend(
  machine: Running<LauncherEvent>,
  launcher: Launcher,
  cluster: ClusterLayer,
  log: Log,
): Promise<boolean> {
  const { env } = process;
  const shutDown = () => machine.post({ kind: 'shutdown' });
  void onStopSignal().then(shutDown);
  const service = {
    request(body: unknown, { privileged }: Caller): LauncherStatus | undefined {
      const { kind } = body as LauncherRequest;
      if (kind === 'status') return { state: launcher.state, updatedAt: clock.now() };
      if (kind !== 'shutdown') throw new CibError('EPROTONOSUPPORT');
      if (!privileged) throw new CibError('EACCES');
      shutDown();
      return undefined;
    },
  };
  const path = `${runDirectories(env)[0]}/launcher`;
  await serve(service, { path, mode: 0o666, accounts: systemAccounts, log });
  let sbd: SbdDriver | undefined;
  const node = await cluster.connect((isThere) => {
    machine.post({ kind: 'cluster', isThere });
    sbd?.changed();
  });
  if (findSbd(env) === undefined) return false;
  // It brings libqb and the reading of CIBs along, for which other hosts are not to pay.
  const driver = await import('./sbd/driver.js');
  const [state, isQuorate] = [() => launcher.state, () => cluster.isQuorate];
  sbd = new driver.SbdDriver({ env, clock, log, node, state, isQuorate, post: machine.post });
  await sbd.serve();
  return sbd.syncsStart;
}
