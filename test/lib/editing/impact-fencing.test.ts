/** Plans while a node waits for its fencing. */
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { type Impact, impactText } from '../../../lib/editing/impact/impact.js';
import { predict } from '../../../lib/editing/impact/predict.js';
import { sectionsOf } from '../../../lib/editing/impact/sections.js';
import { Consent } from '../../../shell/change/consent.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from '../scheduler/placed.js';

const NOW = Date.UTC(2026, 0, 1);
const POWER = '<primitive id="power" class="stonith" type="fence_power"/>';
const SHOP = `<group id="shop">${primitive('a')}${primitive('b')}${meta('shop', { 'resource-stickiness': 10 })}</group>`;

/** n3 is lost, and the DC reports this many failures to fence it. */
const cib = (failures: number, more: Partial<Situation> = {}) =>
  parseXml(
    cibOf({
      options: { 'fencing-enabled': 'true' },
      nodes: ['n1', 'n2', '!n3'],
      resources: POWER + SHOP,
      active: { a: 'n2', b: 'n2' },
      ...more,
    })
      .replace('<cib ', '<cib dc-uuid="1" ')
      .replace('uname="n1" in_ccm', `awaiting="fencing 1000 ${failures} 10 n3" $&`),
  );

const standby = (failures: number): Promise<Impact> =>
  predict(cib(failures), cib(failures, { attributes: { n2: { standby: 'on' } } }), NOW);

const questions = (impact: Impact): number =>
  new Consent([{ kind: 'standby', node: 'n2' }]).take(impact, cib(0)).interruptions.length;

t.test('after a failed attempt, and after the last one, a move stays down', async (t) => {
  for (const failures of [1, 10]) {
    const impact = await standby(failures);
    const move = { what: 'Move', from: 'n2', to: 'n1', delayed: ['start'], staysDown: true };
    t.match(impact.effects, [move, move]);
    t.same(impact.awaited, [{ action: 'fencing', node: 'n3', failures }]);
    t.match(impactText(impact), /Move +a .* - stays down - the start waits for fencing\n.*until n3 is fenced\n/s);
    t.match(sectionsOf(impact), [{ total: /, 1 moved/, lines: [{ subject: 'group shop', harm: 'down' }] }]);
    t.equal(questions(impact), 2, 'a standby does not request that');
  }
});

t.test('a fencing that has not failed only delays the plan', async (t) => {
  const impact = await standby(0);
  t.same(
    impact.effects.map(({ what, delayed, staysDown }) => delayed ?? staysDown ?? what),
    ['Move', 'Move'],
  );
  t.notMatch(impactText(impact), /failed|stays down/);
  t.equal(questions(impact), 0);
});

t.test('a restart stays down too', async (t) => {
  const held = cib(1, {
    resources: POWER + SHOP.replace('resource-stickiness" value="10', 'target-role" value="Stopped'),
  });
  const { effects } = await predict(cib(1), cib(1), NOW, undefined, undefined, { ids: ['shop'], cause: '', cib: held });
  t.same(
    effects.filter(({ staysDown, delayed }) => staysDown && delayed).map(({ subject }) => subject),
    ['a', 'b'],
  );
});

t.test('a stop does not wait, and a clone keeps its other instances', async (t) => {
  const stopped = primitive('a', meta('a', { 'target-role': 'Stopped' }));
  const stop = await predict(
    cib(1, { resources: POWER + primitive('a'), active: { a: 'n2' } }),
    cib(1, { resources: POWER + stopped, active: { a: 'n2' } }),
    NOW,
  );
  t.match(stop, { effects: [{ what: 'Stop', delayed: undefined }], awaited: undefined });
  const clone = (max: number) =>
    cib(1, {
      resources: `${POWER}<clone id="cs">${primitive('c')}${meta('cs', { 'clone-max': max })}</clone>`,
      active: { c: 'n2' },
    });
  t.match((await predict(clone(1), clone(2), NOW)).effects, [
    { what: 'Start', delayed: ['start'], staysDown: undefined },
  ]);
});

t.test('the recovery that waits for the fencing is an effect only of a change that chooses its node', async (t) => {
  const power = POWER.replace('/>', `>${meta('power', { 'resource-stickiness': 10 })}</primitive>`);
  const web = primitive('web', meta('web', { 'resource-stickiness': 10 }));
  const lost = { active: { a: 'n3', b: 'n3', power: 'n1', web: 'n2' }, resources: power + SHOP + web };
  const planned = async (more: Partial<Situation>): Promise<string[]> => {
    const { effects, timed = [] } = await predict(cib(3, lost), cib(3, { ...lost, ...more }), NOW);
    return [...effects, ...timed.flatMap((each) => each.effects)].map(({ what, subject }) => `${what} ${subject}`);
  };
  for (const node of ['n1', 'n2']) {
    const resources = primitive('new', meta('new', { priority: 1 })) + lost.resources;
    const constraints = `<rsc_location id="l" rsc="new" node="${node}" score="9"/>`;
    t.same(await planned({ resources, constraints }), ['Start new'], `a new load on ${node}`);
  }
  const later = '<date_expression id="d" operation="gt" start="2026-01-01 05:00:00Z"/>';
  const rule = `<rsc_location id="l" rsc="power"><rule id="r" score="1">${later}</rule></rsc_location>`;
  t.same(await planned({ constraints: rule }), []);
  const bans = await Promise.all(
    ['n1', 'n2'].map((node) => planned({ constraints: `<rsc_location id="l" rsc="shop" node="${node}" score="-9"/>` })),
  );
  t.same(bans.flat(), ['Move a', 'Move b'], 'one of the nodes was its destination');
});
