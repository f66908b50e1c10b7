import { CibError } from '../../../cib/result/error.js';
import type { Driver } from '../../../daemon/cib/driver.js';
import type { ControllerDriver } from '../../../daemon/controller/driver.js';
import type { FencerDriver } from '../../../daemon/fencer/driver.js';
import { SUBDAEMONS } from '../../../daemon/launcher/core.js';
import { LauncherDriver } from '../../../daemon/launcher/driver.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import type { Connection } from '../../../lib/clients/connection.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import type { DaemonService } from '../../../lib/ipc/service.js';
import { PANIC } from '../../../lib/os/processes/panic.js';
import type { ProcessEnd } from '../../../lib/os/processes/subdaemon.js';
import type { Disk } from '../../daemon/cib/disk.js';
import { cibClient } from './cib-client.js';
import { SBD_WATCHDOG_TIMEOUT_MS } from './configuration.js';
import { MAINS, openMembership, RUN_DIRECTORY, type Spawned } from './daemons.js';
import { connect, Process, Socket } from './process.js';
import { Sbd } from './sbd.js';
import type { Site } from './site.js';

export const DAEMONS = ['cib', 'fencer', 'executor', 'attributes', 'scheduler', 'controller'] as const;
export type Daemon = (typeof DAEMONS)[number];

/** systemd's `RestartSec`. */
const RESTART_DELAY_MS = 1000;

/** A cluster node from the start of Corosync to its end: the real launcher and daemons, each in a process of its own. */
export class Machine {
  /** Corosync, the service manager and operators' tools. */
  readonly system: Process;
  readonly bootId: string;
  readonly sbd: Sbd | undefined;
  /** The last process of each daemon. */
  readonly processes = new Map<Daemon, Process>();
  /** The last CIB connection of each program. */
  readonly cibSockets = new Map<string, Socket>();
  /** The last process of the launcher. */
  launcher: Process | undefined;
  /** A daemon has asked for the host to be reset. */
  hasPanicked = false;
  /** The launcher hangs: it kills no hung daemon, and does not answer sbd. */
  isHung = false;
  /** An operator has put it online since its start. */
  isReleased = false;
  private isStopRequested = false;
  private launcherDriver: LauncherDriver | undefined;
  /** The daemons that listen on their sockets. */
  private readonly services = new Map<Daemon, DaemonService | Driver>();
  private lastClient = 0;

  /** @param env the node's settings */
  constructor(
    readonly node: Member,
    private readonly site: Site,
    readonly disk: Disk,
    readonly env: NodeJS.ProcessEnv,
  ) {
    this.system = this.newProcess();
    this.bootId = `boot-${site.bootOf(node.name)}`;
    this.sbd = site.configuration.fencing === 'watchdog' ? new Sbd(site, this) : undefined;
  }

  private newProcess(): Process {
    const process = new Process(this.site.timeline);
    process.shiftClock(this.site.clockOffsets.get(this.node.name) ?? 0);
    return process;
  }

  get all(): Process[] {
    return [this.system, ...(this.launcher ? [this.launcher] : []), ...this.processes.values()];
  }

  get fencer(): FencerDriver | undefined {
    return this.services.get('fencer') as FencerDriver | undefined;
  }

  get controller(): ControllerDriver | undefined {
    return this.services.get('controller') as ControllerDriver | undefined;
  }

  /** Its controller has executed an action. */
  get hasHistory(): boolean {
    return this.controller?.controller.operations.history.isEmpty === false;
  }

  get isShuttingDown(): boolean {
    return this.isStopRequested || this.launcherDriver?.status.state.startsWith('shut') === true;
  }

  get startsInStandby(): boolean {
    return this.env['PCMK_node_start_state'] === 'standby';
  }

  /** It waits for the operator, or for the launcher to kill a hung daemon. */
  get isUnsettled(): boolean {
    const hasHungDaemon = [...this.processes.values()].some((process) => !process.isRunning && !process.hasCrashed);
    return (this.startsInStandby && !this.isReleased) || (hasHungDaemon && !this.isHung);
  }

  get watchdogSeconds(): number | undefined {
    return this.sbd && SBD_WATCHDOG_TIMEOUT_MS / 1000;
  }

  hangLauncher(isHung: boolean): void {
    this.isHung = isHung;
    if (isHung) this.launcher?.freeze();
    else this.launcher?.thaw();
  }

  startDaemons(): void {
    if (!this.launcher) this.startLauncher();
  }

  /** As `systemctl stop`. */
  shutDown(): void {
    if (!this.launcher) return;
    this.isStopRequested = true;
    this.launcher.signal('SIGTERM');
  }

  private newSpawned(env: NodeJS.ProcessEnv): Spawned {
    const { site } = this;
    const process = this.newProcess();
    const system = site.reality.tableOf(this.node.name).add(process, (signal) => process.signal(signal));
    return { site, machine: this, process, system, env };
  }

  private startLauncher(): void {
    const { site, env } = this;
    const spawned = this.newSpawned(env);
    const { process, system } = spawned;
    const driver = new LauncherDriver({
      env,
      system,
      clock: process.clock,
      runDirectory: RUN_DIRECTORY,
      boot: this.bootId,
      log: (level, text, event) => {
        site.eventLogs?.record(this.node.name, 'pacemakerd', event);
        if (level !== 'info') site.note(`${this.node.name} launcher ${level}: ${text}`);
      },
      uuid: () => site.uuid(),
      spawn: (name, environment, ended) => this.spawn(process, name, environment, ended),
      openMembership: async () => openMembership(spawned),
      openSbd: (host) => this.sbd?.linkTo(host, process) ?? { status: {}, changed() {}, attach: async () => false },
      ping: (socket) => this.ping(process, socket as Daemon),
      panic: () => this.panic(),
      hold: async () => {
        site.held.add(this.node.name);
        return true;
      },
      exit: (status) => process.exit(status),
    });
    site.eventLogs?.record(this.node.name, 'pacemakerd', { kind: 'started' });
    this.launcher = process;
    this.launcherDriver = driver;
    process.onStop = () => driver.shutDown();
    process.onExit(() =>
      this.system.after(process.end?.kind === 'exited' ? 0 : RESTART_DELAY_MS, () => this.launcherEnded(process)),
    );
    void driver.start().then(() => this.isStopRequested && driver.shutDown());
  }

  /** The service manager starts a launcher again that was killed, and otherwise stops Corosync too. */
  private launcherEnded({ end }: Process): void {
    if (this.hasPanicked) return;
    if (end?.kind === 'exited') this.site.stopCluster(this);
    else this.startLauncher();
  }

  private spawn(parent: Process, name: string, env: NodeJS.ProcessEnv, ended: (end: ProcessEnd) => void): number {
    const daemon = SUBDAEMONS.find((each) => each.name === name)?.socket as Daemon;
    const spawned = this.newSpawned(env);
    const { process, system } = spawned;
    const marker = `${RUN_DIRECTORY}/running-${system.pid}`;
    this.processes.set(daemon, process);
    process.onExit(() => {
      const end = process.end as ProcessEnd;
      this.closeSocket(daemon);
      if (!process.hasFailed && system.files.exists(marker)) system.files.remove(marker);
      if (parent.hasCrashed && end.kind === 'exited' && end.status === PANIC) this.panic();
      parent.after(1, () => ended(end));
    });
    process.after(this.site.random.between(20, 400), async () => {
      process.onStop = () => process.exit(0);
      if (daemon === 'controller') system.files.write(marker, '');
      try {
        const service = await MAINS[daemon](spawned);
        if (!process.hasCrashed) this.services.set(daemon, service);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        process.exit(1);
      }
    });
    return system.pid;
  }

  closeSocket(daemon: Daemon): void {
    this.services.delete(daemon);
  }

  /** @returns whether the daemon listens. It blocks while that hangs. */
  private ping(client: Process, daemon: Daemon): Promise<boolean> {
    const server = this.processes.get(daemon);
    if (!server || !this.services.has(daemon)) return Promise.resolve(false);
    if (server.isRunning) return Promise.resolve(true);
    return new Promise((resolve) => server.after(0, () => client.after(0, () => resolve(true))));
  }

  /** @throws CibError `ENOTCONN` */
  async connect(client: Process, daemon: Daemon, program?: string): Promise<Connection> {
    const service = this.services.get(daemon) as DaemonService | undefined;
    if (!service) throw new CibError('ENOTCONN');
    const served = (daemon === 'controller' && this.site.eventLogs?.serving(this.node.name, service)) || service;
    return connect(client, this.processes.get(daemon) as Process, served, this.site.random, program);
  }

  /** @throws CibError `ENOTCONN` */
  async openCib(client: Process, program: string, remoteNode?: string, command?: string): Promise<LiveClient> {
    const cib = this.services.get('cib') as Driver | undefined;
    if (!cib) throw new CibError('ENOTCONN');
    const socket = new Socket(client, this.processes.get('cib') as Process, this.site.random);
    this.cibSockets.set(program, socket);
    return cibClient(cib, socket, ++this.lastClient, program, remoteNode, command);
  }

  /**
   * A connection whose end the daemon notices.
   * @throws CibError `ENOTCONN`
   */
  async openClosingCib(client: Process, program: string, command?: string): Promise<LiveClient> {
    const driver = this.services.get('cib') as Driver;
    const id = this.lastClient + 1;
    const opening = this.openCib(client, program, undefined, command);
    const socket = this.cibSockets.get(program);
    const cib = await opening;
    const hangUp = (): void => socket?.toServer.send(() => driver.gone(id));
    client.onExit(hangUp);
    return { ...cib, close: async () => hangUp() };
  }

  /** The reset is left to sbd, if that runs. */
  private panic(): void {
    this.site.note(`${this.node.name} panics`);
    this.hasPanicked = true;
    this.site.onPanic(this.node.name);
    if (!this.sbd) this.system.after(1, () => this.site.onReset(this.node.name));
  }
}
