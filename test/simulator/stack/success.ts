/** Followed changes that take a service down indirectly, beside facts that must not excuse that. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Request } from '../../../cib/operations/request.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { ShellOptions } from '../../../shell/session.js';
import { pairs } from '../../harness/cib.js';
import { EPOCH_MS } from '../host.js';
import { Random } from '../random.js';
import { playUntil } from './crm.js';
import { merge, metaAttributes } from './operator.js';
import { SERVICES } from './shop.js';
import { TrialShop } from './trial-shop.js';

/** Consecutive seeds take these in turn. The change is at fault in the first four. */
const HAZARDS = [
  'attribute',
  'monitor',
  'new resource',
  'endless rule',
  'ending rule',
  "colleague's stop",
  "colleague's ban",
  'none',
] as const;
type Hazard = (typeof HAZARDS)[number];

const ENDLESS_RULES = [
  'date spec weekdays=1-7',
  'date spec hours=0-23',
  'date spec years=1970-2200',
  'date lt 2999-01-01 or date gt 2998-01-01',
];
const SOAK_MS = 8000;
/** An ending rule lasts this long. */
const WAIT_MS = 100_000;

const banOfOther = (id: string, expression: string): Request => ({
  operation: 'create',
  section: 'constraints',
  input: parseXml(
    `<rsc_location id="${id}" rsc="other"><rule id="${id}-rule" score="-INFINITY"><expression id="${id}-if" ${expression}/></rule></rsc_location>`,
  ),
});

class SuccessRun extends TrialShop {
  private readonly facts: string[] = [];
  private monitorFailures = 0;

  constructor(
    random: Random,
    private readonly home: string,
    private readonly hazard: Hazard,
  ) {
    super(random);
  }

  private readonly runs = (id: string): boolean => this.site.reality.places(id).length === 1;

  private async crm(line: string, options: Partial<ShellOptions> = {}) {
    const program = this.spawn(this.random.pick([...this.site.machines.values()]));
    const answer = program.crm(this.home, line, options);
    await playUntil(this.site, this.programs, () => program.isDone, 900_000);
    return answer;
  }

  private setOnNodes(name: string, value: number): Request {
    const nodes = this.site.nodelist.map(
      (node) =>
        `<node id="${node.id}" uname="${node.name}">${pairs('instance_attributes', `${name}-${node.id}`, { [name]: value })}</node>`,
    );
    return { operation: 'modify', section: 'nodes', input: parseXml(`<nodes>${nodes.join('')}</nodes>`) };
  }

  private async failOnce(): Promise<void> {
    let left = 1;
    this.site.fault = (_, { resource, interval }) => resource === 'other' && interval > 0 && left-- > 0;
    await this.until(() => left <= 0);
    await this.settle();
    this.facts.push('old failure');
  }

  /** Every change restarts `data`. */
  private statements(): string[] {
    const { hazard, random, site } = this;
    const end = new Date(EPOCH_MS + site.timeline.now + WAIT_MS).toISOString().replace(/\.\d+Z/, 'Z');
    const added = ['primitive api ocf:pacemaker:Dummy', 'location api-net api rule -inf: not_defined pingdd'];
    return [
      'primitive data ocf:pacemaker:Dummy params state=edited op monitor interval=2s',
      ...(hazard === 'new resource' ? added : []),
      ...(hazard === 'endless rule' ? [`location when other rule -inf: ${random.pick(ENDLESS_RULES)}`] : []),
      ...(hazard === 'ending rule' ? [`location when other rule -inf: date lt ${end}`] : []),
    ];
  }

  /** What the agent of `data`, or a colleague, does when the new `data` starts. */
  private arrange(): void {
    const { site, hazard, random } = this;
    const requests = [
      ...(hazard === 'attribute' ? [this.setOnNodes('net', 0)] : []),
      ...(hazard === "colleague's stop" ? [metaAttributes('other', { 'target-role': 'Stopped' })] : []),
      ...(hazard === "colleague's ban" ? [banOfOther('theirs', 'attribute="#uname" operation="defined"')] : []),
    ];
    if (random.chance(0.6)) {
      requests.push(
        random.pick([
          this.setOnNodes('rack', 4),
          merge('crm_config', pairs('cluster_property_set', 'o', { site: 'a' })),
        ]),
      );
      this.facts.push('unrelated commit');
    }
    let startedAt = Number.POSITIVE_INFINITY;
    site.reality.onBegin = (_, { resource, action, parameters }) => {
      if (resource !== 'data' || action !== 'start') return;
      startedAt = parameters['state'] === 'edited' ? site.timeline.now : Number.POSITIVE_INFINITY;
      for (const request of requests.splice(0)) void site.change(site.dc, request);
    };
    site.fault = (_, { resource, interval }) => {
      const fails =
        hazard === 'monitor' && resource === 'other' && interval > 0 && site.timeline.now > startedAt + SOAK_MS / 2;
      if (fails) this.monitorFailures++;
      return fails;
    };
  }

  /** The agents say what runs, and the passing of time says whether a wait ends. */
  private async checkSuccess(): Promise<void> {
    const { hazard, site } = this;
    assert.equal(this.monitorFailures, 0, 'status 0, but a monitor has failed during the soak');
    const wanted = [...SERVICES, ...(hazard === 'new resource' ? ['api'] : []), 'other'];
    for (const id of wanted.filter((each) => !this.runs(each))) {
      const [row] = (await this.crm(`get services ${id}`)).result;
      assert(row.holds !== null, `status 0, but ${id} is down, and its row names no hold`);
      if (id === 'other' && hazard.startsWith('colleague')) continue;
      await site.timeline.play(2 * WAIT_MS, () => this.runs(id));
      assert(this.runs(id), `status 0, but ${id} stays down`);
    }
  }

  async play(): Promise<string[]> {
    const { site, random, hazard, facts } = this;
    await this.setUp();
    const rule = banOfOther('other-net', 'attribute="net" operation="eq" value="0"');
    assert(await this.reply(site.change(site.dc, rule)));
    if (random.chance(0.6)) await this.failOnce();
    await this.settle();
    const file = join(this.home, 'change.crm');
    writeFileSync(file, `${this.statements().join('\n')}\n`);
    this.arrange();
    // These two faults appear only after the change's own actions.
    const soakMs = hazard === 'monitor' || hazard === 'attribute' || random.chance(0.5) ? SOAK_MS : 0;
    const mode = random.pick(['follow', 'rollbackOnFailure', ...(soakMs > 0 ? [] : ['wait'])]);
    const { status, outcome } = await this.crm(`configure load update ${file}`, { [mode]: true, soakMs });
    this.transcript.push(
      `${hazard}; ${facts.join(', ')}; ${mode}; soak ${soakMs}`,
      JSON.stringify({ status, outcome }),
    );
    if (status.code === 0) await this.checkSuccess();
    else assert(HAZARDS.indexOf(hazard) < 4, 'a harmless change has failed');
    if (outcome?.trial?.state === 'rolled-back' && hazard !== 'attribute')
      await this.until(() => [...SERVICES, 'other'].every(this.runs));
    return [...facts, mode, `${hazard}: ${status.code === 0 ? 'success' : 'failure'}`];
  }

  get story(): readonly string[] {
    return this.transcript;
  }
}

/**
 * @returns the circumstances, and the hazard with its result
 * @throws if the exit status is untrue
 */
export async function judgeSuccess(seed: number): Promise<string[]> {
  await loadEngine();
  const home = mkdtempSync(join(tmpdir(), 'success-'));
  const run = new SuccessRun(new Random(seed), home, HAZARDS[seed % HAZARDS.length] as Hazard);
  try {
    return await run.play();
  } catch (error) {
    throw new Error([(error as Error).message, ...run.story].join('\n'), { cause: error });
  } finally {
    rmSync(home, { recursive: true });
  }
}
