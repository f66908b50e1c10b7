import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Machine } from '../debian/machine.js';
import { addressOf, dropScript, GATEWAY, ip, macOf } from '../debian/network.js';

const BOOT_TIMEOUT_MS = 600_000;
const POLL_INTERVAL_MS = 500;
/**
 * With fixed addresses, qemu reuses the code that it has translated for an earlier process. A guest on a busy machine
 * miscalibrates its TSC.
 */
const KERNEL_OPTIONS = `root=/dev/vda rootfstype=ext4 rw console=ttyS0 quiet panic=-1 net.ifnames=0 norandmaps
  mitigations=off apparmor=0 audit=0 init_on_alloc=0 cryptomgr.notests no_timer_check tsc=unstable`.split(/\s+/);

const quote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;
const isRunning = (child: ChildProcess | undefined): boolean => child?.exitCode === null && child.signalCode === null;

/** Starts a process that cannot outlive the test. In its own session it gets the CPU share of a container's service. */
const spawnTied = (words: readonly string[], stderr: 'inherit' | 'ignore'): ChildProcess =>
  spawn('setpriv', ['--pdeathsig', 'KILL', ...words], { detached: true, stdio: ['ignore', 'ignore', stderr] });

/**
 * A host with its own kernel, in qemu's software emulation. A power cut loses its unsynced data. A reset, as by its
 * watchdog, leaves it off.
 */
export class Guest implements Machine {
  private readonly directory: string;
  private qemu: ChildProcess | undefined;
  /** The SSH connection that all commands share: a handshake takes seconds. */
  private session: ChildProcess | undefined;

  /**
   * @param image of `guestImage`
   * @param dataDisk the file behind /dev/vdb, which guests may share
   */
  constructor(
    private readonly name: string,
    private readonly image: string,
    private readonly dataDisk: string,
  ) {
    this.directory = `/run/guests/${name}`;
    mkdirSync(this.directory, { recursive: true });
    execFileSync('qemu-img', ['create', '-f', 'qcow2', '-F', 'raw', '-b', `${image}/disk`, `${this.directory}/disk`]);
    execFileSync('truncate', ['--size', '256M', dataDisk]);
    ip(`tuntap add ${name} mode tap`);
    ip(`link set ${name} up master switch`);
  }

  get isOn(): boolean {
    return isRunning(this.qemu);
  }

  private qemuOptions(): string[] {
    const { name, image, directory } = this;
    const identity = [`systemd.hostname=${name}`, `ADDRESS=${addressOf(name)}/24`, `GATEWAY=${GATEWAY}`];
    const options = `-accel tcg -cpu Nehalem,+rdrand -smp 1 -m 1536 -nodefaults -display none -no-reboot
      -kernel ${image}/kernel -initrd ${image}/initrd -serial file:${directory}/console
      -drive if=virtio,format=qcow2,file=${directory}/disk
      -drive if=virtio,format=raw,file.locking=off,file=${this.dataDisk}
      -netdev tap,id=lan,ifname=${name},script=no,downscript=no
      -device virtio-net-pci,netdev=lan,romfile=,mac=${macOf(name)}`;
    return [...options.split(/\s+/), '-append', [...KERNEL_OPTIONS, ...identity].join(' ')];
  }

  async powerOn(): Promise<void> {
    const socket = `${this.directory}/ssh`;
    rmSync(socket, { force: true });
    this.qemu = spawnTied(['qemu-system-x86_64', ...this.qemuOptions()], 'inherit');
    this.qemu.once('exit', () => this.session?.kill('SIGKILL'));
    const login = this.ssh(`-M -N -i ${this.image}/key -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null`);
    for (const deadline = performance.now() + BOOT_TIMEOUT_MS; !existsSync(socket); await sleep(POLL_INTERVAL_MS)) {
      if (!this.isOn || performance.now() > deadline)
        throw new Error(`${this.name} did not boot:\n${readFileSync(`${this.directory}/console`, 'utf8')}`);
      if (!isRunning(this.session)) this.session = spawnTied(login, 'ignore');
    }
  }

  powerOff(): void {
    this.qemu?.kill('SIGKILL');
  }

  private ssh(options: string): [string, ...string[]] {
    const common = `-F none -o BatchMode=yes -S ${this.directory}/ssh root@${addressOf(this.name)}`;
    return ['ssh', ...`${options} ${common}`.split(' ')];
  }

  commandLine(words: readonly string[]): [string, ...string[]] {
    // Without the shared connection, a command fails at once
    return [...this.ssh('-o ProxyCommand=false'), words.map(quote).join(' ')];
  }

  block(senders: readonly string[]): void {
    execFileSync('nft', [dropScript(`bridge ${this.name}`, 'forward', senders, `oifname ${this.name} ether type ip`)]);
  }

  discard(): void {
    this.block([]);
    ip(`link delete ${this.name}`);
    for (const path of [this.directory, this.dataDisk]) rmSync(path, { recursive: true, force: true });
  }
}
