import t from 'tap';
import { parameters } from '../../../cib/cluster/meta.js';
import { within } from '../../../cib/cluster/model/relations.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { clusterOptions } from '../../../cib/view/cluster.js';
import { type ResourceView, resourcesIn, resourceView } from '../../../cib/view/resource.js';
import { assign, type Maker } from '../../../cib/view/write.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { cibWith, nvpairs, pairs, primitive } from '../../harness/cib.js';
import { fc } from '../../harness/property.js';

const NOW = Date.UTC(2026, 0, 1);
const KINDS = ['instance_attributes', 'meta_attributes'] as const;
const NAMES = ['x', 'y'];

const since = (id: string, year: number): string =>
  `<rule id="${id}-rule"><date_expression id="${id}-date" operation="gt" start="${year}-01-01"/></rule>`;

const SET = fc.record({
  score: fc.constantFrom('', ' score="5"', ' score="-5"'),
  year: fc.constantFrom(undefined, undefined, 2000, 2100),
  names: fc.subarray(NAMES),
  sharing: fc.constantFrom('none', 'none', 'set', 'pairs'),
});
const SETS = fc.array(SET, { maxLength: 3 });
const LAYOUT = fc.record({ template: SETS, r: SETS, group: SETS, kind: fc.constantFrom(...KINDS) });
type Layout = typeof LAYOUT extends fc.Arbitrary<infer Value> ? Value : never;

/** The primitive `r` in a group, with a template. Every pair has another value. `store` holds the shared parts. */
function cibOf({ kind, ...owners }: Layout): Element {
  let store = '';
  const setsOf = (owner: keyof typeof owners): string =>
    owners[owner]
      .map(({ score, year, names, sharing }, at) => {
        const id = `${owner}-${at}`;
        const own = nvpairs(id, Object.fromEntries(names.map((name) => [name, `${id}-${name}`])));
        const references = names.map((name) => `<nvpair id-ref="${id}-${name}"/>`).join('');
        const set = `<${kind} id="${id}"${score}>${year ? since(id, year) : ''}${sharing === 'pairs' ? references : own}</${kind}>`;
        if (sharing === 'pairs') store += `<${kind} id="${id}-store">${own}</${kind}>`;
        if (sharing === 'set') store += set;
        return sharing === 'set' ? `<${kind} id-ref="${id}"/>` : set;
      })
      .join('');
  const resources = `<template id="t" class="ocf" provider="pacemaker" type="Dummy">${setsOf('template')}</template>
    <group id="g">${setsOf('group')}<primitive id="r" template="t">${setsOf('r')}</primitive>
    <primitive id="sibling" template="t"/></group>`;
  return parseXml(cibWith({ resources: resources + primitive('store', store) }));
}

const viewOf = (cib: Element, id: string): ResourceView =>
  resourcesIn(cib).find((each) => each.id === id) as ResourceView;

async function scheduled(cib: Element, id: string, kind: string): Promise<(string | undefined)[]> {
  const { resources } = unpack((await upgradeConfigured(cib.clone())).root, { now: NOW });
  const resource = resources.flatMap((top) => [...within(top)]).find((each) => each.id === id);
  return NAMES.map((name) => resource && (kind === 'meta_attributes' ? resource.meta : parameters(resource)).get(name));
}

t.test('the view reads what the scheduler reads', async (t) => {
  const property = fc.asyncProperty(LAYOUT, async (layout) => {
    const cib = cibOf(layout);
    const settings = viewOf(cib, 'r')[layout.kind === 'meta_attributes' ? 'meta' : 'parameters'];
    const values = NAMES.map((name) => settings.at(name, { now: NOW }));
    return JSON.stringify(values) === JSON.stringify(await scheduled(cib, 'r', layout.kind));
  });
  await t.resolves(fc.assert(property, { numRuns: 300 }));
});

t.test('a written value takes effect unless a rule applies, and changes no other value', async (t) => {
  const property = fc.asyncProperty(LAYOUT, async (given) => {
    const inactive = (sets: Layout['r']) => sets.map((set) => ({ ...set, year: set.year && (2100 as const) }));
    const layout = { ...given, template: inactive(given.template), r: inactive(given.r) };
    const cib = cibOf(layout);
    const { kind } = layout;
    const values = () => Promise.all(['r', 'sibling', 'store'].map((id) => scheduled(cib, id, kind)));
    const [[, y] = [], ...others] = await values();
    const make: Maker = {
      position: 0,
      set: () => new Element(kind, { id: 'new' }),
      pair: (_, name, value) => new Element('nvpair', { id: 'new-pair', name, value }),
    };
    assign(viewOf(cib, 'r').element, kind, 'x', 'written', make);
    return JSON.stringify(await values()) === JSON.stringify([['written', y], ...others]);
  });
  await t.resolves(fc.assert(property, { numRuns: 300 }));
});

t.test('a setting is unset, fixed or conditional', async (t) => {
  const byAgent = (id: string, type: string): string =>
    `<meta_attributes id="${id}"><rule id="${id}-rule"><rsc_expression id="${id}-agent" type="${type}"/></rule>${nvpairs(id, { [id]: 1 })}</meta_attributes>`;
  const dated = `<meta_attributes id="dated">${since('dated', 2000)}${nvpairs('dated', { x: 2, same: 1 })}</meta_attributes>`;
  const cib = parseXml(
    cibWith({
      crm_config: pairs('cluster_property_set', 'o', {
        'stonith-enabled': 'false',
        'fencing-timeout': 9,
        'stonith-timeout': 1,
      }),
      resources: primitive('r', pairs('meta_attributes', 'm', { x: 1, same: 1 }) + dated),
      defaults: `<rsc_defaults>${byAgent('mine', 'Dummy')}${byAgent('other', 'IPaddr2')}</rsc_defaults>`,
    }),
  );
  const { meta } = viewOf(cib, 'r');
  t.match(meta.get('x'), { kind: 'conditional', otherwise: '1', definitions: [{ value: '2' }, { value: '1' }] });
  t.match(meta.get('same'), { kind: 'fixed', value: '1' });
  t.match(meta.get('mine'), { kind: 'fixed', value: '1', definitions: [{ isOwn: false }] });
  t.equal(meta.get('other').kind, 'unset');
  t.equal(clusterOptions(cib).usual('fencing-enabled'), 'false');
  t.equal(clusterOptions(cib).usual('stonith-timeout'), '9', 'the current name wins');
});

t.test('the view follows edits of a template', async (t) => {
  const cib = parseXml(
    cibWith({ resources: '<template id="t" class="lsb" type="a"/><primitive id="r" template="t"/>' }),
  );
  const { element, template } = viewOf(cib, 'r');
  template?.remove();
  t.equal(resourceView(element).agent, undefined);
  element.parent?.append(new Element('template', { id: 't', class: 'stonith', type: 'b' }));
  t.ok(resourceView(element).isFenceDevice);
});
