/** Followed deploys whose actions may all succeed, although the new configuration does not run. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Request } from '../../../cib/operations/request.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { pairs } from '../../harness/cib.js';
import { Random } from '../random.js';
import { playUntil } from './crm.js';
import { DeployWitness, LATENCY_MS } from './deploy-witness.js';
import type { Machine } from './machine.js';
import { clusterOption, merge, metaAttributes, standby } from './operator.js';
import { SERVICES } from './shop.js';
import { TrialShop } from './trial-shop.js';

/** Consecutive seeds take these in turn. */
const HAZARDS = [
  'overwrite',
  'rule',
  'maintenance',
  'capacity beside a standby',
  'maintenance in the soak',
  'fencing',
  'capacity',
] as const;
type Hazard = (typeof HAZARDS)[number];

const RULES = ['-inf: not_defined uplink', '-inf: defined #uname', '-inf: #uname ne node9', '-inf: #kind eq cluster'];
const CAPACITY = 4;
/** A service that dies does so this long after each start, which the monitors of a whole soak must notice. */
const LIFE_MS = 3000;
const SOAK_MS = 8000;
const TIMEOUT_MS = 900_000;

const onNode = ({ id, name }: Member, inside: string): Request =>
  merge('nodes', `<node id="${id}" uname="${name}">${inside}</node>`);

class VerdictRun extends TrialShop {
  private readonly witness = new DeployWitness(this.site);
  private readonly id = this.random.pick(SERVICES);
  private readonly facts: string[] = [];
  /** The last moment at which the service ran with its new parameter, and the configuration had that. */
  private workedAt = Number.NEGATIVE_INFINITY;
  private isOverwritten = false;
  /** The cluster cannot know at once that a node has lost its power. */
  private ranOnLostNode = false;

  constructor(
    random: Random,
    private readonly home: string,
    private readonly hazard: Hazard,
  ) {
    super(random);
    const { site } = this;
    site.onFenced = (name) => {
      const node = site.nodelist.find((each) => each.name === name) as Member;
      this.ranOnLostNode = false;
      site.powerOff(name);
      site.timeline.after(random.pick([5000, 60_000]), () => site.boot(node));
    };
  }

  private pass(milliseconds: number): Promise<void> {
    return new Promise((resolve) => this.site.timeline.after(milliseconds, resolve));
  }

  private note(text: string): void {
    this.transcript.push(`${Math.round(this.site.timeline.now)} ${text}`);
  }

  private async limitCapacities(): Promise<void> {
    const { site, random } = this;
    const requests = [
      ...site.nodelist.map((node) => onNode(node, pairs('utilization', `${node.name}-has`, { cpu: CAPACITY }))),
      merge('crm_config', pairs('cluster_property_set', 'o', { 'placement-strategy': 'utilization' })),
      ...(this.hazard === 'capacity beside a standby' ? [standby(random.pick(site.nodelist), true)] : []),
    ];
    for (const request of requests) assert(await this.reply(site.change(site.dc, request)));
    await this.settle();
  }

  /** The file of `apply`, or a single command. */
  private drawLine(): string {
    const { random, id, hazard } = this;
    const lacksRoom = hazard.startsWith('capacity');
    const cpu = CAPACITY + (lacksRoom ? 1 : 0);
    const rule = `location where ${id} rule ${random.pick(RULES)}`;
    if (random.chance(0.4)) {
      if (hazard === 'rule') return `configure ${rule}`;
      return lacksRoom ? `resource utilization ${id} set cpu ${cpu}` : `configure set ${id}.params.state edited`;
    }
    const file = join(this.home, 'deploy.crm');
    const service = `primitive ${id} ocf:pacemaker:Dummy params state=edited utilization cpu=${cpu} op monitor interval=2s`;
    writeFileSync(file, `${service}\n${hazard === 'rule' ? rule : ''}\n`);
    return `configure apply ${file} type:alert`;
  }

  private async overwrite(machine: Machine): Promise<void> {
    const xpath = `//primitive[@id='${this.id}']/instance_attributes`;
    const cib = (await this.site.query(machine)) ?? '';
    const pair = /<nvpair [^>]*value="edited"[^>]*>/.exec(cib)?.[0];
    if (!pair) return;
    const change = merge('resources', pair.replace('"edited"', '"theirs"'));
    const request = this.random.pick<Request>([change, { operation: 'delete', xpath }]);
    this.isOverwritten = await this.site.change(machine, request);
    this.note(`a colleague's ${request.operation} is acknowledged: ${this.isOverwritten}`);
  }

  private async maintain(machine: Machine): Promise<void> {
    const { site, random, id } = this;
    const host = site.nodelist.find(({ name }) => site.reality.places(id).includes(name)) ?? machine.node;
    const [scope, request] = random.pick<[string, (isOn: boolean) => Request]>([
      ['the cluster', (isOn) => clusterOption('maintenance-mode', isOn)],
      [id, (isOn) => metaAttributes(id, { maintenance: `${isOn}` })],
      [host.name, (isOn) => onNode(host, pairs('instance_attributes', `nodes-${host.id}`, { maintenance: `${isOn}` }))],
    ]);
    for (const isOn of [true, false]) {
      await site.change(machine, request(isOn));
      this.note(`maintenance of ${scope}: ${isOn}`);
      await this.pass(random.between(1000, 30_000));
    }
  }

  private loseNode(client: Machine): void {
    const { site, witness, id } = this;
    const { name } = this.random.pick(site.nodelist.filter((node) => node !== client.node));
    this.ranOnLostNode = witness.runsEdited(id) && site.reality.places(id).includes(name);
    this.note(`${name} loses its power`);
    site.powerOff(name);
  }

  /** At a random moment after the write. */
  private async interfere(client: Machine, soakMs: number): Promise<void> {
    const { site, random, hazard } = this;
    const machine = random.pick([...site.machines.values()]);
    while (!(await site.query(machine))?.includes('"edited"')) await this.pass(10);
    await this.pass(
      random.between(0, hazard === 'maintenance in the soak' ? LIFE_MS : random.pick([10, 200, 2000 + soakMs])),
    );
    if (hazard === 'overwrite') await this.overwrite(machine);
    else if (hazard === 'fencing') this.loseNode(client);
    else await this.maintain(machine);
  }

  private letServiceDie(): void {
    const { reality, timeline } = this.site;
    let cancel = (): void => {};
    reality.onEnd((node, { resource, action, parameters }) => {
      if (resource !== this.id || action !== 'start') return;
      cancel();
      if (parameters['state'] === 'edited')
        cancel = timeline.after(LIFE_MS, () => reality.set(node, resource, undefined));
    });
  }

  private failOneStop(client: Machine): void {
    let left = 1;
    this.site.fault = (node, { action }) => action === 'stop' && node !== client.node.name && left-- > 0;
  }

  private async watch(): Promise<void> {
    for (;;) {
      const runs = this.witness.runsEdited(this.id) || this.ranOnLostNode;
      if (runs && !this.isOverwritten) this.workedAt = this.site.timeline.now;
      await this.pass(20);
    }
  }

  private async deploy(client: Machine, soakMs: number) {
    const { site, random } = this;
    const line = this.drawLine();
    const rollbackOnFailure = random.chance(0.5);
    const program = this.spawn(client);
    let confirmedAt: number | undefined;
    program.onRequest = (request) => {
      if (request.operation === 'confirm') confirmedAt ??= site.timeline.now;
    };
    this.note(`${line} on ${client.node.name}; rollback: ${rollbackOnFailure}; soak: ${soakMs}`);
    const running = program.crm(this.home, line, { follow: true, rollbackOnFailure, soakMs });
    await playUntil(site, this.programs, () => program.isDone, TIMEOUT_MS);
    const { status, outcome } = await running;
    this.note(JSON.stringify({ status, outcome: outcome && { ...outcome, actions: undefined } }));
    return { status: status.code, outcome, judgedAt: confirmedAt ?? site.timeline.now };
  }

  async play(): Promise<string[]> {
    const { site, random, hazard, facts, id } = this;
    await this.setUp();
    await this.limitCapacities();
    const client = random.pick([...site.machines.values()]);
    const dies = hazard === 'maintenance in the soak';
    const soakMs = dies ? SOAK_MS : random.pick([0, 0, SOAK_MS]);
    const isHopeless = hazard === 'rule' || hazard.startsWith('capacity');
    if (dies) this.letServiceDie();
    if (hazard === 'fencing' && random.chance(0.4)) this.failOneStop(client);
    else if (!isHopeless) void this.interfere(client, soakMs);
    void this.watch();
    const { status, outcome, judgedAt } = await this.deploy(client, soakMs);
    const hasWorked = this.workedAt >= judgedAt - LATENCY_MS && !dies;
    assert(status !== 0 || hasWorked, `status 0, but ${id} does not run with its new configuration`);
    assert(
      status !== 1 || !isHopeless || site.reality.places(id).length === 1,
      'a refused deploy has stopped its service',
    );
    assert.deepEqual(this.witness.unnamedFencings(outcome), [], 'the answer omits a fencing');
    if (outcome?.fenced || outcome?.trial?.fenced) facts.push('fenced');
    return [...facts, `${hazard}: ${status}`];
  }

  get story(): string[] {
    return [`hazard: ${this.hazard}`, ...this.transcript];
  }
}

/**
 * @returns the hazard with the exit status, and whether a node was fenced
 * @throws if the verdict is too good
 */
export async function judgeDeploy(seed: number): Promise<string[]> {
  await loadEngine();
  const home = mkdtempSync(join(tmpdir(), 'deploy-'));
  const run = new VerdictRun(new Random(seed), home, HAZARDS[seed % HAZARDS.length] as Hazard);
  try {
    return await run.play();
  } catch (error) {
    throw new Error([(error as Error).message, ...run.story].join('\n'), { cause: error });
  } finally {
    rmSync(home, { recursive: true });
  }
}
