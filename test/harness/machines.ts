import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { repository } from './repository.js';

/** What a machine has in the place of the files of this one. */
export interface Machine {
  /** Commands of `/usr/sbin` that are others there: where they lead, by name. */
  readonly commands: ReadonlyMap<string, string>;
  /** Texts of files, by path; each is there already on this machine. */
  readonly files?: ReadonlyMap<string, string>;
}

export interface Ran {
  readonly status: number;
  /** What it said on both outputs. */
  readonly output: string;
}

/** Empty at first on each machine, and its own. */
const OWN = [
  '/dev/shm',
  '/tmp',
  '/var/log',
  '/etc/corosync',
  '/etc/pacemaker',
  '/etc/booth',
  '/etc/init.d',
  '/var/lib/pcsd',
  '/var/lib/pacemaker',
  '/var/lib/corosync',
];
/**
 * Each machine has its own changes of these. Files that are mounted one by one would be gone as soon as somebody
 * replaces them on this machine.
 */
const CHANGED = ['/etc', '/usr/bin', '/usr/sbin'];
const PROJECT = repository(import.meta.dirname);
/** Milliseconds that a command may take. */
const COMMAND_TIMEOUT_MS = 300_000;

/**
 * Machines on one network, each with processes, files and a name of its own: for what has fixed places,
 * and for programs that end others by name. They live in the namespace of the test (`inNamespace`).
 */
export class Machines {
  private readonly inits = new Map<string, ChildProcess>();
  private readonly pids = new Map<string, number>();

  /** @param addresses by name */
  constructor(private readonly addresses: Readonly<Record<string, string>>) {
    ip('link', 'add', 'switch', 'type', 'bridge');
    ip('link', 'set', 'switch', 'up');
  }

  /** Switch one on. */
  async boot(name: string, { commands, files = new Map() }: Machine): Promise<void> {
    const address = this.addresses[name] as string;
    ip('netns', 'add', name);
    ip('link', 'add', name, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', name);
    ip('link', 'set', name, 'master', 'switch', 'up');
    ip('-n', name, 'addr', 'add', `${address}/24`, 'dev', 'eth0');
    for (const link of ['lo', 'eth0']) ip('-n', name, 'link', 'set', link, 'up');
    const hosts = Object.entries(this.addresses).map(([host, at]) => `${at} ${host}\n`);
    const all = new Map([...files, ['/etc/hosts', `127.0.0.1 localhost\n${hosts.join('')}`]]);
    const upper = (path: string): string => `/run/upper${path}`;
    const steps = [
      'mount --make-rprivate /',
      'mount -t tmpfs tmpfs /run',
      ...CHANGED.map((path) => `mkdir -p ${upper(path)} /run/work${path}`),
      ...[...commands].map(([command, path]) => `ln -s ${path} ${upper('/usr/sbin')}/${command}`),
      ...[...all].map(([path, text]) => {
        return `printf %s ${quoted(text)} > ${upper(path)} && chmod --reference=${path} ${upper(path)}`;
      }),
      ...CHANGED.map((path) => {
        return `mount -t overlay overlay -o lowerdir=${path},upperdir=${upper(path)},workdir=/run/work${path} ${path}`;
      }),
      // This project's programs stay where they are, also if that is below /tmp.
      `mkdir -p /run/project && mount --bind ${quoted(PROJECT)} /run/project`,
      ...OWN.map((path) => `mkdir -p ${path} && mount -t tmpfs tmpfs ${path}`),
      `mkdir -p ${quoted(PROJECT)} && mount --bind /run/project ${quoted(PROJECT)}`,
      'mkdir -p /run/lock /var/lib/pacemaker/cib /var/log/pacemaker /var/log/corosync /var/log/pcsd',
      'chown -R hacluster:haclient /var/lib/pacemaker /var/log/pacemaker',
      'chmod 1777 /dev/shm /tmp',
      `hostname ${name}`,
      'echo ready',
      'exec sleep infinity',
    ];
    // It ends with the test, however that ends.
    const words = [
      '--pdeathsig',
      'KILL',
      'ip',
      'netns',
      'exec',
      name,
      'unshare',
      '-m',
      '-u',
      '-i',
      '-p',
      '--fork',
      '--mount-proc',
      '--kill-child',
    ];
    const init = spawn('setpriv', [...words, 'sh', '-ec', steps.join('\n')], { stdio: ['ignore', 'pipe', 'inherit'] });
    this.inits.set(name, init);
    await new Promise<void>((resolve, reject) => {
      init.stdout.once('data', () => resolve());
      init.once('exit', () => reject(new Error(`${name} does not boot`)));
    });
    this.pids.set(name, Number(readFileSync(`/proc/${init.pid}/task/${init.pid}/children`, 'utf8')));
  }

  private words(name: string, command: readonly string[]): string[] {
    return ['-t', String(this.pids.get(name)), '-m', '-u', '-i', '-p', '-n', '-w/', '--', ...command];
  }

  /** Run a command to its end. */
  run(name: string, command: readonly string[]): Ran {
    const done = spawnSync('nsenter', this.words(name, command), { encoding: 'utf8', timeout: COMMAND_TIMEOUT_MS });
    return { status: done.status ?? 128, output: `${done.stdout}${done.stderr}` };
  }

  /** Start a program that goes on; what it says is in /run/output. */
  start(name: string, command: readonly string[]): ChildProcess {
    const logged = ['sh', '-c', 'exec "$@" >>/run/output 2>&1', 'sh', ...command];
    return spawn('nsenter', this.words(name, logged), { stdio: 'ignore' });
  }

  /** Switch all off, and take the network down: others may follow. */
  end(): void {
    for (const [name, init] of this.inits) {
      init.kill('SIGKILL');
      ip('link', 'del', name);
      ip('netns', 'del', name);
    }
    ip('link', 'del', 'switch');
  }
}

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
const ip = (...words: readonly string[]): string => execFileSync('ip', words, { encoding: 'utf8' });
