/** A cluster with `Witness` services, and what can be done to it. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { repository } from '../../../harness/repository.js';
import type { TrueCause } from './oracle.js';
import { NODES } from './services.js';

const AGENTS = join(repository(import.meta.dirname), 'test/long/incidents/random');

const POLL_MS = 200;
const IDLE_TIMEOUT_MS = 60_000;
/** Longer than the `transition-delay` and the time that a lab needs to notice a lost node. */
const QUIET_MS = 1500;
/** Longer than the interval of the monitors. */
const MONITORED_MS = 2500;

export interface Instance {
  readonly node: string;
  readonly name: string;
  readonly role: string;
  readonly isMonitored: boolean;
}

export abstract class Site {
  readonly records: string;
  /** Nodes that are cut off, and nodes whose daemons were told to stop. */
  readonly away = new Set<string>();

  /** @param directoryOnNodes the path by which the nodes see the directory */
  constructor(
    readonly directory: string,
    readonly directoryOnNodes = directory,
  ) {
    this.records = join(directory, 'records');
    for (const name of ['faults', 'monitored', ...NODES.map((node) => `up/${node}`)]) {
      fs.mkdirSync(join(this.records, name), { recursive: true });
    }
    fs.writeFileSync(join(this.records, 'log'), '');
  }

  abstract up(): Promise<void>;
  abstract down(): Promise<void>;
  /**
   * Runs a script on a member.
   * @returns the output, also if it fails: the records show what has happened
   */
  abstract sh(script: string): Promise<string>;
  /** Wraps a script so that `commitsOf` can tell its commits from others. */
  abstract labelled(script: string, label: string): string;
  abstract commitsOf(label: string): TrueCause[];
  /** Writes the directory `report`. */
  abstract collectReport(): Promise<unknown>;
  abstract cut(node: string): Promise<unknown>;
  abstract shutDown(node: string): Promise<unknown>;
  abstract killDaemon(node: string, daemon: string): unknown;
  /** Absent if the nodes' disks cannot be filled. */
  whileDiskIsFull?(node: string, work: () => Promise<unknown>): Promise<void>;
  protected abstract isRunning(node: string): boolean;
  /** Stops the nodes at once. */
  protected abstract kill(nodes: readonly string[]): Promise<unknown>;
  protected abstract heal(): unknown;
  protected abstract startIfDown(node: string): Promise<unknown>;
  protected abstract isIdle(): Promise<boolean>;
  /** A file that grows with every event on a node. */
  protected abstract logOf(node: string): string;

  /** The text of an agent, as the nodes run it. */
  protected agent(name: string): string {
    return fs.readFileSync(join(AGENTS, name), 'utf8').replace('@RECORDS@', join(this.directoryOnNodes, 'records'));
  }

  members(): string[] {
    return NODES.filter((node) => !this.away.has(node) && this.isRunning(node));
  }

  record(node: string, instance: string, event: string): void {
    fs.appendFileSync(join(this.records, 'log'), `${Date.now()} ${node} ${instance} ${event}\n`);
  }

  /** The instances of a service that really run. */
  instances(id: string): Instance[] {
    return this.members().flatMap((node) =>
      fs
        .readdirSync(join(this.records, 'up', node))
        .filter((name) => name.split(':')[0] === id)
        .map((name) => {
          const role = fs.readFileSync(join(this.records, 'up', node, name), 'utf8').trim();
          return { node, name, role, isMonitored: Date.now() - this.lastMonitor(node, name) < MONITORED_MS };
        }),
    );
  }

  private lastMonitor(node: string, name: string): number {
    return fs.statSync(join(this.records, 'monitored', `${node}.${name}`), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  }

  /** Waits for the next monitor of an instance: the previous step may have cancelled the one that ran last. */
  async isStillMonitored({ node, name }: Instance): Promise<boolean> {
    const since = Date.now();
    while (this.lastMonitor(node, name) < since && Date.now() - since < MONITORED_MS) await pause(POLL_MS);
    return this.lastMonitor(node, name) >= since;
  }

  /** Changes the role of an instance behind the cluster's back. */
  setRole(node: string, name: string, role: string): void {
    const state = join(this.records, 'up', node, name);
    if (role === 'Stopped') fs.rmSync(state, { force: true });
    else fs.writeFileSync(state, `${role}\n`);
    this.record(node, name, `${role} by-hand`);
  }

  async powerOff(nodes: readonly string[]): Promise<void> {
    await this.kill(nodes);
    for (const node of nodes) {
      const states = join(this.records, 'up', node);
      for (const name of fs.readdirSync(states)) fs.rmSync(join(states, name));
    }
  }

  /** Heals the network, and starts the nodes that are down. */
  async bringBack(): Promise<void> {
    await this.heal();
    this.record('*', '*', 'healed');
    this.away.clear();
    for (const node of NODES) if (!this.isRunning(node)) this.record(node, '*', 'boot');
    await Promise.all(NODES.map((node) => this.startIfDown(node)));
  }

  /** Waits until the nodes have logged no event for a while, and the DC is idle. */
  async waitForIdle(): Promise<void> {
    const lastEvent = (): number => Math.max(...NODES.map((node) => fs.statSync(this.logOf(node)).mtimeMs));
    const since = Date.now();
    while (Date.now() - since < IDLE_TIMEOUT_MS) {
      await pause(POLL_MS);
      const last = lastEvent();
      if (Date.now() - Math.max(last, since) < QUIET_MS) continue;
      if (this.members().length === 0) return;
      if ((await this.isIdle()) && lastEvent() === last) return;
    }
  }
}
