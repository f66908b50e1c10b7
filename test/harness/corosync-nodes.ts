import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { openCorosync } from '../../lib/clients/membership/corosync/corosync.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { loadNative } from '../../lib/os/ffi/native.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { corosyncConfiguration } from './corosync.js';

const ADDRESS = '10.9.8.1';
const CLONE_NEWNET = 0x40000000;
/** The timeout for an expected condition. */
const WAIT_TIMEOUT_MS = 60_000;

const networkOf = (node: number): string => `node${node}`;

/**
 * Real Corosync nodes on one bridge. Each has its own network namespace, because clients connect through abstract
 * sockets. Use it inside `inNamespace`, which cleans everything up.
 */
export class CorosyncNodes {
  private readonly running = new Map<number, ChildProcess>();

  private constructor(
    private readonly file: string,
    /** Runs an action in a node's network namespace. */
    private readonly inNetwork: <Result>(node: number, action: () => Promise<Result>) => Promise<Result>,
  ) {}

  /** Resolves when all nodes have joined. */
  static async start(count: number, directory: string, token = 1000): Promise<CorosyncNodes> {
    const nodes = Array.from({ length: count }, (_, index) => index + 1);
    // Each client connection adds an exit listener.
    process.setMaxListeners(0);
    ip(['link add bridge type bridge', 'link set bridge up']);
    for (const node of nodes) {
      const network = networkOf(node);
      ip([`netns add ${network}`, `link add ${network} type veth peer name eth0 netns ${network}`]);
      ip([`link set ${network} master bridge up`]);
      ip(['link set lo up', 'link set eth0 up', `address add 10.9.8.${node}/24 dev eth0`], network);
    }
    const file = `${directory}/corosync.conf`;
    writeFileSync(file, corosyncConfiguration(count, `${directory}/corosync.log`, { address: ADDRESS, token }));
    const cluster = new CorosyncNodes(file, await networkSwitch());
    // Clean up even if the test fails.
    process.once('exit', () => {
      for (const child of cluster.running.values()) child.kill('SIGKILL');
    });
    await Promise.all(nodes.map((node) => cluster.run(node)));
    const observer = await cluster.connect(1);
    await cluster.until('all nodes are together', () => observer.view.members.length === count);
    observer.close();
    return cluster;
  }

  /** Start a node; settles when it serves clients. */
  async run(node: number): Promise<void> {
    // Each node needs its own PID file in /run.
    const command = `mount -t tmpfs tmpfs /run && exec corosync -f -c ${this.file}`;
    const child = spawn('ip', ['netns', 'exec', networkOf(node), 'sh', '-c', command], { stdio: 'ignore' });
    this.running.set(node, child);
    (await this.connect(node)).close();
  }

  /** Open a client connection on a node. */
  async connect(node: number): Promise<Membership> {
    const open = () => this.inNetwork(node, () => openCorosync(systemClock));
    const joinThere =
      ({ join }: Membership): Membership['join'] =>
      (...group) =>
        this.inNetwork(node, () => join(...group));
    for (const end = Date.now() + WAIT_TIMEOUT_MS; ; await pause(20)) {
      const membership = await open().catch(() => undefined);
      // The view is empty until the first membership has formed.
      if (membership && membership.view.members.length > 0)
        return Object.create(membership, { join: { value: joinThere(membership) } });
      membership?.close();
      if (Date.now() > end) throw new Error(`node ${node} serves nobody`);
    }
  }

  processOf(node: number): number | undefined {
    return this.running.get(node)?.pid;
  }

  async signal(node: number, signal: NodeJS.Signals): Promise<void> {
    const child = this.running.get(node);
    child?.kill(signal);
    if (signal === 'SIGKILL' && child?.exitCode === null) await once(child, 'exit');
  }

  cut(node: number, off: boolean): void {
    ip([`link set ${networkOf(node)} ${off ? 'down' : 'up'}`]);
  }

  async until(what: string, holds: () => boolean): Promise<void> {
    for (const end = Date.now() + WAIT_TIMEOUT_MS; !holds(); await pause(5))
      if (Date.now() > end) throw new Error(`never came: ${what}`);
  }

  async close(): Promise<void> {
    await Promise.all([...this.running.keys()].map((node) => this.signal(node, 'SIGKILL')));
    for (const node of this.running.keys()) ip([`link delete ${networkOf(node)}`, `netns delete ${networkOf(node)}`]);
    ip(['link delete bridge']);
  }
}

function ip(commands: readonly string[], network?: string): void {
  const place = network === undefined ? [] : ['-n', network];
  const { status, stderr } = spawnSync('ip', [...place, '-batch', '-'], { input: commands.join('\n') });
  if (status !== 0) throw new Error(`ip ${commands.join('; ')}: ${stderr}`);
}

/** A thread is in one network namespace at a time. A connection stays in the one where it was opened. */
async function networkSwitch() {
  const setns = (await loadNative()).load('libc.so.6').func('int setns(int fd, int type)');
  const enter = (file: string) => {
    const fd = openSync(file, 'r');
    const status = setns(fd, CLONE_NEWNET);
    closeSync(fd);
    if (status !== 0) throw new Error(`cannot enter ${file}`);
  };
  const home = `/proc/${process.pid}/fd/${openSync('/proc/self/ns/net', 'r')}`;
  let last: Promise<unknown> = Promise.resolve();
  return <Result>(node: number, action: () => Promise<Result>): Promise<Result> => {
    const done = last.then(async () => {
      enter(`/run/netns/${networkOf(node)}`);
      try {
        return await action();
      } finally {
        enter(home);
      }
    });
    last = done.catch(() => {});
    return done;
  };
}
