import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { pauseBeforeRetry } from '../eventually.js';
import { inNamespace } from '../namespace.js';
import { Terminal } from '../pty.js';
import { QUICK_KEY_EXCHANGE } from '../ssh.js';
import { Container } from './container.js';
import { debianImage } from './image.js';
import type { Machine } from './machine.js';
import { addressOf, GATEWAY, ip } from './network.js';
import { fenceAgent, PowerSwitch } from './power-switch.js';

export { addressOf, GATEWAY };

/** For how long and how often `until` tries. */
const POLLING = { timeoutMs: 180_000, intervalMs: 250 };
const LOGIN = {
  HOME: '/root',
  USER: 'root',
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
};

/**
 * Guards a test file that boots hosts: builds the image, then runs the file again in a network namespace.
 * @param packages further Debian packages in the image
 * @param prepare other work that needs the network
 * @param programs further programs that the test needs on this machine
 */
export const withDebianHosts = (
  packages: readonly string[] = [],
  prepare?: () => void,
  programs: readonly string[] = [],
): boolean =>
  inNamespace(['mmdebstrap', 'dpkg-deb', 'nft', ...programs], () => {
    debianImage(packages);
    prepare?.();
  });

/**
 * Fresh Debian hosts with systemd: node1 at 192.168.1.1, and so on. They reach each other and the test, nothing
 * else. The test's process serves their fence device, `fence_power`, so it must not block for long.
 */
export class DebianHosts {
  readonly names: readonly string[];
  /** What the fence device did, in order: `reboot node2`. */
  readonly fenced: string[] = [];
  /** When it last acted, by `performance.now`. */
  fencedAt = 0;
  /** Whether a host that is fenced with `reboot` boots again by itself. */
  bootsAfterFencing = true;
  /** The fence device waits for this before it acts. */
  fencingAllowed = Promise.resolve();
  readonly powerSwitch: PowerSwitch;
  private readonly machines: ReadonlyMap<string, Machine>;
  /** The last power operation of each host: they run one at a time. */
  private readonly operations = new Map<string, Promise<void>>();

  private constructor(
    count: number,
    machineFor: (host: string) => Machine,
    private readonly polling: typeof POLLING,
  ) {
    this.names = Array.from({ length: count }, (_, index) => `node${index + 1}`);
    ip('link add switch address 02:00:00:00:00:fe up type bridge');
    ip(`address add ${GATEWAY}/24 dev switch`);
    this.machines = new Map(this.names.map((host) => [host, machineFor(host)]));
    this.powerSwitch = new PowerSwitch(this, GATEWAY);
  }

  /** @param packages as given to `withDebianHosts` */
  static start(count: number, packages: readonly string[] = []): Promise<DebianHosts> {
    const image = debianImage(packages);
    return DebianHosts.startOn(count, (host) => new Container(host, image));
  }

  static async startOn(count: number, machineFor: (host: string) => Machine, polling = POLLING): Promise<DebianHosts> {
    const hosts = new DebianHosts(count, machineFor, polling);
    await hosts.each((host) => hosts.firstBoot(host));
    return hosts;
  }

  private async firstBoot(host: string): Promise<void> {
    const addresses = this.names.map((name) => `${addressOf(name)} ${name}\n`).join('');
    await this.boot(host);
    await this.write(host, '/etc/hosts', `127.0.0.1 localhost\n${addresses}`);
    await this.write(host, '/etc/ssh/ssh_config.d/test.conf', `${QUICK_KEY_EXCHANGE}\n`);
    await this.write(host, '/usr/sbin/fence_power', fenceAgent(GATEWAY), '755');
  }

  /** Boots a container with a fresh disk and new SSH host keys. */
  async reinstall(host: string): Promise<void> {
    await this.crash(host);
    this.machine(host).discard();
    await this.firstBoot(host);
    await this.run(host, 'rm /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl restart ssh');
  }

  each = <Result>(task: (host: string) => Promise<Result>): Promise<Result[]> => Promise.all(this.names.map(task));

  private machine(host: string): Machine {
    const machine = this.machines.get(host);
    if (!machine) throw new Error(`unknown host '${host}'`);
    return machine;
  }

  isOn = (host: string): boolean => this.machine(host).isOn;

  private commandLine(host: string, script: string): [string, ...string[]] {
    return this.machine(host).commandLine(['bash', '--norc', '-ec', `exec 2>&1; cd; ${script}`]);
  }

  /** Runs a script with `bash -e` in /root. The output includes stderr. */
  async attempt(
    host: string,
    script: string,
    input: string | Buffer = '',
  ): Promise<{ status: number; output: string }> {
    if (!this.isOn(host)) return { status: 255, output: `${host} is off` };
    const [program, ...args] = this.commandLine(host, script);
    const child = spawn(program, args, { env: LOGIN, stdio: ['pipe', 'pipe', 'ignore'] });
    child.stdin.on('error', () => {}).end(input);
    // A host that shuts down stops all its processes. nsenter then stops too, and would never reap its child.
    const waking = setInterval(() => child.kill('SIGCONT'), 1000).unref();
    const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'exit')]);
    clearInterval(waking);
    return { status: status ?? 255, output };
  }

  /**
   * @returns the output
   * @throws if the script fails
   */
  async run(host: string, script: string, input?: string | Buffer): Promise<string> {
    const { status, output } = await this.attempt(host, script, input);
    if (status !== 0) throw new Error(`${host}# ${script}\n${output}\nexit status ${status}`);
    return output;
  }

  /**
   * Repeats a script until its output matches or, without a pattern, until it succeeds.
   * @throws on timeout
   */
  async until(host: string, script: string, expected?: RegExp): Promise<string> {
    for (const start = performance.now(); ; await pauseBeforeRetry(start, this.polling.intervalMs)) {
      const { status, output } = await this.attempt(host, script);
      if (expected ? expected.test(output) : status === 0) return output;
      if (performance.now() > start + this.polling.timeoutMs)
        throw new Error(`${host}# ${script}\n${output}\nexpected: ${expected ?? 'success'}`);
    }
  }

  /** Runs a script on a terminal. */
  terminal = (host: string, script: string): Terminal =>
    new Terminal(this.commandLine(host, script), { env: LOGIN, cwd: '/', columns: 200 });

  async write(host: string, path: string, content: string | Buffer, mode = '644'): Promise<void> {
    await this.run(host, `mkdir -p "$(dirname '${path}')"; cat > '${path}'; chmod ${mode} '${path}'`, content);
  }

  upload = (host: string, file: string, path: string): Promise<void> => this.write(host, path, readFileSync(file));

  private enqueue(host: string, operation: () => Promise<void>): Promise<void> {
    const done = (this.operations.get(host) ?? Promise.resolve()).then(operation);
    this.operations.set(host, done);
    return done;
  }

  /** Powers a host on, unless it is on. It keeps its disk, but gets a new network stack. */
  boot = (host: string): Promise<void> =>
    this.enqueue(host, async () => {
      if (!this.isOn(host)) await this.machine(host).powerOn();
    });

  /** Cuts a host's power. */
  crash = (host: string): Promise<void> =>
    this.enqueue(host, async () => {
      this.machine(host).powerOff();
      await this.poweredOff(host);
    });

  /** Suspends all processes of a host until it loses power. */
  freeze(host: string): void {
    const machine = this.machine(host);
    if (!machine.freeze) throw new Error(`${host} cannot be frozen`);
    machine.freeze();
  }

  /** Shuts a host down cleanly and boots it. */
  async reboot(host: string): Promise<void> {
    await this.attempt(host, 'systemctl --no-block start poweroff.target');
    await this.poweredOff(host);
    await this.boot(host);
  }

  /** Runs a task during which hosts reboot themselves: a container ends then, and has to be booted from outside. */
  async withReboots<Result>(task: () => Promise<Result>): Promise<{ result: Result; rebooted: string[] }> {
    const rebooted: string[] = [];
    let isDone = false;
    const watch = async (host: string) => {
      for (; !isDone; await sleep(this.polling.intervalMs)) {
        if (this.isOn(host)) continue;
        rebooted.push(host);
        await this.boot(host);
      }
    };
    const [result] = await Promise.all([task().finally(() => (isDone = true)), this.each(watch)]);
    return { result, rebooted };
  }

  async fence(host: string, action: 'off' | 'reboot'): Promise<void> {
    await this.fencingAllowed;
    this.fenced.push(`${action} ${host}`);
    await this.crash(host);
    this.fencedAt = performance.now();
    if (action === 'reboot' && this.bootsAfterFencing) void this.boot(host);
  }

  /**
   * Waits until a host is off.
   * @throws on timeout
   */
  async poweredOff(host: string): Promise<void> {
    for (const deadline = performance.now() + this.polling.timeoutMs; this.isOn(host); await sleep(10))
      if (performance.now() > deadline) throw new Error(`${host} is still on`);
  }

  /** Partitions the network into these hosts and the rest, also across boots. All still reach the fence device. */
  cut(...hosts: readonly string[]): void {
    for (const [host, machine] of this.machines)
      machine.block(this.names.filter((peer) => hosts.includes(peer) !== hosts.includes(host)));
  }

  heal = (): void => this.cut();

  /** The end of each host's cluster log, for the report of a failed test. */
  async logs(lines = 60): Promise<string> {
    const script = `journalctl -q -n ${lines} -u pacemaker -u pacemaker_remote -u pcsd`;
    return (await this.each(async (host) => (await this.attempt(host, script)).output)).join('\n');
  }

  async end(): Promise<void> {
    this.bootsAfterFencing = false;
    this.powerSwitch.close();
    await this.each(this.crash);
    for (const machine of this.machines.values()) machine.discard();
    ip('link delete switch');
  }
}
