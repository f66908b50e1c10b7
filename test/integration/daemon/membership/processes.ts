/** Real processes of the embedded engine on one host, in a network namespace if possible. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connectDaemon } from '../../../../lib/clients/connection.js';
import { embeddedMembership } from '../../../../lib/clients/membership/embedded.js';
import type { Membership } from '../../../../lib/clients/membership/membership.js';

const COROSYNC = [process.execPath, fileURLToPath(new URL('../../../../main.js', import.meta.url)), 'corosync'];
/** The timeout for an expected condition, long enough for a busy machine. */
const WAIT_TIMEOUT_MS = 60_000;

export interface ProcessOptions {
  readonly nodes?: number;
  readonly token?: number;
  /** Used without a network namespace, where concurrent tests need different ports. */
  readonly firstPort?: number;
  /** `netmtu`, in bytes. */
  readonly mtu?: number | undefined;
  /** More lines for the quorum section. */
  readonly quorum?: string;
  /** The engine's command; by default, it runs on Node.js. */
  readonly command?: readonly string[];
}

/** A network namespace in which a node's address can be removed. */
class Network {
  private constructor(
    readonly prefix: readonly string[],
    private readonly holder: ChildProcess,
  ) {}

  /** @returns undefined if this user may not create one */
  static async make(): Promise<Network | undefined> {
    const holder = spawn('unshare', ['-n', 'sh', '-c', 'ip link set lo up && echo up && exec sleep 100000'], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const isUp = await new Promise<boolean>((resolve) => {
      holder.stdout?.once('data', () => resolve(true));
      holder.once('exit', () => resolve(false));
      holder.once('error', () => resolve(false));
    });
    return isUp ? new Network(['nsenter', '-t', String(holder.pid), '-n'], holder) : undefined;
  }

  address(action: 'add' | 'del', node: number): void {
    const [file = '', ...args] = [...this.prefix, 'ip', 'address', action, `10.9.9.${node}/32`, 'dev', 'lo'];
    spawnSync(file, args);
  }

  close(): void {
    this.holder.kill('SIGKILL');
  }
}

export class Processes {
  readonly directory = mkdtempSync(join(tmpdir(), 'corosync-'));
  private readonly running = new Map<number, ChildProcess>();
  private readonly memberships: Membership[] = [];

  private constructor(
    readonly nodes: readonly number[],
    private readonly network: Network | undefined,
    private readonly options: ProcessOptions,
  ) {}

  static async start(options: ProcessOptions = {}): Promise<Processes> {
    const nodes = Array.from({ length: options.nodes ?? 3 }, (_, index) => index + 1);
    const processes = new Processes(nodes, await Network.make(), options);
    // Clean up even if the test fails.
    process.once('exit', () => processes.end());
    for (const node of nodes) processes.network?.address('add', node);
    writeFileSync(join(processes.directory, 'corosync.conf'), processes.configuration());
    await Promise.all(nodes.map((node) => processes.run(node)));
    const observer = await processes.connect(1);
    await processes.until('all nodes are together', () => observer.view.members.length === nodes.length);
    return processes;
  }

  /** Whether nodes can be isolated, which needs a network namespace. */
  get canCut(): boolean {
    return this.network !== undefined;
  }

  /** Start a node; settles when it serves clients. */
  async run(node: number): Promise<void> {
    const file = join(this.directory, 'corosync.conf');
    const engine = [...(this.options.command ?? COROSYNC), '-f', '-c', file];
    const [command = '', ...args] = [...(this.network?.prefix ?? []), ...engine];
    const child = spawn(command, args, { env: this.environment(node), stdio: ['ignore', 'ignore', 'pipe'] });
    this.running.set(node, child);
    let log = '';
    await new Promise<void>((resolve, reject) => {
      child.stderr?.on('data', (text) => {
        log += text;
        if (log.includes('listening on')) resolve();
      });
      child.once('exit', (code) => reject(new Error(`node ${node} ended with ${code}: ${log}`)));
    });
  }

  /** For processes that belong to a node. */
  environment(node: number): NodeJS.ProcessEnv {
    const METRONOME_DIR = join(this.directory, String(node));
    return { ...process.env, METRONOME_ENGINE: 'embedded', METRONOME_DIR, METRONOME_NODE: `node${node}` };
  }

  async connect(node: number): Promise<Membership> {
    const connection = await connectDaemon('membership', this.environment(node), 'test');
    const membership = await embeddedMembership(connection, process.pid);
    this.memberships.push(membership);
    return membership;
  }

  async signal(node: number, signal: NodeJS.Signals): Promise<void> {
    const child = this.running.get(node);
    child?.kill(signal);
    if (signal === 'SIGSTOP' || signal === 'SIGCONT' || child?.exitCode !== null) return;
    await new Promise((resolve) => child.once('exit', resolve));
  }

  cut(node: number, off: boolean): void {
    this.network?.address(off ? 'del' : 'add', node);
  }

  async until(what: string, holds: () => boolean): Promise<void> {
    for (const end = Date.now() + WAIT_TIMEOUT_MS; !holds(); await pause(5))
      if (Date.now() > end) throw new Error(`never came: ${what}`);
  }

  processOf(node: number): number | undefined {
    return this.running.get(node)?.pid;
  }

  async close(): Promise<void> {
    for (const membership of this.memberships) membership.close();
    this.end();
  }

  private end(): void {
    for (const child of this.running.values()) child.kill('SIGKILL');
    this.network?.close();
    rmSync(this.directory, { recursive: true, force: true });
  }

  private configuration(): string {
    const { token = 2000, quorum = '', mtu, firstPort = 5701 } = this.options;
    const node = (id: number) => {
      const address = this.network
        ? `ring0_addr: 10.9.9.${id}`
        : `ring0_addr: 127.0.0.1\n ring0_port: ${firstPort + id - 1}`;
      return `node {\n ${address}\n nodeid: ${id}\n name: node${id}\n}\n`;
    };
    return `totem {
 version: 2
 cluster_name: test
 token: ${token}
 token_coefficient: 0
 ${mtu === undefined ? '' : `netmtu: ${mtu}`}
 key: ${'k'.repeat(200)}
}
nodelist {
${this.nodes.map(node).join('')}}
quorum {
 provider: corosync_votequorum
 ${quorum}
}
`;
  }
}
