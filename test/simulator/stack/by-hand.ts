/**
 * An operator takes resources from the cluster, starts, stops, moves and promotes them by hand, and gives them back
 * without a refresh. The rules read only what the operator did, and what the agents do.
 */
import assert from 'node:assert/strict';
import type { Request } from '../../../cib/operations/request.js';
import { meta, pairs } from '../../harness/cib.js';
import { Random } from '../random.js';
import { CONTAINER, GUEST, REMOTE } from './configuration.js';
import { drawFeatures, type Features, PLAIN } from './features.js';
import { clearFailCounts, clusterOption, merge, parameter, remove, targetRole } from './operator.js';
import { waitForIdle } from './refreshes.js';
import { Run } from './run.js';
import type { Site } from './site.js';

const ROUNDS = 3;
/** Longer than every monitor's interval. */
const MONITORED_MS = 12_000;
const RULE_MS = 90_000;
const INTERRUPTIONS: ReadonlySet<string> = new Set(['stop', 'demote', 'migrate_to']);

function drawShape(random: Random): Features {
  const { isGrouped, clone, promotionScores, promotableMeta, hasVm, remote, guest } = drawFeatures(random, true);
  return {
    ...PLAIN,
    isGrouped,
    clone,
    promotionScores: promotionScores && [40, 30, 20, 10],
    promotableMeta,
    hasVm,
    hasExtra: true,
    remote,
    guest,
    resourceDefaults: { 'resource-stickiness': 100, 'failure-timeout': '0' },
    operations: { monitor: { 'on-fail': random.pick(['restart', 'fence']) } },
  };
}

/** A way to take resources from the cluster. */
interface Way {
  readonly begin: Request;
  /** Absent if time ends it. */
  readonly end?: Request;
  /** Whether the operator may change a resource that is recorded on that node, or start a stopped one there. */
  covers(resource: string, node: string): boolean;
}

const all = (requests: readonly Request[]): Request => ({
  operation: 'transaction',
  requests: requests.flatMap((each) => each.requests ?? each),
});
const switched = (set: (isOn: boolean) => Request, covers: Way['covers'] = () => true): Way => ({
  begin: set(true),
  end: set(false),
  covers,
});
const unmanaging = (name: string, isOn: boolean) => ({ [name]: String(isOn === (name === 'maintenance')) });
const defaults = (xml: string): Request => merge('rsc_defaults', `<rsc_defaults>${xml}</rsc_defaults>`);

/** The primitives, each with the element and id of what runs it. */
function servicesOf({ configuration }: Site): Map<string, readonly [string, string]> {
  const { exclusive, cloned, isGrouped } = configuration;
  const services = new Map<string, readonly [string, string]>();
  for (const id of [...exclusive, 'x'])
    services.set(id, isGrouped && /^[ab]$/.test(id) ? ['group', 'g'] : ['primitive', id]);
  for (const id of cloned) services.set(id, ['clone', `${id}-clone`]);
  return services;
}

function ofResources(site: Site, name: string): Way {
  const chosen = [...servicesOf(site)].filter(() => site.random.chance(0.6));
  const set = (isOn: boolean): Request =>
    all(
      chosen.map(([, [element, id]]) =>
        merge('resources', `<${element} id="${id}">${meta(`${id}-operator`, unmanaging(name, isOn))}</${element}>`),
      ),
    );
  return switched(set, (resource) => chosen.some(([id]) => id === resource));
}

function ofNodes(site: Site): Way {
  const members = site.nodelist
    .filter(() => site.random.chance(0.6))
    .map(({ id, name }) => [`${id}`, name, ''] as const);
  const remote =
    site.configuration.remote && site.random.chance(0.6) ? [[REMOTE, REMOTE, 'type="remote"'] as const] : [];
  const nodes = [...members, ...remote];
  const set = (isOn: boolean): Request =>
    all(
      nodes.map(([id, name, type]) => {
        const attributes = pairs('instance_attributes', `nodes-${id}`, { maintenance: `${isOn}` });
        return merge('nodes', `<node id="${id}" uname="${name}" ${type}>${attributes}</node>`);
      }),
    );
  return switched(set, (_, node) => nodes.some(([, name]) => name === node));
}

function untilLater(site: Site): Way {
  const end = new Date((site.dc?.system.clock.now() ?? 0) + RULE_MS).toISOString().replace(/\.\d+/, '');
  const rule = `<rule id="window-rule"><date_expression id="window-end" operation="lt" end="${end}"/></rule>`;
  const pair = '<nvpair id="window-maintenance" name="maintenance" value="true"/>';
  return { begin: defaults(`<meta_attributes id="window">${rule}${pair}</meta_attributes>`), covers: () => true };
}

const WAYS: Readonly<Record<string, (site: Site) => Way>> = {
  'maintenance-mode': () => switched((isOn) => clusterOption('maintenance-mode', isOn)),
  'maintenance of nodes': ofNodes,
  'maintenance of resources': (site) => ofResources(site, 'maintenance'),
  'is-managed': (site) => ofResources(site, 'is-managed'),
  'is-managed in rsc_defaults': () => switched((isOn) => defaults(meta('defaults', unmanaging('is-managed', isOn)))),
  'a rule that ends': untilLater,
};

/** What the operator does in one round, and what the cluster may do about it. */
class Operator {
  /** Resources, or `RESOURCE NODE` for a clone, that the cluster may interrupt. */
  private readonly excused = new Set<string>();
  /** Those that the operator starts again before the end, each with its node. */
  private readonly paused: (readonly [string, string])[] = [];
  /** By node, what ran there before the round. */
  readonly recorded = new Map<string, readonly string[]>();
  /** Those that must be restarted or reloaded, with the action that shows it. */
  readonly owed = new Map<string, string>();

  constructor(
    private readonly site: Site,
    private readonly way: Way,
  ) {
    for (const name of [...site.nodelist.map((node) => node.name), REMOTE, GUEST])
      this.recorded.set(name, [...site.reality.of(name).keys()]);
  }

  excuses = (resource: string, node: string): boolean =>
    this.excused.has(resource) || this.excused.has(`${resource} ${node}`);

  excuse(resource: string): void {
    for (const id of /^[ab]$/.test(resource) ? ['a', 'b'] : [resource]) this.excused.add(id);
    if (resource === CONTAINER) this.excuseAllOn(GUEST);
  }

  excuseAllOn(node: string): void {
    for (const id of [...(this.recorded.get(node) ?? []), ...this.site.reality.of(node).keys()]) this.excuse(id);
  }

  private note(text: string): void {
    this.site.note(`*** by hand: ${text}`);
  }

  changePrimitive(id: string): void {
    const { reality, random, nodelist } = this.site;
    const [from] = reality.places(id);
    const to = random.pick(nodelist.filter(({ name }) => name !== from)).name;
    const verb = random.pick(['keep', 'stop', 'move', 'move', 'restart', 'redefine']);
    if (!this.way.covers(id, from ?? to) || verb === 'keep') return;
    this.note(`${from ? verb : 'start'} ${id} on ${from}, with the target ${to}`);
    // Where nothing ties or attracts it, it stays as the operator leaves it.
    if (!/^(?:x|vm)$/.test(id) || verb === 'redefine') this.excuse(id);
    if (!from) reality.set(to, id, 'started');
    else if (verb === 'move') reality.migrate(id, from, to);
    else if (verb === 'redefine') this.redefine(id);
    else reality.set(from, id, undefined);
    // A guest's restart breaks its connection, which is a failure.
    if (from && verb === 'restart' && id !== CONTAINER) this.paused.push([id, from]);
  }

  private redefine(id: string): void {
    const { site } = this;
    const isReloadable = site.random.chance(0.3);
    void site.change(site.dc, parameter(id, site.random.below(1e9), isReloadable ? 'other' : 'state'));
    // A move of one of them would take the place of its reload.
    const mayMove = /^[ab]$/.test(id) || this.recorded.get(GUEST)?.includes(id);
    if (!isReloadable || !mayMove) this.owed.set(id, isReloadable ? 'reload-agent' : 'start');
  }

  changeClone(id: string): void {
    const { reality, random } = this.site;
    const nodes = reality.places(id).filter((node) => this.way.covers(id, node));
    const primary = nodes.find((node) => reality.of(node).get(id) === 'promoted');
    if (primary && random.chance(0.7)) {
      const successor = random.chance(0.8) ? random.pick(nodes) : undefined;
      this.note(`demote ${id} on ${primary}, and promote it on ${successor}`);
      reality.set(primary, id, 'started');
      if (successor) reality.set(successor, id, 'promoted');
      if (successor && successor !== primary) this.excused.add(`${id} ${successor}`);
    }
    for (const node of nodes.filter(() => random.chance(0.25))) {
      this.note(`stop ${id} on ${node}`);
      reality.set(node, id, undefined);
      if (node === primary) this.excuse(id);
    }
  }

  resume(): void {
    const { reality } = this.site;
    for (const [id, node] of this.paused)
      if (node !== GUEST || reality.places(CONTAINER).length > 0) reality.set(node, id, 'started');
  }
}

/** Switches the DC off, at any step of its reaction. Returns its name. */
async function loseDc(run: Run, operator: Operator): Promise<string | undefined> {
  const { site } = run;
  await run.pass(site.random.between(0, site.random.pick([20, 400, 1500])));
  const node = site.dc?.node;
  if (!node) return undefined;
  // It can no longer show that a resource has left it.
  operator.excuseAllOn(node.name);
  if (site.remote.host === node.name) operator.excuseAllOn(REMOTE);
  operator.owed.clear();
  site.note(`*** ${node.name} loses power`);
  run.oracle.fencing.blame(node.name);
  site.powerOff(node.name);
  return node.name;
}

async function change(run: Run, request: Request): Promise<void> {
  void run.site.change(run.site.dc, request);
  await run.pass(500);
  await waitForIdle(run);
}

async function playRound(run: Run, name: string, actions: string[][]): Promise<void> {
  const { site, oracle } = run;
  const { random, reality, configuration } = site;
  const isDisabled = random.chance(0.3);
  if (isDisabled) await change(run, targetRole('x', 'Stopped'));
  const way = (WAYS[name] as (site: Site) => Way)(site);
  const operator = new Operator(site, way);
  const endsAt = site.timeline.now + RULE_MS;
  const boots = site.nodelist.map((node) => site.bootOf(node.name));
  site.note(`*** ${name} begins`);
  actions.length = 0;
  await change(run, way.begin);

  oracle.checksDependencies = false;
  for (const id of [...configuration.exclusive, 'x']) operator.changePrimitive(id);
  for (const id of configuration.cloned) operator.changeClone(id);
  await run.pass(random.pick([500, MONITORED_MS]));
  operator.resume();
  await run.pass(random.pick([0, MONITORED_MS]));

  site.note(`*** ${name} ends`);
  const enable = isDisabled ? [targetRole('x', 'Started')] : [];
  // While it is managed, it would start at once.
  const enablesLater = isDisabled && !way.end;
  if (enablesLater) operator.excuse('x');
  if (way.end) void site.change(site.dc, all([way.end, ...enable]));
  else await run.pass(endsAt - site.timeline.now);
  const lost = random.chance(0.25) ? await loseDc(run, operator) : undefined;
  await run.pass(MONITORED_MS);
  await run.until('all nodes are back', () => {
    site.bootAll();
    return site.isIdle;
  });
  if (lost) await change(run, all([way.end ?? all([]), ...enable]));
  if (!way.end) await change(run, all([remove('meta_attributes', 'window'), ...enable]));
  await run.until('all resources run', () => oracle.isAsConfigured && reality.places('x').length > 0);
  await waitForIdle(run);
  const settledAt = site.timeline.now;
  await run.pass(MONITORED_MS);
  oracle.checkMonitors(settledAt);
  await oracle.checkIdle();

  const needless = actions.filter(
    ([task = '', id = '', node = '']) => INTERRUPTIONS.has(task) && !operator.excuses(id, node),
  );
  assert.equal(needless.map((each) => each.join(' ')).join(', '), '', `interrupted after ${name}: ${needless}`);
  for (const [id, task] of operator.owed)
    assert(
      actions.some((each) => each[0] === task && each[1] === id),
      `the ${task} of ${id} was forgotten`,
    );
  for (const [at, node] of site.nodelist.entries())
    assert(node.name === lost || site.bootOf(node.name) === boots[at], `${node.name} was fenced`);
  clearFailCounts(site);
  await waitForIdle(run);
  oracle.recovered();
}

/** Consecutive seeds begin with each way in turn. */
export async function operateByHand(seed: number): Promise<void> {
  const random = new Random(seed);
  const names = Object.keys(WAYS);
  await new Run(seed, drawShape(random)).play(async (run) => {
    const { site, oracle } = run;
    const actions: string[][] = [];
    const services = servicesOf(site);
    site.reality.onEnd((node, { resource, action }) => {
      if (services.has(resource)) actions.push([action, resource, node]);
    });
    site.reality.onChange(() => {
      const places = site.reality.places('x');
      if (places.length > 1) oracle.fail(`x runs on ${places.join(' and ')}`);
    });
    await waitForIdle(run);
    for (let round = 0; round < ROUNDS; round++) {
      await playRound(run, round === 0 ? (names[seed % names.length] as string) : random.pick(names), actions);
      // An explicit value would override the defaults of a later round.
      const own = [...services.values()].map(([, id]) => remove('meta_attributes', `${id}-operator-meta`));
      await change(run, all(own));
    }
  });
}
