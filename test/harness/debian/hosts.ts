import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { inNamespace } from '../namespace.js';
import { Terminal } from '../pty.js';
import { bootImage, discardDisk } from '../systemd.js';
import { debianImage } from './image.js';
import { fenceAgent, servePowerSwitch } from './power-switch.js';

const NETWORK = '192.168.1';
/** The test's own address on the hosts' network. It is also their default gateway and their power switch. */
export const GATEWAY = `${NETWORK}.254`;
const WAIT_TIMEOUT_MS = 180_000;
const POLL_INTERVAL_MS = 250;
const LOGIN = {
  HOME: '/root',
  USER: 'root',
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
};

const ip = (words: string): string => execFileSync('ip', words.split(' '), { encoding: 'utf8' });
const numberOf = (host: string): string => host.slice('node'.length);
const macOf = (host: string): string => `02:00:00:00:00:${numberOf(host).padStart(2, '0')}`;
export const addressOf = (host: string): string => `${NETWORK}.${numberOf(host)}`;

/**
 * Guards a test file that boots hosts: builds the image, then runs the file again in a network namespace.
 * @param packages further Debian packages in the image
 * @param prepare other work that needs the network
 */
export const withDebianHosts = (packages: readonly string[] = [], prepare?: () => void): boolean =>
  inNamespace(['mmdebstrap', 'dpkg-deb', 'nft'], () => {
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
  /** Whether a host that is fenced with `reboot` boots again by itself. */
  bootsAfterFencing = true;
  private readonly initPids = new Map<string, number>();
  /** The last power operation of each host: they run one at a time. */
  private readonly operations = new Map<string, Promise<void>>();
  private readonly powerSwitch: Server;
  private isolated: readonly string[] = [];

  private constructor(
    count: number,
    private readonly image: string,
  ) {
    this.names = Array.from({ length: count }, (_, index) => `node${index + 1}`);
    ip('link add switch address 02:00:00:00:00:fe up type bridge');
    ip(`address add ${GATEWAY}/24 dev switch`);
    this.powerSwitch = servePowerSwitch(this, GATEWAY);
  }

  /** @param packages as given to `withDebianHosts` */
  static async start(count: number, packages: readonly string[] = []): Promise<DebianHosts> {
    const hosts = new DebianHosts(count, debianImage(packages));
    const addresses = hosts.names.map((host) => `${addressOf(host)} ${host}\n`).join('');
    await hosts.each(async (host) => {
      await hosts.boot(host);
      await hosts.write(host, '/etc/hosts', `127.0.0.1 localhost\n${addresses}`);
      await hosts.write(host, '/usr/sbin/fence_power', fenceAgent(GATEWAY), '755');
    });
    return hosts;
  }

  each = <Result>(task: (host: string) => Promise<Result>): Promise<Result[]> => Promise.all(this.names.map(task));

  isOn = (host: string): boolean => existsSync(`/proc/${this.initPids.get(host)}`);

  private nsenterArgs(host: string, script: string): string[] {
    const pid = String(this.initPids.get(host));
    return ['-t', pid, '-m', '-u', '-i', '-n', '-p', 'bash', '--norc', '-ec', `exec 2>&1; cd; ${script}`];
  }

  /** Runs a script with `bash -e` in /root. The output includes stderr. */
  async attempt(
    host: string,
    script: string,
    input: string | Buffer = '',
  ): Promise<{ status: number; output: string }> {
    if (!this.isOn(host)) return { status: 255, output: `${host} is off` };
    const child = spawn('nsenter', this.nsenterArgs(host, script), { env: LOGIN, stdio: ['pipe', 'pipe', 'ignore'] });
    child.stdin.on('error', () => {}).end(input);
    const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'exit')]);
    return { status: status ?? 255, output };
  }

  /** @returns the output @throws if the script fails */
  async run(host: string, script: string, input?: string | Buffer): Promise<string> {
    const { status, output } = await this.attempt(host, script, input);
    if (status !== 0) throw new Error(`${host}# ${script}\n${output}\nexit status ${status}`);
    return output;
  }

  /** Repeats a script until its output matches or, without a pattern, until it succeeds. @throws on timeout */
  async until(host: string, script: string, expected?: RegExp): Promise<string> {
    for (const deadline = performance.now() + WAIT_TIMEOUT_MS; ; await sleep(POLL_INTERVAL_MS)) {
      const { status, output } = await this.attempt(host, script);
      if (expected ? expected.test(output) : status === 0) return output;
      if (performance.now() > deadline)
        throw new Error(`${host}# ${script}\n${output}\nexpected: ${expected ?? 'success'}`);
    }
  }

  /** Runs a script on a terminal. */
  terminal = (host: string, script: string): Terminal =>
    new Terminal(['nsenter', ...this.nsenterArgs(host, script)], { env: LOGIN, cwd: '/', columns: 200 });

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
      if (this.isOn(host)) return;
      this.unplug(host);
      ip(`netns add ${host}`);
      this.filter(host);
      ip(`link add ${host} up master switch type veth peer name eth0 address ${macOf(host)} netns ${host}`);
      for (const link of ['lo', 'eth0']) ip(`-n ${host} link set ${link} up`);
      ip(`-n ${host} address add ${addressOf(host)}/24 dev eth0`);
      ip(`-n ${host} route add default via ${GATEWAY}`);
      this.initPids.set(host, await bootImage(host, this.image));
    });

  /** Cuts a host's power. Unlike a real disk, its disk keeps data that was not synced. */
  crash = (host: string): Promise<void> =>
    this.enqueue(host, async () => {
      // First, so that the kernel cannot close the host's connections
      this.unplug(host);
      if (this.isOn(host)) process.kill(this.initPids.get(host) as number, 'SIGKILL');
      await this.poweredOff(host);
    });

  /** Shuts a host down cleanly and boots it. */
  async reboot(host: string): Promise<void> {
    await this.attempt(host, 'systemctl --no-block start poweroff.target');
    await this.poweredOff(host);
    await this.boot(host);
  }

  async fence(host: string, action: 'off' | 'reboot'): Promise<void> {
    this.fenced.push(`${action} ${host}`);
    await this.crash(host);
    if (action === 'reboot' && this.bootsAfterFencing) void this.boot(host);
  }

  private async poweredOff(host: string): Promise<void> {
    while (this.isOn(host)) await sleep(10);
    this.initPids.delete(host);
  }

  private unplug(host: string): void {
    if (!existsSync(`/run/netns/${host}`)) return;
    ip(`link delete ${host}`);
    ip(`netns delete ${host}`);
  }

  /** Partitions the network into these hosts and the rest, also across boots. All still reach the fence device. */
  cut(...hosts: readonly string[]): void {
    this.isolated = hosts;
    for (const host of this.names) if (existsSync(`/run/netns/${host}`)) this.filter(host);
  }

  heal = (): void => this.cut();

  private filter(host: string): void {
    const unreachable = this.names.filter((peer) => this.isolated.includes(peer) !== this.isolated.includes(host));
    const rules = unreachable.map((peer) => `ether saddr ${macOf(peer)} drop;`).join(' ');
    const chain = `chain cut { type filter hook prerouting priority -500; ${rules} }`;
    const script = `add table ip cut; delete table ip cut; table ip cut { ${chain}; }`;
    execFileSync('ip', ['netns', 'exec', host, 'nft', script]);
  }

  /** The end of each host's cluster log, for the report of a failed test. */
  async logs(lines = 60): Promise<string> {
    const script = `journalctl -q -n ${lines} -u pacemaker -u pacemaker_remote -u pcsd`;
    return (await this.each(async (host) => (await this.attempt(host, script)).output)).join('\n');
  }

  async end(): Promise<void> {
    this.bootsAfterFencing = false;
    this.powerSwitch.close().closeAllConnections();
    await this.each(this.crash);
    for (const host of this.names) discardDisk(host);
    ip('link delete switch');
  }
}
