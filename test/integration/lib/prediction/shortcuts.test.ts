/** Audits and plans simulate only parts of a cluster. Their results must be those of whole simulations. */

import t from 'tap';
import { withoutInstance } from '../../../../cib/cluster/find.js';
import { cloneOf, primitivesOf } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import type { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { EXTREME_AGENTS, FEWEST_ABORTS, USUAL_AGENTS } from '../../../../lib/player/agent-model.js';
import type { ClusterEvent } from '../../../../lib/player/events.js';
import { scheduleWithLoads } from '../../../../lib/player/loads.js';
import { playUntilIdle, type Reaction } from '../../../../lib/player/player.js';
import { audit, type Consequence, onlineNodes } from '../../../../lib/prediction/audit.js';
import { effectsOf } from '../../../../lib/prediction/engine/effects.js';
import { isConfinedTo, Shortcuts } from '../../../../lib/prediction/engine/parts.js';
import { type Prediction, predict } from '../../../../lib/prediction/engine/predict.js';
import { addedExposures } from '../../../../lib/prediction/exposure.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { baselineOf } from '../../../lib/prediction/baseline.js';
import { clusterOf, DATABASE, POWER, service } from '../../../lib/scenarios/cluster.js';
import { Random } from '../../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../../simulator/seeds.js';
import { drawWideLayout } from './wide-layouts.js';

const directory = t.testdir();

const cibOf = async (statements: readonly string[], nodes = 0): Promise<Element> =>
  parseXml((await clusterOf(directory, statements.join('\n'), { nodes })).saved());

/** A cluster that has run for a while: a node has come back empty, or a resource has failed. */
function aged(cib: Element, random: Random): Prediction {
  let state = predict(baselineOf(cib), [{ kind: 'ticket', ticket: 'site', change: 'grant' }]);
  const apply = (event: (from: Prediction) => ClusterEvent): void => {
    state = predict(state, [event(state)]);
  };
  if (random.chance(0.4)) {
    const at = random.below(3);
    for (const kind of ['shutdown', 'node-returns'] as const)
      apply(({ cluster }) => ({ kind, node: cluster.nodes[at] as (typeof cluster.nodes)[number] }));
  }
  if (random.chance(0.2))
    apply(({ cluster }) => ({
      kind: 'crash',
      primitive: random.pick(primitivesOf(cluster)),
      isPermanent: random.chance(0.5),
    }));
  for (const { id } of primitivesOf(state.cluster).filter((each) => cloneOf(each)?.promotable && random.chance(0.2))) {
    const score = { name: `master-${withoutInstance(id)}`, value: random.pick([undefined, '-1', '-INFINITY', '100']) };
    apply(({ cluster }) => ({ kind: 'attribute', node: random.pick(cluster.nodes), ...score }));
  }
  return baselineOf(state.cib.clone());
}

const outagesOf = ({ failure, down, unpromoted, stalled, losesQuorum, losesAllNodes, twice }: Consequence) => ({
  failure,
  down,
  unpromoted,
  stalled,
  losesQuorum,
  losesAllNodes,
  twice,
});

/** An isolated node also loses the primaries of other parts, whose assumptions their own nodes' failures name. */
const comparable = (each: Consequence): object =>
  each.failure.kind === 'isolation' ? { ...each, assumptions: [] } : each;

t.test('random clusters', async (t) => {
  const taken = { losses: 0, byParts: 0, withoutSafeParts: 0 };
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(40); seed++) {
    const random = new Random(seed);
    const { statements } = drawWideLayout(random);
    const start = aged(await cibOf(statements), random);
    const options = { nodes: true, isolation: true, resources: false };
    const whole = [...audit(start, { ...options, isPlain: true })];
    t.strictSame([...audit(start, options)].map(comparable), whole.map(comparable), `audit, SEED=${seed}`, {
      statements,
    });
    t.strictSame(
      [...audit(start, { nodes: true, resources: false, isAboutOutages: true })].map(outagesOf),
      whole.filter(({ failure }) => failure.kind === 'node').map(outagesOf),
      `plan, SEED=${seed}`,
      { statements },
    );
    const shortcuts = Shortcuts.of(start);
    for (const node of onlineNodes(start.cluster)) {
      const sizeOf = (isAboutOutages: boolean): number =>
        (shortcuts?.forLoss(node, isAboutOutages) ?? start).placement.size;
      taken.losses++;
      taken.byParts += Number(sizeOf(false) < start.placement.size);
      taken.withoutSafeParts += Number(sizeOf(true) < sizeOf(false));
    }
  }
  t.ok(seedsOr(40) < 40 || (taken.byParts > 0 && taken.withoutSafeParts > 0), JSON.stringify(taken));
});

/** Any load that other resources might cause, which changes between their assignments. */
function withAnyLoad(start: Prediction, random: Random): Prediction {
  const loads = new Map(
    start.cluster.resources.map(({ id }) => [id, start.cluster.nodes.map(() => 100 * random.below(5))]),
  );
  const beforeAssignment = ({ id, cluster }: Resource): void => {
    for (const [at, node] of cluster.nodes.entries()) node.omittedLoad = loads.get(id)?.[at] ?? 0;
  };
  return { ...start, run: { ...start.run, beforeAssignment } };
}

t.test('whichever nodes win the ties, a safe part has no outage, and an indifferent one the same', async (t) => {
  const seen = { safe: 0, indifferent: 0, sensitive: 0 };
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(40); seed++) {
    const random = new Random(seed);
    const { statements } = drawWideLayout(random, true);
    const start = aged(await cibOf(statements), random);
    const shortcuts = Shortcuts.of(start);
    if (!shortcuts || shortcuts.riskOf('power') === 'sensitive') continue;
    for (const id of start.placement.keys()) seen[shortcuts.riskOf(id) ?? 'sensitive']++;
    const faults = onlineNodes(start.cluster).flatMap((node) => {
      const results = Array.from({ length: 3 }, () =>
        predict(withAnyLoad(start, random), [{ kind: 'node-fails', node }]),
      );
      const outages = results
        .filter((each) => isConfinedTo(node, each, start.cluster))
        .map(effectsOf)
        .map(({ down, unpromoted }) => [...down, ...unpromoted]);
      const isWrong = (id: string): boolean =>
        shortcuts.riskOf(id) === 'safe' ||
        (shortcuts.riskOf(id) === 'indifferent' && !outages.every((each) => each.includes(id)));
      return outages
        .flat()
        .filter(isWrong)
        .map((id) => `${node.name} ${id} ${shortcuts.riskOf(id)}`);
    });
    t.strictSame(faults, [], `SEED=${seed}`, { statements });
  }
  t.ok(seedsOr(40) < 40 || Object.values(seen).every((count) => count > 0), JSON.stringify(seen));
});

t.test('with two colocations, the load of unrelated resources decides', async (t) => {
  const on = (id: string, node: string, definition = service(id)): string =>
    `${definition}\nlocation at-${id} ${id} 10: ${node}`;
  const power = (id: string, node: string): string => on(id, node, `primitive ${id} stonith:fence_power`);
  const followers = [...['a', 'b', 'c'].map((id) => on(id, 'node2')), 'colocation c-a inf: c a'];
  for (const [others, exposed] of [
    [[power('p', 'node3'), power('q', 'node3'), on('x', 'node1'), on('y', 'node1')], ['node2 c']],
    [[power('p', 'node2'), ...['x', 'y', 'z'].map((id) => on(id, 'node3'))], []],
    // The recovery of s changes the load.
    [
      [
        power('p', 'node3'),
        ...['v', 'w'].map((id) => on(id, 'node3')),
        ...['x', 'y'].map((id) => on(id, 'node1')),
        on('s', 'node2'),
      ],
      ['node2 c'],
    ],
  ] as const) {
    const statements = ['rsc_defaults resource-stickiness=1000', ...others, ...followers];
    const { cib: base, run } = baselineOf(await cibOf(statements, 3));
    const cib = base.clone();
    const colocation = parseXml('<rsc_colocation id="c-b" rsc="c" with-rsc="b" score="INFINITY"/>');
    cib.child('configuration')?.child('constraints')?.append(colocation);
    const found = addedExposures({ base, cib, now: run.now, after: schedule(cib, { now: run.now }) }, undefined);
    t.same(
      found.map(({ node, resources }) => `${node} ${resources}`),
      exposed,
    );
  }
});

t.test('a primary whose replicas may not be promoted is not safe', async (t) => {
  const first = baselineOf(await cibOf([POWER, DATABASE], 3));
  const replicas = first.placement.get('db')?.filter(({ isPromoted }) => !isPromoted) ?? [];
  const start = predict(
    first,
    replicas.map(({ place }) => ({ kind: 'attribute', node: place, name: 'master-db', value: '-INFINITY' })),
  );
  t.same(
    [...audit(start, { nodes: true, resources: false, isAboutOutages: true })].flatMap(({ unpromoted }) => unpromoted),
    ['db'],
  );
});

/** The changes that set much in motion. */
const CHANGES: readonly (readonly [owner: string, set: string, name: string, value: string])[] = [
  ['node', 'instance_attributes', 'standby', 'on'],
  ['node', 'instance_attributes', 'standby', 'on'],
  ['primitive', 'instance_attributes', 'drawn', '1'],
  ['primitive', 'meta_attributes', 'target-role', 'Stopped'],
  ['clone', 'meta_attributes', 'target-role', 'Unpromoted'],
];

const stepsOf = ({ transitions, ending }: Reaction) => ({
  ending,
  steps: transitions.map(({ operations }) =>
    operations.map(({ task, primitive, node }) => `${task} ${primitive.id} ${node.name}`).sort(),
  ),
});

t.test("a change's later transitions are the same if only its moving parts are scheduled", async (t) => {
  let narrowed = 0;
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(40); seed++) {
    const random = new Random(seed);
    const { statements } = drawWideLayout(random);
    const start = aged(await cibOf(statements), random);
    const cib = start.cib.clone();
    for (let left = random.pick([1, 1, 2]); left > 0; left--) {
      const [tag, set, name, value] = random.pick(CHANGES);
      const owners = [...(cib.child('configuration')?.walk() ?? [])].filter((each) => each.name === tag);
      const xml = `<${set} id="drawn-${left}" score="INFINITY"><nvpair id="drawn-${left}-1" name="${name}" value="${value}"/></${set}>`;
      if (owners.length > 0) random.pick(owners).append(parseXml(xml));
    }
    const run = { now: start.run.now, safeguards: random.chance(0.5) };
    for (const agents of [USUAL_AGENTS, FEWEST_ABORTS, ...EXTREME_AGENTS]) {
      // Without the recorded loads, there is no shortcut.
      const whole = playUntilIdle(schedule(cib, run), { agents });
      const partial = playUntilIdle(scheduleWithLoads(cib, run), { agents });
      t.strictSame(stepsOf(partial), stepsOf(whole), `SEED=${seed}`, { statements });
      const sizes = partial.transitions.map(({ cluster }) => cluster.resources.length);
      if (new Set(sizes).size > 1) narrowed++;
    }
  }
  t.ok(narrowed > 0, `${narrowed} reactions took the shortcut`);
});
