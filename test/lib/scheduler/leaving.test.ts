/** A resource that is held for its deletion stops in its former order, and nothing else is disturbed. */

import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { SimulatedCluster } from '../../../lib/simulation/simulated-cluster.js';
import { simulateTransition } from '../../../lib/simulation/transition.js';
import { primitive } from '../../harness/cib.js';
import { Random } from '../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { cibOf, NOW } from './placed.js';
import { Precedence } from './precedence.js';

const RUN = { now: NOW, safeguards: true };
const STICKY =
  '<meta_attributes id="ID-m"><nvpair id="ID-s" name="resource-stickiness" value="100"/></meta_attributes>';
const hold = (id: string, purpose: string): string =>
  `<meta_attributes id="${id}-h"><nvpair id="${id}-r.held-for-${purpose}-1-was-noset" name="target-role" value="STOPPED"/></meta_attributes>`;
const refs = (ids: string[]): string => ids.map((id) => `<resource_ref id="${id}"/>`).join('');

/** Services, and constraints that lead from earlier to later ones. `needs` has the orders between their primitives. */
function draw(random: Random) {
  const services = Array.from({ length: 5 }, (_, at) => {
    const members = Array.from({ length: random.pick([1, 1, 2, 3]) }, (_, each) => `p${at}${each}`);
    const isCloned = random.chance(0.3);
    const inner = members.length > 1 ? `g${at}` : (members[0] as string);
    return { members, inner, isCloned, id: isCloned ? `c${at}` : inner };
  });
  const needs = services.flatMap(({ members }) =>
    members.slice(1).map((id, at) => [id, members[at] as string] as const),
  );
  let constraints = '';
  let tags = '';
  for (const k of ['k1', 'k2', 'k3']) {
    const chain = services.filter(() => random.chance(0.5));
    const ids = chain.map(({ id }) => id);
    const [first, second] = ids;
    if (!second) continue;
    const form = random.pick(['pair', 'set', 'sets', 'tag']);
    if (form === 'pair') constraints += `<rsc_order id="${k}" first="${first}" then="${second}"/>`;
    if (form === 'tag') {
      tags += `<tag id="${k}-t"><obj_ref id="${first}"/></tag>`;
      constraints += `<rsc_order id="${k}" first="${k}-t" then="${second}"/>`;
    }
    const sets = (form === 'set' ? [ids] : ids.map((id) => [id])).map(
      (set, at) => `<resource_set id="${k}-${at}">${refs(set)}</resource_set>`,
    );
    if (form.startsWith('set')) constraints += `<rsc_order id="${k}">${sets.join('')}</rsc_order>`;
    for (const [at, then] of chain.slice(1, form.startsWith('set') ? undefined : 2).entries())
      for (const id of then.members) for (const base of chain[at]?.members ?? []) needs.push([id, base]);
    // A resource with two primaries might not run.
    if (k !== 'k1') continue;
    const single = chain.filter(({ isCloned }) => !isCloned).map(({ id }) => id);
    if (single.length > 1 && random.chance(0.5))
      constraints += `<rsc_colocation id="${k}-c" score="INFINITY"><resource_set id="${k}-cs">${refs(single)}</resource_set></rsc_colocation>`;
    else if (!chain[1]?.isCloned && random.chance(0.5))
      constraints += `<rsc_colocation id="${k}-c" score="INFINITY" rsc="${second}" with-rsc="${first}"/>`;
  }
  const held = services.flatMap(({ id, members }) =>
    random.chance(0.2) ? [id] : members.filter(() => random.chance(0.25)),
  );
  const gone = services.flatMap(({ id, members }) =>
    members.filter((each) => held.includes(id) || held.includes(each)),
  );
  const xml = (purpose?: string): string => {
    const meta = (id: string): string => (purpose && held.includes(id) ? hold(id, purpose) : '');
    const resources = services.map(({ id, inner, members, isCloned }) => {
      const primitives = members.map((each) => primitive(each, STICKY.replaceAll('ID', each) + meta(each))).join('');
      const child = members.length > 1 ? `<group id="${inner}">${meta(inner)}${primitives}</group>` : primitives;
      return isCloned ? `<clone id="${id}">${meta(id)}${child}</clone>` : child;
    });
    return cibOf({ nodes: ['n1', 'n2'], resources: resources.join(''), constraints, tags });
  };
  return { xml, needs, gone };
}

/** The real actions of the next transition, which is then carried out. */
function step(cib: Element) {
  const cluster = schedule(cib, RUN);
  const { graph = { synapses: [] } } = cluster;
  const actions = graph.synapses.map(({ action }) => action).filter(({ pseudo }) => !pseudo);
  const isStalled = stallOf(cluster) !== undefined;
  simulateTransition(cluster, graph, new SimulatedCluster(cib, NOW / 1000), [], () => {});
  return { actions, isStalled, precedence: new Precedence(graph.synapses) };
}

function play(seed: number, purpose: string): string[] {
  const { xml, needs, gone } = draw(new Random(seed));
  const idle = parseXml(xml());
  step(idle);
  step(idle);
  const cib = parseXml(xml(purpose));
  cib.child('status')?.remove();
  cib.append((idle.child('status') as Element).clone());
  const { actions, isStalled, precedence } = step(cib);
  const stopsOf = (id: string) => actions.filter(({ resource, task }) => task === 'stop' && resource?.xml.id === id);
  const basesOf = (id: string): string[] =>
    needs.flatMap(([each, base]) => (each === id ? [base, ...basesOf(base)] : []));
  const isOrdered = (id: string, base: string): boolean =>
    stopsOf(id).every((stop) => {
      const followers = precedence.withFollowers([stop]);
      // The instances of a cloned group are independent of each other.
      return stopsOf(base).every((each) => followers.has(each) || (id[1] === base[1] && each.node !== stop.node));
    });
  return [
    ...(isStalled ? ['the transition stalls'] : []),
    ...actions.filter(({ resource }) => !gone.includes(resource?.xml.id ?? '')).map(({ key }) => `needless ${key}`),
    ...gone.filter((id) => stopsOf(id).length === 0).map((id) => `${id} does not stop`),
    ...gone.flatMap((id) => basesOf(id).flatMap((base) => (isOrdered(id, base) ? [] : `${base} stops beneath ${id}`))),
    ...step(cib).actions.map(({ key }) => `${key} follows later`),
  ];
}

const seeds = Array.from({ length: seedsOr(150) }, (_, at) => FIRST_SEED + at);
for (const seed of seeds) t.same(play(seed, 'deletion'), [], `SEED=${seed}`);
t.match(
  seeds
    .slice(0, 20)
    .flatMap((seed) => play(seed, 'removal'))
    .join(),
  /needless/,
  'a plain hold stops dependants',
);
