/** Every view of a service must agree with the others and with the agents, and name causes whose removal helps. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseXml } from '../../../cib/xml/parse.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { ShellOptions } from '../../../shell/session.js';
import { pairs } from '../../harness/cib.js';
import { EPOCH_MS } from '../host.js';
import { Random } from '../random.js';
import { runCrm } from './crm.js';
import type { Machine } from './machine.js';
import { merge, ticket } from './operator.js';
import { letDatabaseSetScores, NODES } from './plan-changes.js';
import { Shop } from './shop.js';
import { type Named, namedBy, removalOf } from './views-causes.js';
import { BLOCKING, CAPACITY, drawConstraints, drawTrouble, partsOf, RESOURCES, SERVICES } from './views-cluster.js';
import { Reader } from './views-read.js';
import { checkSummaries, checkViews, lacksPrimary, type Truth } from './views-rules.js';
import { summariesOf } from './views-summaries.js';

/** Longer than a monitor's interval, and than the detection and fencing of a lost node. */
const QUIET_MS = 15_000;
const MAX_ROUNDS = 8;

class ViewsRun extends Shop {
  readonly facts = new Set<string>();
  readonly transcript: string[] = [];
  /** `RESOURCE NODE` of the starts that fail. */
  private readonly broken = new Set<string>();
  /** The node on which each has failed. */
  private readonly blocked = new Map<string, string>();
  private readonly fenced = new Set<string>();
  private actedAt = 0;
  private isBuilt = false;

  constructor(
    random: Random,
    private readonly home: string,
  ) {
    super(random);
    const { site } = this;
    letDatabaseSetScores(site);
    site.fault = (node, { resource, action }) => action === 'start' && this.broken.has(`${resource} ${node}`);
    site.reality.onBegin = (_, { interval }) => {
      if (interval === 0) this.actedAt = site.timeline.now;
    };
    site.onFenced = (name) => {
      this.fenced.add(name);
      if (this.blocked.get(BLOCKING) === name) this.blocked.clear();
      site.powerOff(name);
    };
  }

  /** A cluster whose fencing fails is never idle. */
  private async untilQuiet(): Promise<void> {
    const { timeline } = this.site;
    this.actedAt = timeline.now;
    await this.until(() => timeline.now - this.actedAt > QUIET_MS);
    if (this.isBuilt) await this.checkSummaries();
  }

  /** The summaries cannot know what a node runs that is cut off and not fenced. */
  private async checkSummaries(): Promise<void> {
    const { site } = this;
    const truth = await this.truthOn(this.witness);
    if (truth.lost.length > 0 || !site.isIdle) return;
    checkSummaries(truth, await summariesOf(this.home, truth.text, EPOCH_MS + site.timeline.now, site.events));
  }

  private partitionOf(node: string): string[] {
    const { site } = this;
    return NODES.filter((each) => site.machineOf(each) && site.isCutOff(each) === site.isCutOff(node));
  }

  /** A node of the partition with quorum. */
  private get client(): Machine {
    return this.random.pick([...this.site.machines.values()].filter(({ node }) => !this.site.isCutOff(node.name)));
  }

  /** Like `client`, but it draws no number, so that a check does not change the run. */
  private get witness(): Machine {
    return [...this.site.machines.values()].find(({ node }) => !this.site.isCutOff(node.name)) as Machine;
  }

  private async crm(line: string, options: Partial<ShellOptions> = { force: true }) {
    const answer = await runCrm(this.site, this.client, this.home, line, options);
    this.transcript.push(`crm ${line}: ${answer.status.errors ?? 'ok'}`);
    return answer;
  }

  private async change(line: string): Promise<void> {
    assert.equal((await this.crm(line)).status.code, 0, `${line} has failed`);
  }

  private async build(): Promise<void> {
    const { site, random } = this;
    const constraints = drawConstraints(random);
    this.transcript.push(
      [...constraints.matchAll(/ id="([^"]*)"(?: rsc="(\w+)" ticket)?/g)]
        .map(([, id, of]) => (of ? `ticket-${of}` : id))
        .join(' '),
    );
    await this.setUp(RESOURCES, constraints);
    const capacities = site.nodelist.map(({ id, name }) =>
      merge(
        'nodes',
        `<node id="${id}" uname="${name}">${pairs('utilization', `${name}-has`, { cpu: CAPACITY })}</node>`,
      ),
    );
    const strategy = merge('crm_config', pairs('cluster_property_set', 'o', { 'placement-strategy': 'utilization' }));
    for (const request of [...capacities, strategy, ticket(true)])
      assert(await this.reply(site.change(site.dc, request)));
    await this.untilQuiet();
  }

  private async makeTrouble(serial: number): Promise<void> {
    const { reality } = this.site;
    const trouble = drawTrouble(this.random, serial);
    if (trouble.kind === 'command') for (const line of trouble.lines) await this.change(line);
    else if (!this.blocked.has(trouble.id)) {
      const { id } = trouble;
      this.transcript.push(JSON.stringify(trouble));
      if (trouble.kind === 'crash') {
        for (const node of reality.places(id)) {
          reality.set(node, id, undefined);
          if (id === BLOCKING) this.blocked.set(id, node);
        }
      } else {
        for (const node of trouble.nodes) this.broken.add(`${id} ${node}`);
        await this.change(`resource stop ${id}`);
        await this.untilQuiet();
        await this.change(`resource start ${id}`);
      }
    }
    await this.untilQuiet();
  }

  /** One node is cut off. Its fencing fails, or it boots again behind the cut. */
  private async split(): Promise<void> {
    const { site, random, facts } = this;
    const node = random.pick(site.nodelist);
    const fencingFails = random.chance(0.5);
    facts.add(fencingFails ? 'failing fencing' : 'boot without quorum');
    this.transcript.push(`${node.name} is cut off, and its fencing ${fencingFails ? 'fails' : 'works'}`);
    site.switchFaults.failing = fencingFails ? 1 : 0;
    site.cutOff = [node.id];
    site.rewire();
    await this.untilQuiet();
    if (!fencingFails) {
      await this.until(() => this.fenced.has(node.name));
      site.boot(node);
      await site.timeline.play(QUIET_MS);
    }
    if (random.chance(0.5)) await this.change(`resource ${random.pick(['start', 'stop'])} ${random.pick(SERVICES)}`);
    await this.untilQuiet();
    await this.check(site.machineOf(node.name) as Machine);
  }

  private async truthOn(machine: Machine): Promise<Truth & { text: string }> {
    const { site, blocked } = this;
    const text = (await this.reply(site.query(machine))) ?? '';
    const members = this.partitionOf(machine.node.name);
    const lost = NODES.filter((node) => !members.includes(node) && !this.fenced.has(node));
    return { reality: site.reality, text, cib: parseXml(text), members, lost, blocked };
  }

  private async check(machine: Machine): Promise<void> {
    const truth = await this.truthOn(machine);
    const views = await new Reader(this.site, machine, this.home).all(truth.text);
    const states = views.services.map(({ id, row }) => `${id} ${row.state}`);
    this.transcript.push(`on ${machine.node.name}: ${[...states, ...views.health, ...views.audit].join('; ')}`);
    checkViews(truth, views);
    for (const { row } of views.services) this.facts.add(row.state);
  }

  /** The primitives of a service that an operator would ask about. */
  private lackingIn(service: string): string[] {
    const parts = partsOf(service);
    if (parts.some((id) => this.blocked.has(id))) return [];
    const { reality } = this.site;
    return lacksPrimary(reality, parts) ? [service] : parts.filter((id) => reality.places(id).length === 0);
  }

  /** `-w` and `--follow` succeed silently only if the service runs. They excuse it only for a cause that `why` names. */
  private async checkStart(service: string): Promise<void> {
    const { reality } = this.site;
    const statuses: number[] = [];
    for (const option of this.random.shuffle(['wait', 'follow'])) {
      const { status, messages = [], outcome } = await this.crm(`resource start ${service}`, { [option]: true });
      const runs = partsOf(service).every((id) => reality.places(id).length > 0);
      const said = JSON.stringify([messages, outcome?.deviations]);
      // Without force, a member keeps its own target role, and the command says so.
      const kept = /target-role of (\S+) is overridden by target-role=Stopped/.exec(said)?.[1];
      const excuse = /did not start yet: ([^"]*)/.exec(said)?.[1] ?? (kept && `${kept} is disabled`);
      const shown = `${option} gives status ${status.code} and ${JSON.stringify(outcome)}`;
      if (outcome) {
        const named: string[] = outcome.down ?? [];
        const truth = await this.truthOn(this.witness);
        checkSummaries(truth, { 'the receipt': { named, count: named.length } });
      }
      // A start that fails on one node fails a followed change, although another node takes over.
      if (outcome?.failures.length > 0) continue;
      assert.equal(
        status.code === 0 && !excuse,
        runs,
        `wrong state: ${service} ${runs ? 'runs' : 'is down'}, but ${shown}`,
      );
      statuses.push(status.code);
      this.facts.add(runs ? 'start works' : excuse ? 'start is deferred' : 'start fails');
      if (!excuse) continue;
      const whys = await new Reader(this.site, this.client, this.home).why(this.lackingIn(service));
      const named = whys.flatMap(namedBy);
      for (const reason of excuse.split('; ')) {
        const isNamed = ({ kind, resource, subject }: Named): boolean =>
          kind === 'ticket'
            ? reason.startsWith('ticket')
            : kind === 'disabled' && [resource, subject].some((id) => reason === `${id} is disabled`);
        assert(
          named.some(isNamed),
          `views differ on the cause: only ${option} says that ${reason}: ${JSON.stringify(named)}`,
        );
      }
    }
    assert(new Set(statuses.map(Boolean)).size < 2, `views differ: -w and --follow give ${statuses}`);
    await this.untilQuiet();
  }

  private async repairNodes(): Promise<void> {
    const { site } = this;
    this.transcript.push('the network and the fence device are repaired');
    site.switchFaults.failing = 0;
    site.cutOff = [];
    site.rewire();
    for (let round = 0; round < MAX_ROUNDS && (round === 0 || !site.isIdle); round++) {
      await this.untilQuiet();
      site.bootAll();
    }
    await this.settle();
  }

  private async remove(named: readonly Named[]): Promise<void> {
    const lines = new Set(named.flatMap((each) => removalOf(each) ?? []));
    for (const { kind, resource, subject } of named) {
      this.facts.add(`cause: ${kind}`);
      if (kind === 'failure') this.broken.delete(`${resource} ${subject}`);
      if (kind === 'node') assert(this.site.isCutOff(subject), `wrong cause: ${subject} is well`);
    }
    for (const line of lines) {
      const { status, changed } = await this.crm(line);
      assert(status.code === 0 && changed !== false, `wrong cause: ${line} finds nothing to remove`);
    }
    if (named.some(({ kind }) => kind === 'node')) await this.repairNodes();
    await this.untilQuiet();
  }

  /** Removes the named causes until the service runs. None may be named again. */
  private async heal(service: string): Promise<void> {
    const removed = new Set<string>();
    for (let round = 0; ; round++) {
      const lacking = this.lackingIn(service);
      if (lacking.length === 0) return;
      const isDown = lacking.length === partsOf(service).length;
      const [why] = await new Reader(this.site, this.client, this.home).why(isDown ? [service] : lacking.slice(0, 1));
      this.transcript.push(`why ${why?.resource}: ${JSON.stringify([why?.causes, why?.obstacles, why?.waits])}`);
      const named = why ? namedBy(why) : [];
      assert(named.length > 0 && round < MAX_ROUNDS, `no cause: nothing that why names starts ${service}`);
      const keys = named.map((each) => removalOf(each) ?? each.subject);
      for (const key of keys) assert(!removed.has(key), `wrong cause: it is named again after ${key}`);
      for (const key of keys) removed.add(key);
      if (round > 0) this.facts.add('a further cause');
      await this.remove(named);
    }
  }

  async play(): Promise<void> {
    const { random, site } = this;
    await this.build();
    this.isBuilt = true;
    for (let left = random.pick([1, 2, 3, 4]); left > 0; left--) await this.makeTrouble(left);
    if (random.chance(0.4)) await this.split();
    await this.check(this.client);
    const ailing = random.shuffle(SERVICES).filter((id) => this.lackingIn(id).length > 0);
    const started = random.pick([ailing[0], random.pick(SERVICES)]);
    if (started && !site.switchFaults.failing && !this.blocked.has(started)) await this.checkStart(started);
    for (const id of ailing) await this.heal(id);
    if (ailing.length > 0) await this.check(this.client);
  }
}

/**
 * @returns the states that were shown, the kinds of causes that were removed, and what else has happened
 * @throws if a view is wrong
 */
export async function judgeViews(seed: number): Promise<string[]> {
  await loadEngine();
  const home = mkdtempSync(join(tmpdir(), 'views-'));
  const run = new ViewsRun(new Random(seed), home);
  try {
    await run.play();
    return [...run.facts];
  } catch (error) {
    throw new Error([(error as Error).message, ...run.transcript].join('\n'), { cause: error });
  } finally {
    rmSync(home, { recursive: true });
  }
}
