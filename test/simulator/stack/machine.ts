import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { AttributesDriver } from '../../../daemon/attributes/driver.js';
import { writeRequest } from '../../../daemon/attributes/status.js';
import type { Driver } from '../../../daemon/cib/driver.js';
import { ControllerDriver } from '../../../daemon/controller/driver.js';
import type { FencedMark } from '../../../daemon/controller/fencing/mark.js';
import type { FencerDriver } from '../../../daemon/fencer/driver.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import type { Connection } from '../../../lib/clients/connection.js';
import { executorOver } from '../../../lib/clients/executor/live.js';
import { fencerOver } from '../../../lib/clients/fencer/live.js';
import { PRESENCE_GROUP } from '../../../lib/clients/launcher/presence.js';
import type { Member, Membership } from '../../../lib/clients/membership/membership.js';
import { connectWithRetry, reconnecting } from '../../../lib/clients/retry.js';
import type { SchedulingRequest } from '../../../lib/clients/scheduler/scheduler.js';
import { readConfiguration } from '../../../lib/fencing/configuration.js';
import type { Service } from '../../../lib/ipc/service.js';
import { FATAL, PANIC } from '../../../lib/os/processes/panic.js';
import { graphXml } from '../../../lib/scheduler/graph/graph-xml.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import type { Disk } from '../../daemon/cib/disk.js';
import { executorDriver } from '../agents.js';
import { FakeFencer, TRAITS } from '../fencer.js';
import { startCib } from '../replicated-cib.js';
import { cibClient } from './cib-client.js';
import { SBD_WATCHDOG_TIMEOUT_MS } from './configuration.js';
import { speakProtocol1 } from './old-build.js';
import { connect, Process, Socket } from './process.js';
import type { RemoteHost } from './remote.js';
import type { Site } from './site.js';

export const DAEMONS = ['cib', 'fencer', 'executor', 'attributes', 'scheduler', 'controller'] as const;
export type Daemon = (typeof DAEMONS)[number];

export function calculate({ cib, now, transition }: SchedulingRequest): string {
  const cluster = schedule(parseXml(cib), { now, noCounts: true, safeguards: true });
  return serialize(graphXml(cluster, cluster.graph ?? { synapses: [] }, transition));
}

/** A cluster node from the start of Corosync to its end: the real daemons, each in a process of its own, and a launcher that respawns them. */
export class Machine {
  /** Corosync, the launcher and operators' tools. */
  readonly system: Process;
  readonly bootId: string;
  /** The CIB manager keeps the status section only within one start of the cluster. */
  private readonly runId: string;
  readonly processes = new Map<Daemon, Process>();
  controller: ControllerDriver | undefined;
  isShuttingDown = false;
  /** A daemon has asked for the host to be reset. */
  hasPanicked = false;
  /** The launcher does not answer sbd. */
  isHung = false;
  private readonly services = new Map<Daemon, Service>();
  private cib: Driver | undefined;
  private launcher: Membership | undefined;
  private lastPid = 0;
  private lastClient = 0;
  private readonly isOld: boolean;

  constructor(
    readonly node: Member,
    private readonly site: Site,
    private readonly disk: Disk,
  ) {
    this.system = this.newProcess();
    this.bootId = `boot-${site.bootOf(node.name)}`;
    this.runId = `${this.bootId}-${site.timeline.now}`;
    this.isOld = site.oldNodes.has(node.name);
  }

  private newProcess(): Process {
    const process = new Process(this.site.timeline);
    process.shiftClock(this.site.clockOffsets.get(this.node.name) ?? 0);
    return process;
  }

  get all(): Process[] {
    return [this.system, ...this.processes.values()];
  }

  get fencer(): FencerDriver | undefined {
    return this.services.get('fencer') as FencerDriver | undefined;
  }

  /** Its controller has executed an action. */
  get hasHistory(): boolean {
    return this.controller?.controller.operations.history.isEmpty === false;
  }

  startDaemons(): void {
    if (this.processes.size > 0) return;
    if (!this.isOld) {
      this.launcher = this.site.membership.connect(this.node.id, ++this.lastPid, this.system);
      void this.launcher.join(PRESENCE_GROUP, { changed() {}, received() {} });
    }
    for (const daemon of DAEMONS) this.launch(daemon, false);
  }

  shutDown(): void {
    const { controller } = this;
    if (!controller) return;
    this.isShuttingDown = true;
    this.processes.get('controller')?.after(0, () => controller.shutDown());
  }

  private launch(daemon: Daemon, isRespawned: boolean): void {
    const { random } = this.site;
    const process = this.newProcess();
    this.processes.set(daemon, process);
    process.onExit(() => {
      this.services.delete(daemon);
      if (daemon === 'cib') this.cib = undefined;
      if (daemon === 'controller') this.controller = undefined;
      this.system.after(1, () => {
        if (this.hasPanicked) return;
        if (daemon === 'controller' && this.isShuttingDown) this.site.stopCluster(this);
        else this.launch(daemon, true);
      });
    });
    process.after(random.between(20, 400), async () => {
      try {
        const service = await this.run(daemon, process, isRespawned);
        if (service && !process.hasCrashed) this.services.set(daemon, service);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        process.crash();
      }
    });
  }

  /** @throws CibError `ENOTCONN` */
  async connect(client: Process, daemon: Daemon, program?: string): Promise<Connection> {
    const service = this.services.get(daemon);
    if (!service) throw new CibError('ENOTCONN');
    return connect(client, this.processes.get(daemon) as Process, service, this.site.random, program);
  }

  /** @throws CibError `ENOTCONN` */
  async openCib(client: Process, program: string): Promise<LiveClient> {
    if (!this.cib) throw new CibError('ENOTCONN');
    const socket = new Socket(client, this.processes.get('cib') as Process, this.site.random);
    return cibClient(this.cib, socket, ++this.lastClient, program);
  }

  /** Daemons exit when they lose the CIB manager. */
  private async requireCib(process: Process, program: string): Promise<LiveClient> {
    const cib = await connectWithRetry(() => this.openCib(process, program), process.clock);
    cib.onClosed(() => process.crash());
    return cib;
  }

  private membership(process: Process, pid: number): Membership {
    const membership = this.site.membership.connect(this.node.id, pid, process);
    process.onExit(() => membership.close());
    return this.isOld ? speakProtocol1(membership) : membership;
  }

  private async run(daemon: Daemon, process: Process, isRespawned: boolean): Promise<Service | undefined> {
    const { site, node } = this;
    const { random } = site;
    const pid = ++this.lastPid;
    const log = (text: string) => site.note(`${node.name} ${daemon} ${text}`);
    switch (daemon) {
      case 'cib': {
        const [membership, health] = [this.membership(process, pid), site.diskFaults.of(node.name)];
        this.cib = (await startCib(process, random, this.disk, this.runId, membership, pid, log, health)).driver;
        return undefined;
      }
      case 'fencer':
        return this.runFencer(process, pid);
      case 'executor':
        return executorDriver(node.name, process, site, (_address, _port, name) =>
          (site.remotes.get(name) as RemoteHost).connect(process, node.name),
        );
      case 'attributes': {
        const cib = await this.requireCib(process, 'pacemaker-attrd');
        return AttributesDriver.start({
          membership: this.membership(process, pid),
          pid,
          clock: process.clock,
          log() {},
          isRespawned,
          standAlone: false,
          findRemote: async (name) => (site.remotes.has(name) ? name : undefined),
          write: async (write) => {
            site.dampened.check(write);
            await cib.call(writeRequest(write));
          },
        });
      }
      case 'scheduler':
        return {
          request: (body) =>
            new Promise((resolve) => {
              const duration = random.between(1, random.chance(0.1) ? 2000 : 30);
              process.after(duration, () => resolve({ graph: calculate(body as SchedulingRequest) }));
            }),
        };
      case 'controller':
        this.controller = await this.runController(process, pid, isRespawned);
        return this.controller;
    }
  }

  private async runFencer(process: Process, pid: number): Promise<Service> {
    const { site, node } = this;
    const { fencing, cib, fenceAgentMs } = site.configuration;
    const traits = fencing === 'disk' ? { ...TRAITS, unfences: true, onTarget: ['on'] } : TRAITS;
    await this.requireCib(process, 'pacemaker-fenced');
    const membership = this.membership(process, pid);
    const fencer = await FakeFencer.start(process, membership, site.random, site.power, {
      async describe() {
        if (fenceAgentMs.metadata > 0)
          await new Promise<void>((done) => process.after(site.random.between(0, fenceAgentMs.metadata), done));
        return traits;
      },
      boot: this.isOld ? undefined : this.bootId,
      followsCib: true,
      panic: () => this.panic(),
      log(level, text) {
        if (level !== 'info' && !process.hasCrashed) site.note(`${node.name} fencer ${level}: ${text}`);
      },
    });
    fencer.driver.onEvent((event) => event.kind === 'fenced' && site.onFencingResult(event.action));
    // Operators change nothing that concerns the fencer, so it reads the initial CIB.
    const nodes = site.hosts.map(({ id, name }) => `<node id="${id}" uname="${name}"/>`);
    const reader = { node: node.name, now: process.clock.now(), watchdogSeconds: this.watchdogSeconds };
    const configuration = readConfiguration(parseXml(cib.replace('<nodes>', `$&${nodes.join('')}`)), reader);
    // It accepts requests before it has read the CIB.
    process.after(site.random.between(0, fenceAgentMs.metadata / 3), () => fencer.driver.configure(configuration));
    return fencer.driver;
  }

  private get watchdogSeconds(): number | undefined {
    return this.site.configuration.fencing === 'watchdog' ? SBD_WATCHDOG_TIMEOUT_MS / 1000 : undefined;
  }

  private get fencedMark(): FencedMark {
    const { fencedMarks } = this.site;
    const key = `${this.node.name} ${this.bootId}`;
    return {
      isSet: () => fencedMarks.has(key),
      set: (isFenced) => void (isFenced ? fencedMarks.add(key) : fencedMarks.delete(key)),
    };
  }

  /** The launcher exits with all daemons. It leaves the reset to sbd, if that runs. */
  private panic(): void {
    this.site.note(`${this.node.name} panics`);
    this.hasPanicked = true;
    this.launcher?.close();
    for (const process of this.processes.values()) process.crash();
    if (!this.watchdogSeconds) this.system.after(1, () => this.site.onReset(this.node.name));
  }

  private async runController(process: Process, pid: number, isRespawned: boolean): Promise<ControllerDriver> {
    const { site, node } = this;
    const { clock } = process;
    const cib = await this.requireCib(process, 'pacemaker-controld');
    const executor = executorOver(await connectWithRetry(() => this.connect(process, 'executor'), clock));
    executor.onClosed(() => process.crash());
    const scheduler = reconnecting(() => this.connect(process, 'scheduler'), clock);
    return ControllerDriver.start({
      clock,
      cib,
      executor,
      isRespawned,
      ...(!this.isOld && { boot: this.bootId, fencedMark: this.fencedMark }),
      watchdog: this.watchdogSeconds,
      membership: this.membership(process, pid),
      log(level, text) {
        if (!process.hasCrashed) site.note(`${node.name} ${level}: ${text}`);
      },
      uuid: () => `${String(site.random.below(1e8)).padStart(8, '0')}-0000-0000-0000-000000000000`,
      scheduler: async () => {
        const connection = await scheduler();
        return { ...connection, schedule: (request) => connection.request(request) };
      },
      fencer: reconnecting(async () => fencerOver(await this.connect(process, 'fencer')), clock),
      attributes: reconnecting(async () => attributesOver(await this.connect(process, 'attributes')), clock),
      exit: (status) => {
        if (process.hasCrashed) return;
        site.note(`${node.name} controller exits with ${status}`);
        if (status === PANIC) this.panic();
        this.isShuttingDown ||= status === 0 || status >= FATAL;
        process.crash();
      },
    });
  }
}
