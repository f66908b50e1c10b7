/** A change that is clear by its excerpt has no findings in the whole configuration. */
import t from 'tap';
import { CLUSTER_OPTIONS } from '../../../../../cib/options/cluster.js';
import { Element } from '../../../../../cib/xml/element.js';
import { parseXml } from '../../../../../cib/xml/parse.js';
import type { AgentCatalog } from '../../../../../lib/agents/catalog.js';
import { parseMetadata } from '../../../../../lib/agents/parse-metadata.js';
import { documentClient } from '../../../../../lib/clients/cib/document.js';
import { excerptOf } from '../../../../../lib/editing/checks/excerpt.js';
import { defaultChecks, isClearByExcerpt, verifyChangeInFull } from '../../../../../lib/editing/checks/verify.js';
import { cibWith, meta, pairs, primitive } from '../../../../harness/cib.js';
import { scaled } from '../../../../harness/scale.js';
import { drawCib } from '../../../../harness/schema-cib/draw.js';
import { Random } from '../../../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../../../simulator/seeds.js';

const METADATA =
  parseMetadata(`<resource-agent name="Dummy"><parameters><parameter name="port" unique="1"/></parameters>
<actions><action name="start" timeout="20s"/></actions></resource-agent>`);
const agents: AgentCatalog = {
  metadata: async () => METADATA,
  isInstalled: async () => true,
  installed: async () => [],
};
const NOW = new Date('2026-01-01');

const order = (id: string, first: string, then: string): string =>
  `<rsc_order id="${id}" first="${first}" then="${then}"/>`;
const port = (id: string, value: number): string => pairs('instance_attributes', `${id}-p`, { port: value });

/** Unlike the CIBs from the schema, these have few problems and long chains. */
function drawOrdinary(random: Random): Element {
  const own = (id: string): string => primitive(id, port(id, id.charCodeAt(0)));
  const resources = [
    ...[...'abcd'].map(own),
    `<group id="g">${meta('g', { ordered: random.pick(['true', 'false']) })}${own('e')}${own('f')}</group><clone id="k">${own('h')}</clone>`,
    '<template id="t" class="lsb" type="x"/><primitive id="u" template="t"/><primitive id="v" template="t"/>',
    '<template id="s" class="stonith" type="fence_x"/><primitive id="power" template="s"/>',
    primitive('w', '<instance_attributes id-ref="d-p"/>'),
  ];
  const chain = random.shuffle([...'abcefktl']);
  const constraints = chain.slice(1).map((id, at) => order(`o${at}`, chain[at] as string, id));
  const nodes = '<node id="1" uname="n1"/><node id="2" uname="n2"/>';
  const defaults = '<tags><tag id="l"><obj_ref id="d"/><obj_ref id="w"/></tag></tags>';
  return parseXml(cibWith({ nodes, resources: resources.join(''), constraints: constraints.join(''), defaults }));
}

const SETTINGS = [
  { 'target-role': 'Stopped' },
  { 'target-role': 'Promoted' },
  { ordered: 'true' },
  { promotable: 'true' },
  { priority: 'x' },
  { 'is-managed': 'false' },
];

function edit(random: Random, configuration: Element): void {
  const all = [...configuration.walk()].slice(1);
  const some = (...names: string[]): Element => {
    const matching = all.filter(({ name }) => names.includes(name));
    return matching.length > 0 ? random.pick(matching) : new Element('none');
  };
  const resource = (): Element => some('primitive', 'group', 'clone');
  const subject = (): string => some('primitive', 'group', 'clone', 'tag', 'template').id ?? '';
  const id = (random.chance(0.1) && random.pick(all).id) || `new${random.below(1000)}`;
  const add = (parent: Element, xml: string): unknown => parent.append(parseXml(xml));
  const move = (element: Element, parent: Element): void => {
    element.remove();
    parent.append(element);
  };
  random.pick<() => unknown>([
    () => add(resource(), meta(id, random.pick<object>(SETTINGS) as Record<string, string>)),
    () => add(resource(), port(id, 97 + random.below(12))),
    () => add(some('node'), pairs('instance_attributes', id, { standby: random.pick(['on', 'of']) })),
    () => add(some('constraints'), order(id, subject(), subject())),
    () =>
      add(some('constraints'), `<rsc_location id="${id}" rsc="${subject()}" node="n${random.below(3)}" score="1"/>`),
    () => add(some('resources', 'group'), primitive(id)),
    () => move(some('primitive'), some('resources', 'group')),
    () => random.pick(all).remove(),
    () => some('nvpair').set('value', some('nvpair').get('value') ?? ''),
  ])();
}

t.test('the excerpt hides no finding', async (t) => {
  const counts = { clear: 0, inconclusive: 0 };
  const failures: string[] = [];
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(scaled(40)); seed++) {
    const random = new Random(seed);
    const base = seed % 4 === 0 ? drawCib(random) : drawOrdinary(random);
    const client = documentClient(base.clone(), NOW.getTime());
    for (let round = 0; round < 25; round++) {
      const edits = { base, cib: base.clone() };
      do edit(random, edits.cib.child('configuration') as Element);
      while (random.chance(0.2));
      const settings = {
        ...defaultChecks({}),
        agents,
        writer: random.chance(0.7) ? ('command' as const) : ('commit' as const),
      };
      const isClear = await isClearByExcerpt(edits, client, settings, NOW);
      counts[isClear ? 'clear' : 'inconclusive']++;
      if (!isClear) continue;
      const { violations, findings } = await verifyChangeInFull(edits, client, settings, NOW);
      for (const { text } of [...violations, ...findings]) failures.push(`SEED=${seed}, round ${round}: ${text}`);
    }
  }
  t.same(failures.slice(0, 10), []);
  t.ok(counts.clear > counts.inconclusive / 5, JSON.stringify(counts));
});

t.test('a deletion reveals the next problem of a constraint', async (t) => {
  const clone = (id: string): string => `<clone id="${id}s"><primitive id="${id}" template="t"/></clone>`;
  const resources = `<template id="t" class="lsb" type="x"/>${clone('a')}${clone('b')}${primitive('c')}`;
  const base = parseXml(cibWith({ resources, constraints: order('o', 't', 'c') }));
  const edits = { base, cib: base.clone() };
  edits.cib.child('configuration')?.child('resources')?.child('clone', 'as')?.remove();
  const client = documentClient(base.clone(), NOW.getTime());
  const settings = { ...defaultChecks({}), agents };
  t.match((await verifyChangeInFull(edits, client, settings, NOW)).findings, [{ word: 'b' }]);
  t.notOk(await isClearByExcerpt(edits, client, settings, NOW));
});

t.test('a stop reads only the neighbours of its resource, and no agent', async (t) => {
  const ids = Array.from({ length: 50 }, (_, at) => `r${at}`);
  const constraints = ids
    .slice(1)
    .map((id, at) => order(`o${at}`, `r${at}`, id))
    .join('');
  const base = parseXml(cibWith({ resources: ids.map((id) => primitive(id)).join(''), constraints }));
  const edits = { base, cib: base.clone() };
  const resourcesOf = (cib?: Element): Element[] => cib?.child('configuration')?.child('resources')?.elements() ?? [];
  resourcesOf(edits.cib)[7]?.append(parseXml(meta('r7', { 'target-role': 'Stopped' })));
  t.same(
    resourcesOf(excerptOf(edits)?.cib)
      .map(({ id }) => id)
      .sort(),
    ['r6', 'r7', 'r8'],
  );
  const settings = {
    ...defaultChecks({}),
    agents: { ...agents, metadata: () => Promise.reject() },
    writer: 'command' as const,
  };
  t.ok(await isClearByExcerpt(edits, documentClient(base, 0), settings, NOW));
});

t.test('the excerpt of a cluster option hides no finding', async (t) => {
  const clear = new Set<string>();
  const failures: string[] = [];
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(scaled(4)); seed++) {
    const random = new Random(seed);
    const base = seed % 2 === 0 ? drawCib(random) : drawOrdinary(random);
    const optionsOf = (cib: Element): Element | undefined => cib.child('configuration')?.child('crm_config');
    optionsOf(base)?.append(new Element('cluster_property_set', { id: 'tested', score: 'INFINITY' }));
    const client = documentClient(base.clone(), NOW.getTime());
    for (const { name, type } of CLUSTER_OPTIONS.options) {
      const cib = base.clone();
      const id = (random.chance(0.1) && random.pick([...base.walk()]).id) || 'tested-pair';
      const value = random.pick(type === 'boolean' ? ['true', 'false'] : ['3', '3', 'ignore']);
      optionsOf(cib)?.child('cluster_property_set', 'tested')?.append(new Element('nvpair', { id, name, value }));
      const settings = {
        ...defaultChecks({}),
        agents,
        writer: random.chance(0.7) ? ('command' as const) : ('commit' as const),
      };
      for (const edits of [
        { base, cib },
        { base: cib, cib: base },
      ]) {
        if (!(await isClearByExcerpt(edits, client, settings, NOW))) continue;
        clear.add(name);
        const { violations, findings } = await verifyChangeInFull(edits, client, settings, NOW);
        for (const { text } of [...violations, ...findings]) failures.push(`SEED=${seed}, ${name}: ${text}`);
      }
    }
  }
  t.same(failures.slice(0, 10), []);
  t.same(
    ['batch-limit', 'maintenance-mode', 'fencing-enabled'].map((name) => clear.has(name)),
    [true, true, false],
  );
});
