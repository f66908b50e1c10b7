/**
 * One node's secret is missing or outdated, while an operator goes on working. The oracle reads only what the agents do,
 * and which hosts are switched off.
 */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { Random } from '../random.js';
import { REMOTE } from './configuration.js';
import { type Program, playUntil } from './crm.js';
import type { Machine } from './machine.js';
import { cleanUp, metaAttributes, refresh, remove } from './operator.js';
import { SecretFiles } from './secret-files.js';
import { CONNECTION, drawShape, type Shape } from './secret-shapes.js';
import { TrialShop } from './trial-shop.js';

const QUIET_MS = 12_000;
const SLOW_PROBE_MS = 8000;
const TRIAL_MS = 60_000;

type Step = () => Promise<void>;

class SecretRun extends TrialShop {
  private readonly facts: string[] = [];
  private readonly violations: string[] = [];
  private readonly files: SecretFiles;
  private readonly hasRemote: boolean;
  /** The node whose secret is wrong. */
  private victim = '';
  private isVictimUp = true;
  private isVictimLost = false;
  /** Nothing that runs on another node may be interrupted. */
  private isWatching = false;

  constructor(
    random: Random,
    private readonly shape: Shape,
    private readonly home: string,
  ) {
    super(random);
    const { site } = this;
    this.hasRemote = random.chance(0.4);
    const nodes = [...site.nodelist.map(({ name }) => name), ...(this.hasRemote ? [REMOTE] : [])];
    this.files = new SecretFiles(nodes, { probe: random.chance(0.6), stop: random.chance(0.8) });
    site.reality.secretFailure = (node, action) => this.begin(node, action);
    // The DC plans around a slow probe, so another node's failure can come first.
    const probeMs = random.pick([undefined, SLOW_PROBE_MS]);
    site.reality.durationOf = (_, { resource, action, interval }) =>
      resource === 'db' && action === 'monitor' && interval === 0 ? probeMs : undefined;
    site.reality.onChange(() => this.checkCopies());
    site.onFenced = (name) => {
      if (name !== this.victim || !this.isVictimLost) this.violations.push(`healthy ${name} was fenced`);
      site.powerOff(name);
    };
  }

  private begin(node: string, request: ResourceAction): ReturnType<SecretFiles['failure']> {
    const { resource, action } = request;
    const interrupts = (action === 'stop' || action === 'demote') && this.site.reality.of(node).has(resource);
    if (interrupts && this.isWatching && node !== this.victim)
      this.violations.push(`${action} of healthy ${resource} on ${node}`);
    const failure = this.files.failure(node, request);
    if (failure && action === 'start') this.violations.push(`start of ${resource} on ${node} without its secret`);
    return failure;
  }

  private get primaries(): string[] {
    const { reality } = this.site;
    return reality.places('db').filter((node) => !this.shape.isCloned || reality.of(node).get('db') === 'promoted');
  }

  private checkCopies(): void {
    if (this.primaries.length > 1) this.violations.push(`db runs twice, on ${this.primaries.join(' and ')}`);
  }

  /** A node that has the secret. */
  private get console(): Machine {
    return [...this.site.machines.values()].find(({ node }) => node.name !== this.victim) as Machine;
  }

  private get member(): Member {
    return this.site.nodelist.find(({ name }) => name === this.victim) as Member;
  }

  private async pass(milliseconds: number): Promise<void> {
    let isOver = false;
    this.site.timeline.after(milliseconds, () => (isOver = true));
    await playUntil(this.site, this.programs, () => isOver);
  }

  private async quiet(): Promise<void> {
    const { site } = this;
    const isIdle = (): boolean =>
      this.isVictimUp || this.victim === REMOTE ? site.isIdle : site.dc?.controller?.controller.state === 'S_IDLE';
    await this.pass(QUIET_MS);
    await playUntil(site, this.programs, () => isIdle() || this.violations.length > 0);
    assert.deepEqual(this.violations, []);
  }

  private async execute<T>(name: string, work: (program: Program) => Promise<T>): Promise<T> {
    this.site.note(`*** ${name}`);
    const program = this.spawn(this.console);
    const result = work(program).finally(() => (program.isDone = true));
    result.catch(() => {});
    await playUntil(this.site, this.programs, () => program.isDone);
    program.process.exit(0);
    await this.quiet();
    return result;
  }

  private async crm(line: string): Promise<void> {
    const { status } = await this.execute(line, (program) => program.crm(this.home, line, { force: true }));
    assert.equal(status.code, 0, `${line}: ${JSON.stringify(status)}`);
  }

  private cibsecret(subcommand: string, value?: string): Promise<void> {
    const down = this.isVictimUp ? [] : [this.victim];
    const local = this.console.node.name;
    return this.execute(`cibsecret ${subcommand}`, (program) =>
      this.files.cibsecret(program, local, down, subcommand, value),
    );
  }

  /** Writes the operator's file, which knows nothing of the secret's state. */
  private save(...more: string[]): string {
    const file = join(this.home, 'cluster.crm');
    const hosts = this.files.nodes.join(' ');
    const statements = [
      'property cib-bootstrap-options: dc-deadtime=15s fencing-loop-limit=0',
      'rsc_defaults resource-stickiness=100',
      `primitive fence stonith:fence_simulated params pcmk_host_list="${hosts}"`,
      ...(this.hasRemote ? [CONNECTION] : []),
      ...this.shape.statements,
      ...more,
    ];
    writeFileSync(file, `${statements.join('\n')}\n`);
    return file;
  }

  private async leave(): Promise<void> {
    const { site, victim } = this;
    this.isVictimUp = false;
    if (victim === REMOTE) return this.crm(`resource stop ${REMOTE}`);
    site.note(`*** stop the cluster on ${victim}`);
    site.machineOf(victim)?.shutDown();
    await playUntil(site, this.programs, () => !site.machineOf(victim));
    await this.quiet();
  }

  private async join(): Promise<void> {
    this.isVictimUp = true;
    if (this.victim === REMOTE) return this.crm(`resource start ${REMOTE}`);
    this.site.boot(this.member);
    await this.quiet();
    this.isVictimLost = false;
  }

  private async rejoin(): Promise<void> {
    if (this.isVictimUp) await this.leave();
    await this.join();
  }

  private steps(file: string): Record<string, Step> {
    const { site, victim } = this;
    const during = async (on: string, off: string): Promise<void> => {
      if (this.isVictimUp) await this.leave();
      await this.crm(on);
      await this.join();
      await this.crm(off);
    };
    // The file enables a stopped connection.
    const deploy = async (command: string): Promise<void> => {
      this.isVictimUp ||= victim === REMOTE;
      await this.crm(`configure ${command} ${file}`);
    };
    const act = async (name: string, action: () => unknown): Promise<void> => {
      site.note(`*** ${name}`);
      action();
      await this.quiet();
    };
    return {
      rejoin: () => this.rejoin(),
      apply: () => deploy('apply'),
      'load replace': () => deploy('load replace'),
      'deleted ban': () =>
        act('delete the ban', () =>
          site.change(this.console, remove('rsc_location', `cibsecret-outdated-${this.shape.top}-on-${victim}`)),
        ),
      cleanup: () => act('clean up', () => cleanUp(site)),
      refresh: () => act('refresh db', () => refresh(site, 'db')),
      ...(victim !== REMOTE && {
        maintenance: () =>
          during('configure property maintenance-mode=true', 'configure property maintenance-mode=false'),
        'node maintenance': () => during(`node maintenance ${victim}`, `node ready ${victim}`),
        fencing: () => this.crash(),
      }),
    };
  }

  private async crash(): Promise<void> {
    if (!this.isVictimUp) await this.join();
    this.site.note(`*** ${this.victim} crashes`);
    this.isVictimLost = true;
    this.isVictimUp = false;
    this.site.powerOff(this.victim);
    await this.pass(QUIET_MS);
    await this.quiet();
    await this.join();
  }

  /** `db` may be blocked afterwards, so this comes last. */
  private async restartAll(): Promise<void> {
    const { site } = this;
    this.facts.push('full restart');
    this.isWatching = false;
    site.note('*** restart all nodes');
    for (const machine of site.machines.values()) machine.shutDown();
    await playUntil(site, this.programs, () => site.machines.size === 0);
    for (const node of site.nodelist) site.boot(node);
    await this.quiet();
  }

  private async beginTrial(): Promise<void> {
    const request = { ...metaAttributes('app', { note: 'trial' }), confirmWithin: TRIAL_MS };
    assert(await this.reply(this.site.change(this.console, request)));
  }

  /** The victim is down while its secret is lost or changed. */
  private async spoil(): Promise<void> {
    const { random } = this;
    const fault = random.pick(['missing', 'missing', 'outdated', 'outdated', 'deleted and set']);
    const isInTrial = fault === 'outdated' && random.chance(0.4);
    this.facts.push(fault, ...(isInTrial ? ['rollback'] : []));
    if (isInTrial) await this.beginTrial();
    if (fault === 'deleted and set') await this.cibsecret('delete');
    if (fault === 'missing') this.files.values.delete(this.victim);
    else await this.cibsecret('set', 'second');
    this.isWatching = true;
    if (!isInTrial) return;
    await this.pass(TRIAL_MS);
    await this.quiet();
    assert.doesNotMatch((await this.reply(this.site.query(this.console))) ?? '', /value="trial"/);
  }

  /** The victim loses its secret while its stack is stopped and `db` runs there. */
  private async hide(): Promise<void> {
    this.facts.push('running unseen');
    await this.crm('configure property maintenance-mode=true');
    await this.leave();
    this.files.values.delete(this.victim);
    this.isVictimUp = true;
    this.site.restart(this.member);
    await this.quiet();
    await this.crm('configure property maintenance-mode=false');
  }

  private async disturb(): Promise<void> {
    const { random, site, shape, victim } = this;
    this.facts.push(victim === REMOTE ? 'on a remote node' : 'on a cluster node');
    await this.leave();
    const others = this.files.nodes.filter((node) => node !== victim);
    const wishes = [
      `location wish ${shape.top} 5000: ${victim}`,
      `location home ${shape.top} 1000: ${random.pick(others)}`,
    ];
    const file = this.save(...wishes);
    await this.crm(`configure load update ${this.saveOnly(wishes)}`);
    await this.spoil();
    if (site.reality.places('db').includes(REMOTE)) this.facts.push('running on a remote node');
    const steps = Object.entries(this.steps(file));
    for (let left = 3; left > 0; left--) {
      const [name, step] = random.pick(steps);
      this.facts.push(name);
      await step();
    }
    if (!this.isVictimUp) await this.join();
    if (random.chance(0.3)) await this.restartAll();
  }

  private saveOnly(statements: readonly string[]): string {
    const file = join(this.home, 'part.crm');
    writeFileSync(file, `${statements.join('\n')}\n`);
    return file;
  }

  private async story(): Promise<void> {
    const { random, site } = this;
    site.remote.boot();
    await this.setUp('', '');
    await this.crm(`configure load replace ${this.save()}`);
    const [primary = REMOTE] = this.primaries;
    const hides = primary !== REMOTE && random.chance(0.2);
    this.victim = hides ? primary : this.hasRemote && random.chance(0.4) ? REMOTE : random.pick(site.nodelist).name;
    await (hides ? this.hide() : this.disturb());
    this.isWatching = false;
    await this.cibsecret('sync');
    const places = site.reality.places('db');
    assert(hides ? places.length > 0 : places.includes(this.victim), `after the sync, db runs on '${places}'`);
    assert.equal(site.reality.places('app').length, 1, 'copies of app');
  }

  /** @returns what has happened */
  async play(): Promise<string[]> {
    try {
      await this.story();
    } catch (error) {
      const setting = [...this.shape.statements, `${this.victim}: ${this.facts.join(', ')}`];
      throw new Error([(error as Error).message, ...setting, ...this.site.log.slice(-70)].join('\n'), { cause: error });
    }
    return [this.shape.name, ...this.facts];
  }
}

/**
 * @throws if a healthy node is fenced, a healthy resource is interrupted, or `db` runs twice
 */
export async function playSecret(seed: number): Promise<string[]> {
  await loadEngine();
  const random = new Random(seed);
  const home = mkdtempSync(join(tmpdir(), 'secrets-'));
  return new SecretRun(random, drawShape(seed, random), home).play().finally(() => rmSync(home, { recursive: true }));
}
