/**
 * A secret changes while nodes crash, split and return. The oracle reads only the operator's replies, the values that
 * the agents get, and which hosts are switched off. Each value is a number, and a later one is higher.
 */

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SECRETS_TIMEOUT } from '../../../cib/options/secrets.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { Execution } from '../../../lib/agents/execute.js';
import type { SecretValues } from '../../../lib/agents/secret-source.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { Disk } from '../../daemon/cib/disk.js';
import { DISK_FAULTS } from '../disk-health.js';
import { Random } from '../random.js';
import { REMOTE } from './configuration.js';
import { playUntil } from './crm.js';
import type { Machine } from './machine.js';
import { refresh } from './operator.js';
import { CONNECTION, drawShape, type Shape } from './secret-shapes.js';
import { TrialShop } from './trial-shop.js';

const QUIET_MS = 12_000;
const ROUNDS = 4;
const PREFIX = 'MadeUp-';
const DENIED: Execution = { status: 'done', exit: 1, reason: 'access denied' };

/** Begins a fault of one node. */
type Fault = (node: Member) => void;

class SecretRun extends TrialShop {
  private readonly facts = new Set<string>();
  private readonly violations: string[] = [];
  private readonly hasRemote: boolean;
  private lastValue = 0;
  private acknowledged = 0;
  /** What was acknowledged when each node's executor began its last action of `db`. */
  private readonly due = new Map<string, number>();
  /** The nodes that may be fenced. */
  private readonly lost = new Set<string>();

  constructor(
    random: Random,
    private readonly shape: Shape,
    private readonly home: string,
  ) {
    super(random);
    const { site } = this;
    this.hasRemote = random.chance(0.4);
    site.reality.onRun = (node, { resource }) =>
      resource === 'db' && this.due.set(node, this.hasQuorum(node) ? this.acknowledged : 1);
    site.reality.secretFailure = (node, action, secrets) => this.logIn(node, action, secrets);
    site.reality.onChange(() => this.checkCopies());
    site.onFenced = (name) => {
      if (!this.lost.has(name)) this.violations.push(`healthy ${name} was fenced`);
      site.powerOff(name);
    };
  }

  private logIn(
    node: string,
    { resource, action, interval }: ResourceAction,
    secrets: SecretValues,
  ): Execution | undefined {
    if (resource !== 'db') return undefined;
    const value = Number(secrets['password']?.slice(PREFIX.length) ?? 0);
    const isStartOrProbe = action === 'start' || (action === 'monitor' && interval === 0);
    if (isStartOrProbe && this.random.chance(0.05)) {
      this.facts.add('no answer in time');
      return SECRETS_TIMEOUT;
    }
    const due = isStartOrProbe ? (this.due.get(node) ?? 0) : 1;
    if (isStartOrProbe && value > 1)
      this.facts.add(`${action} with a new value${node === REMOTE ? ' on a remote node' : ''}`);
    if (value >= due) return undefined;
    this.violations.push(`${action} on ${node} got the old value ${value} after ${due} was acknowledged`);
    return DENIED;
  }

  private hasQuorum(node: string): boolean {
    const { site } = this;
    const host = node === REMOTE ? (site.remote.host ?? '') : node;
    return !site.isCutOff(host) && site.machineOf(host)?.controller?.controller.isQuorate() === true;
  }

  private checkCopies(): void {
    const { reality } = this.site;
    const places = reality
      .places('db')
      .filter((node) => !this.shape.isCloned || reality.of(node).get('db') === 'promoted');
    if (places.length > 1) this.violations.push(`db runs twice, on ${places.join(' and ')}`);
  }

  private async pass(milliseconds: number): Promise<void> {
    let isOver = false;
    this.site.timeline.after(milliseconds, () => (isOver = true));
    await playUntil(this.site, this.programs, () => isOver);
    assert.deepEqual(this.violations, []);
  }

  private async quiet(): Promise<void> {
    await this.pass(QUIET_MS);
    await playUntil(this.site, this.programs, () => this.site.isIdle || this.violations.length > 0);
    assert.deepEqual(this.violations, []);
  }

  private async crm(line: string): Promise<void> {
    this.site.note(`*** ${line}`);
    const program = this.spawn(this.site.dc as Machine);
    const result = program.crm(this.home, line, { force: true });
    await playUntil(this.site, this.programs, () => program.isDone);
    program.process.exit(0);
    const { status } = await result;
    assert.equal(status.code, 0, `${line}: ${JSON.stringify(status)}`);
    await this.quiet();
  }

  /** Waits for the reply, unless the node is lost first. */
  private async setSecret(machine: Machine): Promise<boolean> {
    const { site } = this;
    const value = ++this.lastValue;
    site.note(`*** set ${value} on ${machine.node.name}`);
    const secret = { step: 'set', resource: 'db', name: 'password', value: `${PREFIX}${value}` } as const;
    let reply: boolean | undefined;
    void site.change(machine, { operation: 'secret', secret }).then((isAcknowledged) => {
      site.note(`*** ${value} is ${isAcknowledged ? '' : 'not '}acknowledged`);
      if (isAcknowledged) this.acknowledged = value;
      reply = isAcknowledged;
    });
    await playUntil(site, this.programs, () => reply !== undefined || machine.system.hasCrashed);
    return reply === true;
  }

  /** Writes the operator's file, in which `db` prefers one node. */
  private save(favourite: string): string {
    const file = join(this.home, 'cluster.crm');
    const statements = [
      'property cib-bootstrap-options: dc-deadtime=15s fencing-loop-limit=0',
      `primitive fence stonith:fence_simulated params pcmk_host_list="${this.hosts.join(' ')}"`,
      ...(this.hasRemote ? [CONNECTION] : []),
      ...this.shape.statements,
      `location wish ${this.shape.top} 5000: ${favourite}`,
    ];
    writeFileSync(file, `${statements.join('\n')}\n`);
    return file;
  }

  private get hosts(): string[] {
    return [...this.site.nodelist.map(({ name }) => name), ...(this.hasRemote ? [REMOTE] : [])];
  }

  private get faults(): Record<string, Fault> {
    const { site, random, lost } = this;
    // A remote node can lose its connection with its host.
    const lose = (name: string): unknown => lost.add(name).add(REMOTE);
    const crash: Fault = ({ name }) => {
      lose(name);
      site.powerOff(name);
    };
    return {
      crash,
      'empty disk'(node) {
        crash(node);
        site.disks.set(node.id, new Disk());
        site.secretFiles.byNode.delete(node.name);
      },
      split({ id, name }) {
        lose(name);
        site.cutOff = [id];
        site.rewire();
      },
      shutdown: ({ name }) => site.machineOf(name)?.shutDown(),
      'disk fault'({ name }) {
        site.secretFiles.full.add(name);
        site.diskFaults.of(name).set(random.pick(DISK_FAULTS));
      },
      'paused CIB manager'({ name }) {
        const process = site.machineOf(name)?.processes.get('cib');
        process?.freeze();
        site.timeline.after(random.between(1000, 9000), () => process?.thaw());
      },
      'power failure'() {
        for (const node of site.nodelist) crash(node);
        site.powerOff(REMOTE);
      },
    };
  }

  private async repair(): Promise<void> {
    const { site } = this;
    site.note('*** repair');
    site.cutOff = [];
    site.rewire();
    for (let attempt = 0; attempt < 2 || site.machines.size < site.nodelist.length; attempt++) {
      site.bootAll();
      await this.pass(2 * QUIET_MS);
    }
    await this.quiet();
    this.lost.clear();
    site.diskFaults.repair();
    site.secretFiles.full.clear();
    await this.pass(QUIET_MS);
  }

  /** The fault comes shortly before, during or after the change. Every node then probes again. */
  private async round(): Promise<void> {
    const { random, site } = this;
    const victim = random.pick(site.nodelist);
    await this.crm(
      `configure ${random.pick(['apply', 'load replace'])} ${this.save(random.pick([victim.name, ...this.hosts]))}`,
    );
    const [name, fault] = random.pick(Object.entries(this.faults));
    const begin = (): void => {
      site.note(`*** ${name}: ${victim.name}`);
      fault(victim);
    };
    if (random.chance(0.5)) site.timeline.after(random.between(0, 60), begin);
    else {
      begin();
      await this.pass(random.pick([1, 500, 3000, 20_000]));
    }
    const machines = [...site.machines.values()];
    const isAcknowledged = machines.length > 0 && (await this.setSecret(random.pick(machines)));
    this.facts.add(name).add(isAcknowledged ? `acknowledged with ${name}` : 'not acknowledged');
    if (site.dc && random.chance(0.7)) refresh(site, 'db');
    await this.pass(random.pick([100, 30_000]));
    await this.repair();
    assert(!(await this.reply(site.query(site.dc)))?.includes(SECRETS_TIMEOUT.reason), 'a timeout counts as a failure');
    refresh(site, 'db');
    await this.quiet();
    this.checkEnd();
  }

  private checkEnd(): void {
    const { site } = this;
    assert(site.reality.places('db').length > 0, 'db runs nowhere');
    const values = site.nodelist.map(({ name }) => site.secretFiles.read(name, 'db', 'password'));
    assert.equal(new Set(values).size, 1, `the nodes' files differ: ${values}`);
    assert(Number(values[0]?.slice(PREFIX.length)) >= this.acknowledged, `the files have the old value ${values[0]}`);
    for (const disk of site.disks.values())
      for (const path of disk.paths.filter((each) => !each.includes('/secrets-')))
        assert(!disk.get(path)?.includes(PREFIX), `${path} has a value`);
  }

  /** @returns what has happened */
  async play(): Promise<string[]> {
    const { site } = this;
    try {
      site.remote.boot();
      await this.setUp('', '');
      assert(await this.setSecret(site.dc as Machine));
      for (let left = ROUNDS; left > 0; left--) await this.round();
    } catch (error) {
      throw new Error([(error as Error).message, ...this.shape.statements, ...site.log.slice(-90)].join('\n'), {
        cause: error,
      });
    }
    return [this.shape.name, ...this.facts];
  }
}

/**
 * @throws if a start or probe gets an old value, a healthy node is fenced, or `db` runs twice
 */
export async function playSecret(seed: number): Promise<string[]> {
  await loadEngine();
  const random = new Random(seed);
  const home = mkdtempSync(join(tmpdir(), 'secrets-'));
  return new SecretRun(random, drawShape(seed, random), home).play().finally(() => rmSync(home, { recursive: true }));
}
