/** The files through which a lab copy's stand-ins, its daemons and `crm lab` communicate. */
import { appendFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Environment } from '../../os/environment.js';
import { withDirectoryLock } from '../../os/fs/directory-lock.js';
import { readIfPresent } from '../../os/fs/read.js';
import { COPY_FILES, copyNodeDirectory, labCopyDirectory } from '../../os/lab.js';
import type { Conditions, CopiedCluster, InstanceRole, StandInRecord } from './model.js';

const WATCH_INTERVAL_MS = 100;

function replaceFile(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}~${process.pid}`, text);
  renameSync(`${file}~${process.pid}`, file);
}

export class CopyStore {
  readonly directory: string;

  constructor(readonly lab: string) {
    this.directory = join(lab, COPY_FILES);
  }

  /** Undefined outside a lab copy. */
  static of(env: Environment): CopyStore | undefined {
    const lab = labCopyDirectory(env);
    return lab === undefined ? undefined : new CopyStore(lab);
  }

  create(cluster: CopiedCluster, agents: ReadonlyMap<string, string>, conditions: Conditions): void {
    this.write('cluster', cluster);
    this.write('agents', [...agents]);
    this.write('conditions', conditions);
    replaceFile(this.recordsFile, '');
  }

  private read<T>(name: string): T {
    return JSON.parse(readFileSync(join(this.directory, `${name}.json`), 'utf8')) as T;
  }

  private write(name: string, value: unknown): void {
    replaceFile(join(this.directory, `${name}.json`), JSON.stringify(value));
  }

  get cluster(): CopiedCluster {
    return this.read('cluster');
  }

  /** Metadata by the agent's full name. */
  get agents(): ReadonlyMap<string, string> {
    return new Map(this.read<[string, string][]>('agents'));
  }

  get conditions(): Conditions {
    return this.read('conditions');
  }

  /** Any change, even an empty one, makes all recurring monitors run at once. */
  change(edit: (before: Conditions) => Partial<Conditions>): Promise<void> {
    return withDirectoryLock(this.directory, () => {
      const before = this.conditions;
      this.write('conditions', { ...before, ...edit(before), serial: before.serial + 1 });
    });
  }

  /** Calls `changed` now, and after every change of the conditions. */
  watch(changed: (conditions: Conditions) => void): void {
    let serial: number | undefined;
    const check = (): void => {
      const { conditions } = this;
      if (conditions.serial !== serial) changed(conditions);
      serial = conditions.serial;
    };
    check();
    setInterval(check, WATCH_INTERVAL_MS).unref();
  }

  /** All nodes append to one file, so its order is the order of events. */
  get recordsFile(): string {
    return join(this.directory, 'records.jsonl');
  }

  record(record: StandInRecord, at: number): void {
    appendFileSync(this.recordsFile, `${JSON.stringify({ at, ...record })}\n`);
  }

  get records(): (StandInRecord & { readonly at: number })[] {
    const lines = readFileSync(this.recordsFile, 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line));
  }

  /** The cluster nodes, including nodes added by `crm lab add`. */
  get members(): readonly string[] {
    return JSON.parse(readFileSync(join(this.lab, 'lab.json'), 'utf8')).nodes;
  }

  get nodes(): readonly string[] {
    return [...this.members, ...this.cluster.remotes.map(({ name }) => name)];
  }

  nodeDirectory(node: string): string {
    const member = this.members.indexOf(node);
    if (member >= 0) return copyNodeDirectory(this.lab, 'n', member + 1);
    return copyNodeDirectory(this.lab, 'r', this.cluster.remotes.findIndex(({ name }) => name === node) + 1);
  }

  /** Where a remote or guest node listens, whatever address the configuration gives it. */
  endpointOf(node: string): { readonly host: string; readonly port: number } | undefined {
    const at = this.cluster.remotes.findIndex(({ name }) => name === node);
    const { port } = JSON.parse(readFileSync(join(this.lab, 'lab.json'), 'utf8'));
    return at < 0 ? undefined : { host: `127.0.1.${at + 1}`, port };
  }

  /** A node's run directory is deleted when it loses power. */
  private runFile(node: string, ...path: string[]): string {
    return join(this.nodeDirectory(node), 'run', ...path);
  }

  isPowered(node: string): boolean {
    return existsSync(this.runFile(node));
  }

  roleOf(node: string, resource: string): InstanceRole {
    return (readIfPresent(this.runFile(node, 'roles', encodeURIComponent(resource))) ?? 'stopped') as InstanceRole;
  }

  setRole(node: string, resource: string, role: InstanceRole): void {
    const file = this.runFile(node, 'roles', encodeURIComponent(resource));
    if (role === 'stopped') rmSync(file, { force: true });
    else replaceFile(file, role);
  }

  /** Records that the node's monitors have run under the conditions with this serial number. */
  acknowledge(node: string, serial: number): void {
    replaceFile(this.runFile(node, 'acknowledged'), String(serial));
  }

  acknowledged(node: string): number {
    return Number(readIfPresent(this.runFile(node, 'acknowledged')) ?? -1);
  }

  /** The node that runs the container of a guest. */
  hostOf(guest: string): string | undefined {
    const container = this.cluster.remotes.find(({ name }) => name === guest)?.container;
    return container === undefined ? undefined : this.nodes.find((node) => this.roleOf(node, container) !== 'stopped');
  }

  /** A partition key, which is equal for cluster nodes that can reach each other. */
  sideOf(node: string): string {
    return this.conditions.cuts.map((cut) => Number(cut.includes(node))).join('');
  }

  /** Whether a node can reach a remote node. Every partition can, unless `cuts` lists the remote node. */
  reaches(node: string, remote: string): boolean {
    return this.conditions.cuts.every((cut) => !cut.includes(remote) || cut.includes(node));
  }
}
