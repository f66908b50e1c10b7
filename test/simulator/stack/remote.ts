import { CibError } from '../../../cib/result/error.js';
import { RemoteService } from '../../../daemon/executor/remote.js';
import { SecretSource } from '../../../lib/agents/secret-source.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { executorOver, type RemoteGreeting } from '../../../lib/clients/executor/live.js';
import type { RemoteExecutor } from '../../../lib/clients/executor/remote.js';
import { executorDriver } from '../agents.js';
import { connect, Process } from './process.js';
import type { Site } from './site.js';

/** A host that runs `pacemaker-remoted`. */
export class RemoteHost {
  private running: { readonly process: Process; readonly service: RemoteService } | undefined;

  /** The executors that are connected, the newest last. */
  private open: Process[] = [];
  private client: Process | undefined;
  /** The cluster node that has connected last to this boot, whether it still runs or not. */
  lastHost: string | undefined;

  /** @param hasPower a guest node has it while its virtual machine runs */
  constructor(
    readonly name: string,
    private readonly site: Site,
    private readonly hasPower: () => boolean,
  ) {}

  get isUp(): boolean {
    return this.running !== undefined;
  }

  /** Its `pacemaker-remoted`, while that runs. */
  get daemon(): Process | undefined {
    return this.running?.process;
  }

  /** The cluster node that has connected last, while its executor runs. Otherwise an earlier one that is connected. */
  get host(): string | undefined {
    return [...this.open, this.client].map((client) => this.nodeOf(client)).findLast((name) => name !== undefined);
  }

  private nodeOf(client: Process | undefined): string | undefined {
    return [...this.site.machines.values()].find(({ processes }) => processes.get('executor') === client)?.node.name;
  }

  isConnectedTo(host: string): boolean {
    return this.isUp && this.host === host && this.open.some((client) => this.nodeOf(client) === host);
  }

  boot(): void {
    if (this.running || !this.hasPower()) return;
    this.site.powerOn(this.name);
    this.lastHost = undefined;
    this.startDaemon();
  }

  /** Its daemon crashes, and systemd starts it again. */
  respawn(): void {
    if (!this.running) return;
    this.running.process.crash();
    this.startDaemon();
  }

  private startDaemon(): void {
    const process = new Process(this.site.timeline);
    this.open = [];
    const connect = () => this.openCib(process);
    const secrets = new SecretSource({ clock: process.clock, connect, isRemote: true, readFile: () => undefined });
    const driver = executorDriver(this.name, process, this.site, undefined, undefined, secrets);
    this.running = { process, service: new RemoteService(driver, () => {}) };
  }

  private async openCib(process: Process): Promise<LiveClient> {
    const machine = this.site.machineOf(this.host ?? '');
    if (!machine) throw new CibError('ENOTCONN');
    return machine.openCib(process, 'pacemaker-remoted', this.name);
  }

  powerOff(): void {
    this.running?.process.crash();
    this.running = undefined;
    this.site.reality.powerOff(this.name);
  }

  async connect(client: Process, host: string): Promise<RemoteExecutor> {
    if (!this.running) throw new CibError('ENOTCONN');
    this.client = client;
    this.lastHost = host;
    const connection = connect(client, this.running.process, this.running.service, this.site.random);
    const ping = () => connection.request<void>({ kind: 'agent', resource: '' });
    const greeting = await connection.request<RemoteGreeting>({ kind: 'greet' });
    const executor = executorOver(connection);
    const close = () => {
      this.open = this.open.filter((other) => other !== client);
      executor.close();
    };
    this.open.push(client);
    return { ...executor, ...greeting, ping, close, onShutdown() {} };
  }
}
