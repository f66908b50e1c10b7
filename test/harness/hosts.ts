import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { InitProcess } from './init-process.js';
import { bootSystemd, discardDisk, lastJournalLines } from './systemd.js';

export interface Outcome {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Hosts on one network, inside the namespace of the test. Each has processes, a name and files of its
 * own: what it writes below these folders stays with it. It is gone when the test's process is.
 */
export class Hosts {
  private readonly machines = new Map<string, Machine>();

  /**
   * @param addresses by name, with the length of the network's prefix
   * @param own the test's own on that network
   * @param init what starts on each: nothing but what the test starts itself, or systemd
   * @param prefix for the names of interfaces, so that several networks without systemd can have the same host names
   */
  constructor(
    private readonly addresses: Readonly<Record<string, string>>,
    own?: string,
    private readonly init: 'nothing' | 'systemd' = 'nothing',
    private readonly prefix = '',
  ) {
    const bridge = `${prefix}switch`;
    ip('link', 'add', bridge, 'type', 'bridge');
    ip('link', 'set', bridge, 'up');
    if (own !== undefined) ip('addr', 'add', own, 'dev', bridge);
    for (const [host, address] of Object.entries(addresses)) {
      const name = prefix + host;
      ip('netns', 'add', name);
      ip('link', 'add', name, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', name);
      ip('link', 'set', name, 'master', bridge, 'up');
      ip('-n', name, 'addr', 'add', address, 'dev', 'eth0');
      for (const link of ['lo', 'eth0']) ip('-n', name, 'link', 'set', link, 'up');
      this.boot(host);
    }
  }

  private boot(name: string): void {
    const machine = new Machine(name, this.prefix + name, this.init === 'systemd');
    this.machines.set(name, machine);
    const known = Object.entries(this.addresses).map(([host, address]) => `${address.split('/')[0]} ${host}\n`);
    machine.run(['sh', '-c', 'cat > /etc/hosts'], process.env, `127.0.0.1 localhost\n${known.join('')}`);
  }

  private machine(host: string): Machine {
    const found = this.machines.get(host);
    if (!found) throw new Error(`${host} is dead`);
    return found;
  }

  /**
   * Run a command on a host to its end.
   * @returns what it printed
   * @throws if it fails
   */
  run(host: string, command: readonly string[], env: NodeJS.ProcessEnv = process.env, input = ''): string {
    const machine = this.machine(host);
    try {
      return machine.run(command, env, input);
    } catch (error) {
      if (machine.first.isAlive || this.init !== 'systemd') throw error;
      throw new Error(`${host} has reset. Its journal ends with:\n${lastJournalLines(host)}`);
    }
  }

  /** Runs a command on a host without blocking the test. A failure is an outcome like any other. */
  async attempt(host: string, command: readonly string[], env: NodeJS.ProcessEnv): Promise<Outcome> {
    if (!this.isAlive(host)) return { status: 255, stdout: '', stderr: `${host} is powered off` };
    return this.machine(host).attempt(command, env);
  }

  /** Start a program on a host. */
  start(host: string, command: readonly string[], env: NodeJS.ProcessEnv = process.env): ChildProcess {
    return this.machine(host).start(command, env);
  }

  /** Who ends it ends the host. */
  firstProcess(host: string): number {
    return this.machine(host).first.pid;
  }

  /** Whether it has power: who resets itself has lost it for good. */
  isAlive(host: string): boolean {
    return this.machines.get(host)?.first.isAlive ?? false;
  }

  /** Pull a host's cable, or plug it in again. */
  link(host: string, state: 'up' | 'down'): void {
    ip('link', 'set', this.prefix + host, state);
  }

  /** Cut a host's power: its kernel does not forward or answer any more, either. */
  kill(host: string): void {
    this.link(host, 'down');
    this.machines.get(host)?.first.kill();
    this.machines.delete(host);
  }

  /** Switch a host on again: with systemd, it has the files that it had. */
  powerOn(host: string): void {
    this.link(host, 'up');
    this.boot(host);
  }

  /** Leave nothing running, and room for other hosts of the same names. */
  end(): void {
    for (const host of this.machines.keys()) this.kill(host);
    for (const host of Object.keys(this.addresses)) {
      ip('link', 'del', this.prefix + host);
      ip('netns', 'del', this.prefix + host);
      if (this.init === 'systemd') discardDisk(host);
    }
    ip('link', 'del', `${this.prefix}switch`);
  }
}

/** Folders in which a host changes what this machine has for itself alone. */
const LAYERED = ['/etc', '/root', '/var', '/usr/sbin'];

const SET_UP = `set -e
mount -t proc proc /proc
echo "$0" > /proc/sys/kernel/hostname
mount -t tmpfs tmpfs /mnt
for folder in ${LAYERED.join(' ')}; do
  mkdir -p /mnt$folder/upper /mnt$folder/work
  mount -t overlay overlay -o lowerdir=$folder,upperdir=/mnt$folder/upper,workdir=/mnt$folder/work $folder
done
for folder in /run /dev/shm; do mount -t tmpfs tmpfs $folder; done
chmod 1777 /dev/shm
mkdir -p /run/lock
# Who resets this host must not reset the machine
[ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger`;

/** The processes of a host: they end with its first one, and that when nobody holds its input any more. */
class Machine {
  readonly first: InitProcess;
  private readonly enter: readonly string[];

  constructor(name: string, network: string, hasSystemd: boolean) {
    this.first = new InitProcess(hasSystemd ? bootSystemd(name) : bootShell(network));
    this.enter = ['-t', String(this.first.pid), '-m', '-u', '-i', '-n', '-p'];
    if (!hasSystemd) this.run(['sh', '-c', SET_UP, name], process.env, '');
  }

  run(command: readonly string[], env: NodeJS.ProcessEnv, input: string): string {
    return execFileSync('nsenter', [...this.enter, ...command], { env, input, encoding: 'utf8' });
  }

  async attempt(command: readonly string[], env: NodeJS.ProcessEnv): Promise<Outcome> {
    const child = spawn('nsenter', [...this.enter, ...command], { env, stdio: ['ignore', 'pipe', 'pipe'] });
    const [stdout, stderr, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
    return { status: status ?? 128, stdout, stderr };
  }

  start(command: readonly string[], env: NodeJS.ProcessEnv): ChildProcess {
    return spawn('nsenter', [...this.enter, ...command], { env, stdio: 'ignore' });
  }
}

function bootShell(network: string): number {
  // A shell, not cat itself, as somebody has to bury processes whose parents have ended
  const command = ['unshare', '-m', '-u', '-i', '-p', '-f', 'sh', '-c', 'cat; exit'];
  const outer = spawn('ip', ['netns', 'exec', network, ...command], { stdio: ['pipe', 'ignore', 'ignore'] });
  outer.unref();
  return Number(execFileSync('sh', ['-c', FIRST_CHILD, String(outer.pid)], { encoding: 'utf8' }));
}

/** Waits for the first child of a process. */
const FIRST_CHILD = 'until pid=$(cat "/proc/$0/task/$0/children") && [ "$pid" ]; do sleep 0.01; done; echo $pid';

const ip = (...words: readonly string[]): string => execFileSync('ip', words, { encoding: 'utf8' });
