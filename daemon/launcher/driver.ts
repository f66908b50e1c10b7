import { isTrue } from '../../cib/options/boolean.js';
import type { LauncherStatus } from '../../lib/clients/launcher/launcher.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import type { DaemonName } from '../../lib/ipc/location.js';
import type { Log } from '../../lib/os/logging/log.js';
import { type Running, runMachine } from '../../lib/os/machine.js';
import { FATAL } from '../../lib/os/processes/panic.js';
import { ClusterLayer } from './cluster-layer.js';
import { Launcher, type LauncherEffect, type LauncherEvent } from './core.js';
import { DaemonProcesses, hasSurvivors, type ProcessHost } from './processes.js';
import type { SbdHost } from './sbd/driver.js';
import type { SbdLink } from './sbd/link.js';

type Sbd = Pick<SbdLink, 'attach' | 'status' | 'changed'>;

/** The launcher's I/O. */
export interface LauncherHost extends ProcessHost {
  readonly log: Log;
  openMembership(): Promise<Membership>;
  openSbd(host: SbdHost): Sbd;
  /**
   * Blocks while the daemon hangs.
   * @returns whether it listens
   */
  ping(socket: DaemonName): Promise<boolean>;
  /** Resets the host. */
  panic(): void;
  /**
   * Has the service manager stop Corosync once this process has exited.
   * @returns whether it will
   */
  hold(): Promise<boolean>;
  exit(status: number): void;
}

/** Runs the launcher's state machine, and performs its effects. */
export class LauncherDriver {
  private readonly launcher: Launcher;
  private readonly machine: Running<LauncherEvent>;
  private readonly cluster: ClusterLayer;
  private processes: DaemonProcesses | undefined;
  private sbd: Sbd | undefined;

  constructor(private readonly host: LauncherHost) {
    const { env, clock, log } = host;
    this.launcher = new Launcher(isTrue(env['PCMK_fail_fast']));
    this.cluster = new ClusterLayer(() => host.openMembership(), clock, log);
    this.machine = runMachine(this.launcher, clock, (effect) => this.execute(effect));
  }

  get status(): LauncherStatus {
    return { state: this.launcher.state, updatedAt: this.host.clock.now(), ...this.sbd?.status };
  }

  /**
   * Connects to the cluster layer and to sbd, then starts or adopts the daemons.
   * @throws CibError
   */
  async start(): Promise<void> {
    const { host, cluster, launcher } = this;
    const { env, clock, log } = host;
    const { post } = this.machine;
    const node = await cluster.connect((isConnected) => {
      post({ kind: 'cluster', isConnected });
      this.sbd?.changed();
    });
    this.sbd = host.openSbd({
      env,
      clock,
      log,
      node,
      post,
      state: () => launcher.state,
      hasLeftCleanly: () => launcher.hasLeftCleanly,
      isQuorate: () => cluster.isQuorate,
    });
    const awaitsSbd = await this.sbd.attach({ isResumed: hasSurvivors(host) });
    this.processes = new DaemonProcesses(host, post);
    post({ kind: 'start', survivors: this.processes.pids, awaitsSbd });
  }

  shutDown(): void {
    this.machine.post({ kind: 'shutdown' });
  }

  private execute(effect: LauncherEffect): void {
    const { host, machine } = this;
    switch (effect.kind) {
      case 'log':
        host.log(effect.level, effect.text, effect.event);
        return;
      case 'launch':
        this.launch(effect);
        return;
      case 'announce':
        this.cluster.announcePresence();
        return;
      case 'ping':
        void host
          .ping(effect.socket)
          .then((isListening) => machine.post({ kind: isListening ? 'answered' : 'refused', name: effect.name }));
        return;
      case 'signal':
        this.processes?.signal(effect.name, effect.signal);
        return;
      case 'panic':
        host.panic();
        return;
      case 'hold':
        void this.hold();
        return;
      case 'exit':
        void this.exit(effect.status);
    }
  }

  private launch({ name, isRespawn, isStopping }: Extract<LauncherEffect, { kind: 'launch' }>): void {
    const pid = this.processes?.start(name, { isRespawn, isStopping });
    if (pid !== undefined) this.machine.post({ kind: 'started', name, pid });
    // sbd may have started after the launcher. A respawned controller will rely on it, so serve it now.
    if (isRespawn)
      this.sbd?.attach().catch((error: Error) => this.host.log('error', `Cannot serve sbd: ${error.message}`));
  }

  private async hold(): Promise<void> {
    this.machine.stop();
    if (!(await this.host.hold())) await this.cluster.shutDown();
    this.host.exit(0);
  }

  private async exit(status: number): Promise<void> {
    this.machine.stop();
    // Stop Corosync too, or the node would keep its vote and stay pending, and its resources would not be recovered.
    if (status === FATAL) await this.cluster.shutDown();
    this.host.exit(status);
  }
}
