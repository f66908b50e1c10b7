/** What `describe` lists as stopping with a resource includes all that the scheduler then stops. */
import t from 'tap';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { resourcesIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { unpackWithConstraints } from '../../../lib/scheduler/dependencies/dependencies.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { SimulatedCluster } from '../../../lib/simulation/simulated-cluster.js';
import { simulateTransition } from '../../../lib/simulation/transition.js';
import { type Description, describe } from '../../../shell/describe/description.js';
import { meta, pairs, primitive } from '../../harness/cib.js';
import { scaled } from '../../harness/scale.js';
import { NODES, onlineCib } from '../../harness/stepped-cluster.js';
import { Random } from '../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';

const now = Date.UTC(2024, 0, 1);
const MAX_TRANSITIONS = 6;

/** The ids by which a constraint can name each service. */
const NAMES = ['a', 'b c tag', 't1 t2 template', 'g g1 g2 g3', 'h h1 h2', 'clone', 'db', 'vm', 'far', 'inner', 'box'];

function constraint(random: Random, id: string): string {
  const [x, y, z] = random.shuffle(NAMES).map((names) => random.pick(names.split(' ')));
  const option = (text: string): string => (random.chance(0.3) ? text : '');
  const sets = (more: string): string =>
    random
      .shuffle([
        `<resource_set id="${id}-1" ${option(`sequential="false" ${more}`)}><resource_ref id="${x}"/><resource_ref id="${y}"/></resource_set>`,
        `<resource_set id="${id}-2"><resource_ref id="${z}"/></resource_set>`,
      ])
      .join('');
  const order = `rsc_order id="${id}" ${option('kind="Optional"')} ${option('symmetrical="false"')}`;
  const colocation = `rsc_colocation id="${id}" score="${option('50') || 'INFINITY'}"`;
  return random.pick([
    `<${order} first="${x}" then="${y}" ${x === 'db' ? 'first-action="promote" then-action="start"' : option('first-action="stop"')}/>`,
    `<${order}>${sets(option('require-all="false"'))}</rsc_order>`,
    `<${colocation} rsc="${x}" with-rsc="${y}" ${y === 'db' ? 'with-rsc-role="Promoted"' : ''}/>`,
    `<${colocation}>${sets('')}</rsc_colocation>`,
  ]);
}

function generate(random: Random): Element {
  const primitives = (ids: string): string => ids.replace(/\w+/g, (id) => primitive(id));
  const flag = (): string => String(random.chance(0.6));
  const score = (node: string): string => pairs('instance_attributes', `${node}-set`, { 'master-d': 10 });
  return parseXml(
    onlineCib({
      nodes: NODES.map((node) => `<node id="${node}" uname="${node}">${score(node)}</node>`).join(''),
      resources: `<template id="template" class="ocf" provider="pacemaker" type="Dummy"/>${primitives('a b c')}
        <primitive id="t1" template="template"/><primitive id="t2" template="template"/>
        <group id="g">${primitives('g1 g2 g3')}</group>
        <group id="h">${meta('h', { ordered: flag(), collocated: flag() })}${primitives('h1 h2')}</group>
        <clone id="clone">${meta('clone', { interleave: flag(), 'clone-min': random.below(2) })}
          <group id="k">${primitives('k1 k2')}</group></clone>
        <clone id="db">${meta('db', { promotable: 'true' })}${primitive('d')}</clone>
        <bundle id="box"><podman image="i"/><network control-port="3122"/>${primitive('boxed')}</bundle>
        ${primitive('vm', random.chance(0.3) ? meta('vm', { 'remote-node': 'guest' }) : '')}
        ${random.chance(0.3) ? '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>' : primitive('far')}
        ${primitive('inner', meta('inner', { container: 'a' }))}`,
      constraints: Array.from({ length: random.between(1, 4) }, (_, at) => constraint(random, `rule${at}`)).join(''),
      defaults: `<tags><tag id="tag"><obj_ref id="b"/><obj_ref id="c"/></tag></tags>
        <rsc_defaults>${meta('defaults', { 'resource-stickiness': 1000 })}</rsc_defaults>`,
    }),
  );
}

/**
 * Plays transitions on the CIB.
 * @returns the running primitives, or undefined if it never becomes idle
 */
function runUntilIdle(cib: Element): Set<string | undefined> | undefined {
  for (let round = 0; round < MAX_TRANSITIONS; round++) {
    const cluster = schedule(cib.clone(), { now });
    if (!cluster.graph || cluster.changes.every((each) => each.kind === 'resource' && each.blocked))
      return new Set(primitivesOf(cluster).flatMap(({ xml, activeNodes }) => activeNodes.map(() => xml.id)));
    simulateTransition(cluster, cluster.graph, new SimulatedCluster(cib, now / 1000), [], () => undefined);
  }
  return undefined;
}

/** These colocate a later member of a group, which also stops the earlier ones. */
const KEPT_SEEDS = [38, 40, 70];
const seeds = Array.from({ length: seedsOr(scaled(7)) }, (_, at) => FIRST_SEED + at);

let stops = 0;
for (const seed of [...seeds, ...KEPT_SEEDS]) {
  const random = new Random(seed);
  const cib = generate(random);
  const before = runUntilIdle(cib);
  if (!before) continue;
  const all = resourcesIn(cib);
  const missed: string[] = [];
  for (const view of random.shuffle(all).slice(0, 8)) {
    const present = unpackWithConstraints(cib, now);
    const { stopsWith } = describe({ id: view.id }, { present, ruled: present, secret: undefined }) as Description;
    const listed = [...view.within().map(({ id }) => id), ...stopsWith.flatMap(({ resources }) => resources)];
    const changed = cib.clone();
    resourcesIn(changed)[all.indexOf(view)]?.element.append(parseXml(meta('stop', { 'target-role': 'Stopped' })));
    const after = runUntilIdle(changed) ?? before;
    const stopped = all.filter(({ id }) => before.has(id) && !after.has(id));
    stops += stopped.filter(({ top }) => top.id !== view.top.id).length;
    missed.push(...stopped.filter(({ id }) => !listed.includes(id)).map(({ id }) => `${id} stops with ${view.id}`));
  }
  t.same(missed, [], `SEED=${seed}`);
}
t.ok(stops > 0, `${stops} primitives stopped with another service`);
