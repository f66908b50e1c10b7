import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { InitProcess } from '../init-process.js';
import { bootImage, discardDisk } from '../systemd.js';
import type { Machine } from './machine.js';
import { addressOf, dropScript, GATEWAY, ip, macOf } from './network.js';

/** A host on this machine's kernel. Unlike a real disk, its disk keeps unsynced data through a power cut. */
export class Container implements Machine {
  private init: InitProcess | undefined;
  private blocked: readonly string[] = [];

  constructor(
    private readonly name: string,
    private readonly image: string,
  ) {}

  get isOn(): boolean {
    return this.init?.isAlive ?? false;
  }

  private get isPlugged(): boolean {
    return existsSync(`/run/netns/${this.name}`);
  }

  async powerOn(): Promise<void> {
    const { name } = this;
    this.unplug();
    ip(`netns add ${name}`);
    this.block(this.blocked);
    ip(`link add ${name} up master switch type veth peer name eth0 address ${macOf(name)} netns ${name}`);
    for (const link of ['lo', 'eth0']) ip(`-n ${name} link set ${link} up`);
    ip(`-n ${name} address add ${addressOf(name)}/24 dev eth0`);
    ip(`-n ${name} route add default via ${GATEWAY}`);
    this.init = new InitProcess(await bootImage(name, this.image));
  }

  powerOff(): void {
    // First, so that the kernel cannot close the host's connections
    this.unplug();
    this.init?.kill();
  }

  freeze(): void {
    const [top] = execFileSync('findmnt', ['-n', '-o', 'TARGET', '-t', 'cgroup2'], { encoding: 'utf8' }).split('\n');
    const groups = readFileSync(`/proc/${this.init?.pid}/cgroup`, 'utf8');
    const [, group] = /^0::(.*\/test-[^/]+)\/init\.scope$/m.exec(groups) ?? [];
    if (!group) throw new Error(`${this.name} has no control group of its own: ${groups}`);
    writeFileSync(`${top}${group}/cgroup.freeze`, '1');
  }

  private unplug(): void {
    if (!this.isPlugged) return;
    ip(`link delete ${this.name}`);
    ip(`netns delete ${this.name}`);
  }

  commandLine(words: readonly string[]): [string, ...string[]] {
    return ['nsenter', '-t', String(this.init?.pid), '-m', '-u', '-i', '-n', '-p', ...words];
  }

  block(senders: readonly string[]): void {
    this.blocked = senders;
    const script = dropScript('ip cut', 'prerouting', senders);
    if (this.isPlugged) execFileSync('ip', ['netns', 'exec', this.name, 'nft', script]);
  }

  discard(): void {
    discardDisk(this.name);
  }
}
