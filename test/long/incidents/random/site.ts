/** A lab with `Witness` services, and what can be done to it. It needs a mount namespace of its own. */
import { execFile, execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { killPrograms, processesOf, runsProgram, signalNode } from '../../../../tools/lab/processes.js';
import { CRM } from '../../../harness/crm.js';
import { repository } from '../../../harness/repository.js';
import { NODES } from './services.js';

const POLL_MS = 200;
const COMMAND_TIMEOUT_MS = 60_000;
const IDLE_TIMEOUT_MS = 40_000;
/** Longer than the `transition-delay` and the time that a lab needs to notice a lost node. */
const QUIET_MS = 1500;
/** Longer than the interval of the monitors. */
const MONITORED_MS = 2500;
const DISK_BYTES = 8 << 20;

export class Site {
  readonly records: string;
  /** Nodes that are cut off, and nodes whose daemons were told to stop. */
  readonly away = new Set<string>();
  private readonly labDirectory: string;

  constructor(readonly directory: string) {
    this.records = join(directory, 'records');
    this.labDirectory = join(directory, 'lab');
  }

  async up(): Promise<void> {
    for (const name of ['faults', 'monitored', ...NODES.map((node) => `up/${node}`)]) {
      fs.mkdirSync(join(this.records, name), { recursive: true });
    }
    fs.writeFileSync(join(this.records, 'log'), '');
    for (const node of NODES) this.mountDisk(node);
    await this.lab('up', String(NODES.length));
    const source = join(repository(import.meta.dirname), 'test/long/incidents/random');
    fs.cpSync(join(source, 'Witness'), join(this.labDirectory, 'ocf/resource.d/test/Witness'));
    fs.cpSync(join(source, 'fence_witness'), join(this.labDirectory, 'fence/fence_witness'));
  }

  async down(): Promise<void> {
    await this.lab('down');
    for (const node of NODES) {
      const mounts = ['cib', 'pengine'].map((name) => join(this.labDirectory, node, name));
      execFileSync('umount', ['--lazy', ...mounts, this.diskOf(node)]);
      fs.rmdirSync(this.diskOf(node));
    }
    fs.rmSync(this.labDirectory, { recursive: true, force: true });
  }

  private diskOf(node: string): string {
    return join(this.directory, `disk-${node}`);
  }

  /** A small tmpfs holds the node's CIB and scheduler inputs. */
  private mountDisk(node: string): void {
    const disk = this.diskOf(node);
    fs.mkdirSync(disk);
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES}`, 'tmpfs', disk]);
    for (const name of ['cib', 'pengine']) {
      const paths = [join(disk, name), join(this.labDirectory, node, name)];
      for (const path of paths) fs.mkdirSync(path, { recursive: true, mode: 0o700 });
      execFileSync('mount', ['--bind', ...paths]);
    }
  }

  fillDisk(node: string): void {
    try {
      fs.writeFileSync(join(this.diskOf(node), 'filler'), Buffer.alloc(DISK_BYTES));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    }
  }

  freeDisks(): void {
    for (const node of NODES) fs.rmSync(join(this.diskOf(node), 'filler'), { force: true });
  }

  /** @returns the output, also of a command that fails: the records show what has happened */
  lab(...words: readonly string[]): Promise<string> {
    const PATH = `${dirname(CRM[0])}:${process.env['PATH']}`;
    const env = { PATH, HOME: this.directory, METRONOME_LAB: this.labDirectory };
    return new Promise((resolve) => {
      execFile(CRM[0], [...CRM.slice(1), 'lab', ...words], { env, timeout: COMMAND_TIMEOUT_MS }, (_, out, errors) =>
        resolve(out + errors),
      );
    });
  }

  /** Runs a script on a node of the cluster. */
  sh(script: string): Promise<string> {
    return this.lab('sh', this.members()[0] ?? 'node1', 'sh', '-c', script);
  }

  members(): string[] {
    return NODES.filter((node) => !this.away.has(node) && runsProgram(join(this.labDirectory, node), 'pacemakerd'));
  }

  record(node: string, instance: string, event: string): void {
    fs.appendFileSync(join(this.records, 'log'), `${Date.now()} ${node} ${instance} ${event}\n`);
  }

  /** The instances of a service that really run. */
  instances(id: string): { node: string; name: string; role: string; isMonitored: boolean }[] {
    return this.members().flatMap((node) =>
      fs
        .readdirSync(join(this.records, 'up', node))
        .filter((name) => name.split(':')[0] === id)
        .map((name) => {
          const role = fs.readFileSync(join(this.records, 'up', node, name), 'utf8').trim();
          const monitored = fs.statSync(join(this.records, 'monitored', `${node}.${name}`), { throwIfNoEntry: false });
          return { node, name, role, isMonitored: Date.now() - (monitored?.mtimeMs ?? 0) < MONITORED_MS };
        }),
    );
  }

  /** Changes the role of an instance behind the cluster's back. */
  setRole(node: string, name: string, role: string): void {
    const state = join(this.records, 'up', node, name);
    if (role === 'Stopped') fs.rmSync(state, { force: true });
    else fs.writeFileSync(state, `${role}\n`);
    this.record(node, name, role);
  }

  async powerOff(nodes: readonly string[]): Promise<void> {
    for (const node of nodes) {
      signalNode(join(this.labDirectory, node), 'SIGSTOP');
      this.record(node, '*', 'off');
    }
    for (const node of nodes) {
      await this.lab('kill', node);
      const states = join(this.records, 'up', node);
      for (const name of fs.readdirSync(states)) fs.rmSync(join(states, name));
    }
  }

  /** Heals the network, and starts the nodes that are down. */
  async bringBack(): Promise<void> {
    await this.lab('heal');
    this.record('*', '*', 'healed');
    this.away.clear();
    const isDown = (node: string): boolean => processesOf(join(this.labDirectory, node)).length === 0;
    await Promise.all(NODES.filter(isDown).map((node) => this.lab('start', node)));
  }

  killDaemon(node: string, daemon: string): void {
    killPrograms(join(this.labDirectory, node), [daemon]);
  }

  /** Waits until the nodes have logged no event for a while, and the DC is idle. */
  async waitForIdle(): Promise<void> {
    const lastEvent = (): number =>
      Math.max(...NODES.map((node) => fs.statSync(join(this.labDirectory, node, 'log/events.jsonl')).mtimeMs));
    const since = Date.now();
    while (Date.now() - since < IDLE_TIMEOUT_MS) {
      await pause(POLL_MS);
      const last = lastEvent();
      if (Date.now() - Math.max(last, since) < QUIET_MS) continue;
      if (this.members().length === 0) return;
      const state = await this.sh('crmadmin -q -t 3s -S "$(crmadmin -q -t 3s -D 2>&1)" 2>&1');
      if (state.includes('S_IDLE') && lastEvent() === last) return;
    }
  }
}
