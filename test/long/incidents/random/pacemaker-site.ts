/** The site on Debian hosts that run Pacemaker, with metronome-tools beside it. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startPacemaker } from '../../../harness/debian/beside.js';
import { DebianHosts } from '../../../harness/debian/hosts.js';
import { PACKAGES } from '../../../harness/debian/pacemaker.js';
import type { TrueCause } from './oracle.js';
import { NODES } from './services.js';
import { Site } from './site.js';

/** The volume that all hosts have as /mnt/shared. */
const SHARED_VOLUME = '/run/shared-volume';
const EPOCH = `$(cibadmin -Q | sed -n '1s/.* epoch="\\([0-9]*\\)".*/\\1/p')`;

export class PacemakerSite extends Site {
  private hosts!: DebianHosts;
  private readonly cutOff = new Set<string>();
  private readonly stopped = new Set<string>();

  constructor(directory: string) {
    super(directory, '/mnt/shared');
  }

  async up(): Promise<void> {
    mkdirSync(SHARED_VOLUME, { recursive: true });
    execFileSync('mount', ['--bind', this.directory, SHARED_VOLUME]);
    this.hosts = await DebianHosts.start(NODES.length, PACKAGES);
    await this.hosts.each(async (host) => {
      for (const [agent, directory] of Object.entries({ Witness: 'lib/ocf/resource.d/test', fence_witness: 'sbin' })) {
        await this.hosts.write(host, `/usr/${directory}/${agent}`, this.agent(agent), '755');
      }
    });
    await startPacemaker(this.hosts);
  }

  async down(): Promise<void> {
    await this.hosts.end();
    execFileSync('umount', ['--lazy', SHARED_VOLUME]);
  }

  async sh(script: string): Promise<string> {
    return (await this.hosts.attempt(this.members()[0] ?? 'node1', `set +e; ${script}`)).output;
  }

  /** Pacemaker stores no comments, so the script notes which revisions it makes. */
  labelled(script: string, label: string): string {
    return `first=${EPOCH}; ${script}; echo "${label},$first,${EPOCH}" >> ${this.directoryOnNodes}/records/commits`;
  }

  commitsOf(label: string): TrueCause[] {
    const lines = readFileSync(join(this.records, 'commits'), { encoding: 'utf8', flag: 'a+' }).split('\n');
    return lines.flatMap((line) => {
      const [own, before, after] = line.split(',');
      const length = own === label && before && after ? Number(after) - Number(before) : 0;
      return Array.from({ length }, (_, at) => ({ kind: 'commit', revision: `0.${Number(before) + at + 1}` }));
    });
  }

  collectReport(): Promise<string> {
    return this.hosts.run(this.members()[0] ?? 'node1', `mcrm report -Q -f 2H -d ${this.directoryOnNodes}/report`);
  }

  async cut(node: string): Promise<void> {
    this.hosts.cut(...this.cutOff.add(node));
  }

  async shutDown(node: string): Promise<void> {
    await this.hosts.attempt(node, 'systemctl stop pacemaker; systemctl stop corosync');
    this.stopped.add(node);
  }

  killDaemon(node: string, daemon: string): Promise<unknown> {
    return this.hosts.attempt(node, `kill -KILL $(pidof ${daemon})`);
  }

  protected isRunning(node: string): boolean {
    return this.hosts.isOn(node) && !this.stopped.has(node);
  }

  protected kill(nodes: readonly string[]): Promise<unknown> {
    for (const node of nodes) this.record(node, '*', 'off');
    return Promise.all(nodes.map(this.hosts.crash));
  }

  protected heal(): void {
    this.cutOff.clear();
    this.hosts.heal();
  }

  protected async startIfDown(node: string): Promise<void> {
    if (this.isRunning(node)) return;
    await this.hosts.boot(node);
    await this.hosts.attempt(node, 'systemctl start pacemaker');
    this.stopped.delete(node);
  }

  /** Pacemaker logs every `crmadmin`, so the states come from the logs. Corosync is slower than a lab to miss a node. */
  protected async isIdle(): Promise<boolean> {
    const states = this.members().map((node) => {
      const changes = readFileSync(this.logOf(node), 'utf8').matchAll(/State transition \w+ -> (\w+)/g);
      return [...changes].at(-1)?.[1];
    });
    if (states.filter((state) => state !== 'S_NOT_DC').join() !== 'S_IDLE') return false;
    const partition = await this.sh('corosync-quorumtool -l');
    return NODES.every((node) => partition.includes(node) === (this.isRunning(node) && !this.cutOff.has(node)));
  }

  protected logOf(node: string): string {
    return `/run/disks/${node}/upper/var/log/pacemaker/pacemaker.log`;
  }
}
