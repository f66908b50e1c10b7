import { spawn, spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CibError } from '../../cib/result/error.js';
import { type ControllerStatus, connectController } from '../clients/controller/controller.js';
import { connectLauncher } from '../clients/launcher/launcher.js';
import { IGNORED_NODES } from '../clients/membership/administration.js';
import { openAdministration } from '../clients/membership/open.js';
import { withClient } from '../clients/with-client.js';
import { valueIn } from '../corosync/document.js';
import { readConfiguration } from '../hosts/corosync/file.js';
import { nodeNamed } from '../hosts/corosync/nodes.js';
import type { Environment } from '../os/environment.js';
import { withDirectoryLock } from '../os/fs/directory-lock.js';
import { NODE_MARK } from '../os/lab.js';
import { commandFor, startDaemon } from '../os/processes/subdaemon.js';
import { systemClock as clock } from '../os/time/clock.js';
import { recordPowerOff } from './copy/faults.js';
import { untilDeparted } from './departure.js';
import { CLIENT, type LabKind, LabLayout, ON_LOOPBACK } from './layout.js';
import { Machines } from './machines.js';
import { closePage, hasPage, openPage } from './page.js';
import { freePort, takenPorts } from './ports.js';
import { killNode, killNodes, processesOf, runsProgram, signalNode } from './processes.js';

export interface LabNodeStatus {
  readonly node: string;
  readonly state: 'down' | 'starting' | 'frozen' | 'running';
  /** Absent if the controller does not answer. */
  readonly controller?: ControllerStatus | undefined;
}

const ENGINE = 'corosync';
const LAUNCHER = 'pacemakerd';
const REMOTE_DAEMON = 'pacemaker-remoted';

const POLL_INTERVAL_MS = 25;
const FROZEN_TIMEOUT_MS = 1000;
/** Generous, so that only a frozen node times out: without the reload, a new node cannot join. */
const RELOAD_TIMEOUT_MS = 15_000;

/** Loopback nodes share the host's name, so Bash's prompt gets the node's name as a prefix. */
const promptFor = (node: string): Environment => ({ PROMPT_COMMAND: `PS1="(${node}) \${PS1#(${node}) }"` });

/** A cluster on this host. Its nodes are ordinary processes, or run in their own namespaces. */
export class Lab {
  readonly layout: LabLayout;
  private readonly machines: Machines;

  constructor(
    directory: string,
    readonly env: Environment,
  ) {
    this.layout = new LabLayout(directory);
    this.machines = new Machines(this.layout, env);
  }

  private get usesNamespaces(): boolean {
    return this.layout.settings.netns;
  }

  get nodes(): readonly string[] {
    return this.layout.settings.nodes;
  }

  /** The cluster nodes, plus the remote and guest nodes of a lab copy. */
  get allNodes(): readonly string[] {
    return this.layout.copy?.nodes ?? this.nodes;
  }

  /** @throws CibError `ENXIO` if there is no such node */
  check(node: string): string {
    if (!this.allNodes.includes(node)) throw new CibError('ENXIO', `the lab has no node ${node}`);
    return node;
  }

  /**
   * Starts all stopped nodes. Creates the lab, with `count` nodes, if it does not exist.
   * @param kind unchanged if absent
   */
  async up(count: number | undefined, kind?: LabKind): Promise<readonly string[]> {
    const { directory } = this.layout;
    const before = this.layout.exists ? this.layout.settings : { nodes: [], port: freePort(directory), ...ON_LOOPBACK };
    const { netns, engine } = kind ?? before;
    const known = before.nodes;
    const wanted = Math.max(known.length, count ?? (known.length || 3));
    const { copy } = this.layout;
    const nodes = [...known];
    for (let number = known.length + 1; nodes.length < wanted; number++)
      if (!copy?.nodes.includes(`node${number}`)) nodes.push(`node${number}`);
    const changesKind = netns !== before.netns || engine !== before.engine;
    const isUp = (copy?.nodes ?? known).some((node) => this.runs(node));
    if (changesKind && copy) throw new CibError('EINVAL', 'a copy of a cluster cannot run with --netns or --engine');
    if (changesKind && isUp)
      throw new CibError('EBUSY', "the lab is running in a different mode: run 'crm lab down' first");
    // Another lab may have taken the port while this one was down.
    const isPortTaken = !isUp && !hasPage(directory) && takenPorts().has(before.port);
    const port = isPortTaken ? freePort(directory) : before.port;
    const isChanged =
      changesKind || isPortTaken || nodes.length > known.length || this.layout.unconfiguredAmong(nodes).length > 0;
    if (isChanged) this.layout.write({ ...before, nodes, port, netns, engine });
    else if (!copy) this.layout.linkAgents();
    if (!isUp) this.layout.distributeSecrets();
    if (netns) this.machines.open();
    if (isChanged) this.reload();
    if (copy && !isUp) await this.heal();
    for (const { name, container } of copy?.cluster.remotes ?? []) if (container === undefined) await this.start(name);
    for (const node of nodes) await this.start(node);
    return nodes;
  }

  /** Reloads corosync.conf through one running node, which notifies the others. */
  private reload(): void {
    for (const node of this.nodes.filter((each) => this.runs(each))) {
      const [file = '', ...args] = this.commandOn(node, [...commandFor('corosync-cfgtool'), '-R']);
      if (spawnSync(file, args, { stdio: 'ignore', timeout: RELOAD_TIMEOUT_MS }).status === 0) return;
    }
  }

  /** Starts the cluster on a node. If its membership engine is not running, the node is rebooted. */
  async start(node: string): Promise<void> {
    const directory = this.layout.nodeDirectory(this.check(node));
    mkdirSync(directory, { recursive: true });
    // Locked, because a fence device and an operator may try to start the node at the same time.
    await withDirectoryLock(directory, () => this.startMissing(node, directory));
    while (this.usesNamespaces && this.machines.isBooting(node)) await sleep(POLL_INTERVAL_MS);
  }

  private startMissing(node: string, directory: string): void {
    const isOn = runsProgram(directory, ENGINE);
    if (runsProgram(directory, isOn ? LAUNCHER : REMOTE_DAEMON) && (isOn || !this.nodes.includes(node))) return;
    if (!isOn && this.runs(node)) this.kill(node);
    for (const part of ['run', 'log']) mkdirSync(join(directory, part), { recursive: true });
    const output = openSync(this.layout.outputFile(node), 'a', 0o640);
    if (isOn) this.launch(node, output);
    else if (this.usesNamespaces) this.machines.boot(node, output);
    else this.startDaemons(node, output);
    closeSync(output);
  }

  /** Starts Pacemaker on a node whose membership engine is running. */
  private launch(node: string, output: number): void {
    const mark = `${NODE_MARK}=${this.layout.nodeDirectory(node)}`;
    const [file = '', ...args] = this.commandOn(node, ['env', mark, ...commandFor(LAUNCHER)]);
    spawn(file, args, { stdio: ['ignore', output, output], detached: true }).unref();
  }

  private startDaemons(node: string, output: number): void {
    const environment = { ...this.layout.environment(node, this.env), [NODE_MARK]: this.layout.nodeDirectory(node) };
    const endpoint = this.layout.copy?.endpointOf(node);
    if (endpoint) {
      const listening = { PCMK_remote_address: endpoint.host, PCMK_remote_port: String(endpoint.port) };
      startDaemon(REMOTE_DAEMON, () => {}, { environment: { ...environment, ...listening }, output }).unref();
      return;
    }
    for (const [name, ...args] of [[ENGINE, '-f'], [LAUNCHER]] as const)
      startDaemon(name, () => {}, { args, environment, output }).unref();
  }

  /** Shuts a node down cleanly: its resources move away first. */
  async stop(node: string): Promise<void> {
    const directory = this.layout.nodeDirectory(this.check(node));
    this.thaw(node);
    if (!this.nodes.includes(node)) {
      signalNode(directory, 'SIGTERM');
      while (this.runs(node)) await sleep(POLL_INTERVAL_MS);
      return;
    }
    try {
      const launcher = await connectLauncher(this.layout.environment(node, this.env), 'crm');
      const ended = new Promise<void>((resolve) => launcher.onClosed(resolve));
      await launcher.shutDown();
      await ended;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
    }
    signalNode(directory, 'SIGTERM');
    // Otherwise an immediate start would mistake the exiting engine for a running one.
    while (runsProgram(directory, ENGINE)) await sleep(POLL_INTERVAL_MS);
    const others = (await this.status()).filter(({ state }) => state === 'running');
    await Promise.all(others.map((other) => untilDeparted(node, this.layout.environment(other.node, this.env))));
  }

  /** Powers off a node. Only its disk is kept. */
  kill(node: string): void {
    const directory = this.layout.nodeDirectory(this.check(node));
    killNode(directory);
    if (this.usesNamespaces) this.machines.unplug(node);
    const { copy } = this.layout;
    if (copy?.isPowered(node)) {
      for (const { name } of copy.cluster.remotes) if (name !== node && copy.hostOf(name) === node) this.kill(name);
      recordPowerOff(copy, node);
    }
    rmSync(join(directory, 'run'), { recursive: true, force: true });
  }

  freeze(node: string): void {
    signalNode(this.layout.nodeDirectory(this.check(node)), 'SIGSTOP');
  }

  thaw(node: string): void {
    signalNode(this.layout.nodeDirectory(this.check(node)), 'SIGCONT');
  }

  /**
   * A command line that runs a program on a node, or on the client.
   * @param directory the working directory on a node that has its own mounts
   */
  commandOn(node: string, program: readonly string[], directory?: string): readonly string[] {
    const { layout, env, usesNamespaces } = this;
    if (!(usesNamespaces && node === CLIENT)) this.check(node);
    const settings = usesNamespaces
      ? layout.environmentOnMachine(node, env)
      : { ...layout.environment(node, env), ...promptFor(node) };
    const assignments = Object.entries(settings).flatMap(([name, value]) =>
      value === undefined ? [] : `${name}=${value}`,
    );
    return [...(usesNamespaces ? this.machines.enter(node, directory) : []), 'env', '-i', ...assignments, ...program];
  }

  /** Like `commandOn`, for a shell command line. Undefined if the host is not a node that this process can enter. */
  reach(host: string, line: string): readonly string[] | undefined {
    if (!this.allNodes.includes(host) || !this.seesAllNodes) return undefined;
    return this.commandOn(host, ['sh', '-c', line]);
  }

  /** Splits the network. A single named node is isolated. If several are named, all but the first are split off. */
  async cut(nodes: readonly string[]): Promise<{ readonly near: readonly string[]; readonly far: readonly string[] }> {
    const far = nodes.map((node) => this.check(node)).slice(nodes.length > 1 ? 1 : 0);
    const near = this.nodes.filter((node) => !far.includes(node));
    if (near.length === 0) throw new CibError('EINVAL', 'each partition needs at least one node');
    if (this.usesNamespaces) {
      this.machines.plug(far);
      return { near, far };
    }
    const { copy } = this.layout;
    if (copy) {
      await copy.change(({ cuts }) => ({ cuts: [...cuts, far] }));
      return { near, far };
    }
    const block = (side: readonly string[], other: readonly string[]) =>
      side.map((node) =>
        this.ignore(node, (before) => [...new Set([...before, ...other.map((one) => this.idOf(one))])]),
      );
    await Promise.all([...block(near, far), ...block(far, near)]);
    return { near, far };
  }

  async heal(): Promise<void> {
    const { copy } = this.layout;
    if (copy) await copy.change(() => ({ cuts: [] }));
    else if (this.usesNamespaces) this.machines.plug('together');
    else await Promise.all(this.nodes.map((node) => this.ignore(node, () => [])));
  }

  /** A node that was removed and added again may have a new ID. */
  private idOf(node: string): string {
    const root = readConfiguration(this.layout.environment(node, this.env));
    const found = nodeNamed(root, node);
    return (found && valueIn(found, 'nodeid')) ?? '';
  }

  /** Makes a node's engine drop packets from these nodes. A restart clears the list. */
  private async ignore(node: string, change: (before: readonly string[]) => readonly string[]): Promise<void> {
    if (!this.runs(node)) return;
    await withClient(openAdministration(this.layout.environment(node, this.env), 'crm'), async (engine) => {
      const before = (await engine.get(IGNORED_NODES))?.value ?? '';
      const value = change(before.split(' ').filter(Boolean)).join(' ');
      await engine.set(IGNORED_NODES, { type: 'str', value });
    });
  }

  /**
   * Serves the lab's web UI.
   * @returns a single-use login link
   */
  page(): Promise<string> {
    return openPage(this.layout, this.env);
  }

  /** Kills all nodes, and keeps their files. */
  down(): void {
    closePage(this.layout.directory);
    const { copy } = this.layout;
    // A power switch that is still running could start a node again.
    if (copy) killNodes([copy.directory, ...copy.nodes.map((node) => copy.nodeDirectory(node))]);
    for (const node of this.allNodes) this.kill(node);
    if (this.usesNamespaces) this.machines.close();
  }

  /** Kills all nodes, and deletes their files. */
  destroy(): void {
    if (!this.layout.exists) return;
    this.down();
    this.layout.remove();
  }

  async status(): Promise<readonly LabNodeStatus[]> {
    return Promise.all(this.nodes.map((node) => this.statusOf(node)));
  }

  /** The status of the remote and guest nodes of a copy. */
  remoteStatus(): readonly LabNodeStatus[] {
    return this.allNodes
      .slice(this.nodes.length)
      .map((node) => ({ node, state: this.runs(node) ? 'running' : 'down' }));
  }

  private async statusOf(node: string): Promise<LabNodeStatus> {
    try {
      const client = await connectController(this.layout.environment(node, this.env), 'crm');
      const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, FROZEN_TIMEOUT_MS, undefined).unref());
      // An open request would keep this process alive.
      const controller = await Promise.race([client.status(), timeout]).finally(() => client.close());
      return controller ? { node, state: 'running', controller } : { node, state: 'frozen' };
    } catch (error) {
      if (error instanceof CibError) return { node, state: this.runs(node) ? 'starting' : 'down' };
      throw error;
    }
  }

  /**
   * Waits until all nodes have joined and the DC is idle.
   * @throws CibError `ETIME`
   */
  async waitForIdle(timeoutMs: number): Promise<void> {
    for (const end = clock.monotonic() + timeoutMs; clock.monotonic() < end; ) {
      const states = (await this.status()).map(({ controller }) => controller?.state);
      const isSettled = states.every((state) => state === 'S_IDLE' || state === 'S_NOT_DC');
      // A node that has not found the others yet is its own DC.
      if (isSettled && states.filter((state) => state === 'S_IDLE').length === 1) return;
      await sleep(POLL_INTERVAL_MS);
    }
    const states = (await this.status()).map(({ node, state, controller }) => `${node}: ${controller?.state ?? state}`);
    throw new CibError(
      'ETIME',
      `the lab did not become idle within ${timeoutMs / 1000} s (${states.join(', ')}): see the logs in ` +
        `${this.layout.directory}`,
      {},
      this.nodes.flatMap((node) => logTail(this.layout, node)),
    );
  }

  /** Whether the processes of all nodes are visible. False inside a node's PID namespace. */
  get seesAllNodes(): boolean {
    return !this.usesNamespaces || this.machines.isOutside;
  }

  /** Whether a node has a running process. */
  runs(node: string): boolean {
    return processesOf(this.layout.nodeDirectory(this.check(node))).length > 0;
  }
}

const LOG_TAIL_LINES = 8;

/** The last lines of a node's logs. Startup errors include them, because a script may delete the lab afterwards. */
function logTail(layout: LabLayout, node: string): string[] {
  return [layout.outputFile(node), layout.logFile(node)].filter(existsSync).flatMap((file) => {
    const lines = readFileSync(file, 'utf8').split('\n').filter(Boolean).slice(-LOG_TAIL_LINES);
    return lines.length === 0 ? [] : [`${file}:`, ...lines.map((line) => `  ${line}`)];
  });
}
