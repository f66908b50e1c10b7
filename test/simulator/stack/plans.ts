/** Compares plans with what the agents of the simulated daemons then do. */
import assert from 'node:assert/strict';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { configuredPrimitives } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { heldCopy } from '../../../lib/editing/holds/held.js';
import { type Effect, type Impact, impactText, predictEdits } from '../../../lib/editing/impact.js';
import { EPOCH_MS } from '../host.js';
import { Random } from '../random.js';
import { PLAIN } from './features.js';
import {
  type Change,
  drawChanges,
  drawCluster,
  GROUPS,
  letDatabaseSetScores,
  located,
  NODES,
  unlocated,
  withParameter,
} from './plan-changes.js';
import { Site } from './site.js';

/** A plan may be `hedged` only if a promotion score has decided otherwise, and it has named that alternative. */
export type Verdict = 'exact' | 'hedged';

/** Roles by `RESOURCE NODE`. */
type Roles = ReadonlyMap<string, string>;

const QUIET_MS = 1000;
const TIMEOUT_MS = 300_000;

class PlanRun {
  private readonly site: Site;
  private readonly interrupted = new Set<string>();
  /** The nodes on which the database was promoted. */
  private readonly promoted = new Set<string>();
  /** The `state` parameter of each instance's latest start. */
  private readonly startedWith = new Map<string, string | undefined>();

  constructor(private readonly random: Random) {
    this.site = new Site(random, {
      ...PLAIN,
      fencing: 'none',
      resourceDefaults: { 'resource-stickiness': random.pick([1, 100, 1000]) },
    });
    this.site.reality.onEnd((node, { resource, action, parameters }) => {
      if (/^(?:start|reload|migrate_from)/.test(action))
        this.startedWith.set(`${resource} ${node}`, parameters['state']);
      if (action === 'stop' || action === 'demote') this.interrupted.add(`${resource} ${node}`);
      if (action === 'promote') this.promoted.add(node);
    });
    letDatabaseSetScores(this.site);
  }

  private get roles(): Roles {
    return new Map(
      NODES.flatMap((node) => [...this.site.reality.of(node)].map(([id, role]) => [`${id} ${node}`, role] as const)),
    );
  }

  private async until(holds: () => boolean): Promise<void> {
    if (!holds()) await this.site.timeline.play(TIMEOUT_MS, holds);
    assert(holds(), `timed out\n${this.site.log.slice(-30).join('\n')}`);
  }

  private async waitForIdle(): Promise<void> {
    const { site } = this;
    do {
      await this.until(() => site.isIdle);
      await site.timeline.play(QUIET_MS, () => !site.isIdle);
    } while (!site.isIdle);
  }

  private async reply<T>(request: Promise<T>): Promise<T> {
    let isDone = false;
    void request.then(() => {
      isDone = true;
    });
    await this.until(() => isDone);
    return request;
  }

  private async edits({ edit }: Change): Promise<{ base: Element; cib: Element }> {
    const base = parseXml((await this.reply(this.site.query(this.site.dc))) ?? '');
    const cib = base.clone();
    edit(cib.child('configuration') as Element);
    return { base, cib };
  }

  private async write(cib: Element): Promise<void> {
    const input = (cib.child('configuration') as Element).clone();
    assert(await this.reply(this.site.change(this.site.dc, { operation: 'replace', section: 'configuration', input })));
  }

  /** Makes the writes of a commit. The product's commit loads modules on demand, which would make runs irreproducible. */
  private async commit(change: Change): Promise<void> {
    const { base, cib } = await this.edits(change);
    const { removes } = change;
    if (removes) {
      await this.write(heldCopy(base, [removes]));
      await this.until(() => this.site.reality.places(removes).length === 0);
      await this.site.timeline.play(this.random.between(20, 500));
    }
    await this.write(cib);
    await this.waitForIdle();
  }

  private async scatter(): Promise<void> {
    const moves = GROUPS.map((group) => located(group, this.random.pick(NODES), 'INFINITY'));
    await this.commit({
      name: 'scatter',
      edit: (configuration) => {
        for (const { edit } of moves) edit(configuration);
      },
    });
    await this.commit(unlocated);
  }

  /** Restarts a resource, whose first start then fails. */
  private async failStart(id: string): Promise<void> {
    let failures = 0;
    this.site.fault = (_, { resource, action }) => resource === id && action === 'start' && failures++ === 0;
    await this.commit(withParameter(id, this.random));
    this.site.fault = () => false;
  }

  private async judge(change: Change): Promise<Verdict[]> {
    const edits = await this.edits(change);
    const before = this.roles;
    const impact = await predictEdits(edits, {} as CibClient, EPOCH_MS + this.site.timeline.now);
    this.interrupted.clear();
    this.promoted.clear();
    const logStart = this.site.log.length;
    await this.commit(change);
    try {
      this.checkParameters(edits.cib);
      const verdict = compare(
        impact,
        before,
        [...this.interrupted].filter((key) => before.has(key)),
        this.roles,
      );
      if (verdict !== 'exact')
        assert(this.hasScoreDecided(impact, before), 'not exact, although no promotion score has decided');
      return impact.effects.length > 0 ? [verdict] : [];
    } catch (error) {
      const log = this.site.log.slice(logStart).filter((line) => /Result of (?!monitor|probe)|abort/i.test(line));
      const constraints = serialize(edits.cib.child('configuration')?.child('constraints') as Element);
      throw new Error(
        [`${change.name}: ${(error as Error).message}`, impactText(impact), constraints, ...log].join('\n'),
      );
    }
  }

  /** Whether the database had, or has, its primary on another node than planned. */
  private hasScoreDecided({ effects }: Impact, before: Roles): boolean {
    const primaries = (roles: Roles): string[] =>
      [...roles].flatMap(([key, role]) => (role === 'promoted' ? (key.split(' ')[1] as string) : []));
    const planned = primaries(rolesAfter(before, effects));
    return [...this.promoted, ...primaries(this.roles)].some((node) => !planned.includes(node));
  }

  private checkParameters(cib: Element): void {
    const configured = new Map(configuredPrimitives(cib).map(({ id, parameters }) => [id, parameters.usual('state')]));
    for (const key of this.roles.keys())
      assert(
        this.startedWith.get(key) === configured.get(key.split(' ')[0] as string),
        `${key} runs with an old parameter`,
      );
  }

  async play(steps: number): Promise<Verdict[]> {
    const { site, random } = this;
    for (const node of site.nodelist) site.boot(node);
    await this.waitForIdle();
    await this.commit(drawCluster(random));
    const verdicts: Verdict[] = [];
    for (let step = 0; step < steps; step++) {
      await this.scatter();
      const id = random.pick([...new Set([...this.roles.keys()].map((key) => key.split(' ')[0] as string))].sort());
      const fails = random.chance(0.25);
      if (fails) await this.failStart(id);
      for (const change of fails && random.chance(0.7) ? [withParameter(id, random)] : drawChanges(random, id))
        verdicts.push(...(await this.judge(change)));
    }
    return verdicts;
  }
}

const keyOf = ({ subject }: Effect, node: string | undefined): string => `${withoutInstance(subject)} ${node}`;

function rolesAfter(before: Roles, effects: readonly Effect[]): Roles {
  const roles = new Map(before);
  const those = (what: RegExp): Effect[] => effects.filter((effect) => what.test(effect.what));
  for (const effect of those(/Stop|Move/)) roles.delete(keyOf(effect, effect.from));
  for (const effect of those(/Start|Move|Demote/)) roles.set(keyOf(effect, effect.to), 'started');
  for (const effect of those(/Promote/)) roles.set(keyOf(effect, effect.to), 'promoted');
  return roles;
}

/** @throws if the cluster has done anything that the plan does not admit */
function compare(
  { effects: all, unknown = '' }: Impact,
  before: Roles,
  interrupted: readonly string[],
  after: Roles,
): Verdict {
  const effects = all.filter(({ blocked }) => !blocked);
  const planned = effects.filter(({ interrupts }) => interrupts).map((effect) => keyOf(effect, effect.from));
  const expected = rolesAfter(before, effects);
  const allowed = effects.flatMap((effect) => (effect.alternatives ?? []).map((node) => keyOf(effect, node)));
  const spared = planned.filter((key) => !interrupted.includes(key));
  const surprises = [...after.keys()].filter((key) => after.get(key) !== expected.get(key));
  const none = (problem: string, keys: readonly string[]): void =>
    assert(keys.length === 0, `${problem}: ${keys.join(', ')}`);
  none(
    'interrupted unannounced',
    interrupted.filter((key) => !planned.includes(key)),
  );
  if (!unknown.includes('depends on timing')) none('not interrupted', spared);
  // If another instance is promoted, the planned one stays a replica.
  const isPossible = (key: string): boolean =>
    allowed.includes(key) || spared.includes(key) || (expected.has(key) && unknown.includes('promotion scores'));
  none(
    'ended elsewhere',
    surprises.filter((key) => !isPossible(key)),
  );
  const census = (roles: Roles): string[] => [...roles].map(([key, role]) => `${key.split(' ')[0]} ${role}`).sort();
  assert.deepEqual(census(after), census(expected));
  return spared.length + surprises.length === 0 ? 'exact' : 'hedged';
}

/** @throws at the first wrong plan */
export async function judgePlans(seed: number, steps: number): Promise<Verdict[]> {
  await loadEngine();
  return new PlanRun(new Random(seed)).play(steps).catch((error: Error) => {
    throw new Error(`SEED=${seed} ${error.message}`, { cause: error });
  });
}
