/** CIBs that Pacemaker 2 runs, but that Pacemaker 3's stylesheets convert incorrectly. */
import t from 'tap';
import { unpackNvpairs } from '../../../cib/rules/nvpairs.js';
import { localFromEpoch } from '../../../cib/time/local.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { selectElements } from '../../../cib/xpath/select.js';
import { cibWith } from '../../harness/cib.js';
import { drawCib } from '../../harness/schema-cib/draw.js';
import { Random } from '../../simulator/random.js';

const oldCib = (resources: string, constraints = ''): Element =>
  parseXml(cibWith({ resources, constraints })).set('validate-with', 'pacemaker-3.9');

t.test('a shared set keeps its renamed references', async (t) => {
  const cib = oldCib(`<primitive id="a" class="lsb" type="a"><instance_attributes id-ref="set"/></primitive>
    <primitive id="b" class="lsb" type="b"><instance_attributes id="set"><nvpair id="ip" name="ip" value="1"/>
    <nvpair id-ref="ip" name="x:y"/><nvpair id-ref="ip" name="x.y"/></instance_attributes></primitive>`);
  const { root } = await upgradeConfigured(cib);
  const parameters = selectElements(root, '//primitive').map((primitive) =>
    Object.fromEntries(unpackNvpairs(primitive, 'instance_attributes', { now: localFromEpoch(0) }).values),
  );
  t.same(parameters, Array(2).fill({ ip: '1', 'x:y': '1', 'x.y': '1' }));
});

t.test('a location with a lifetime keeps its score and role', async (t) => {
  const lifetime = (id: string): string =>
    `<lifetime><rule id="${id}"><date_expression id="${id}-end" operation="lt" end="2099-01-01"/></rule></lifetime>`;
  const cib = oldCib(
    '<primitive id="a" class="lsb" type="a"/>',
    `<rsc_location id="ban" rsc="a" role="Promoted" node="n1" score="-INFINITY">${lifetime('x')}</rsc_location>
    <rsc_location id="ping" rsc="a"><rule id="r" score-attribute="pingd">
    <expression id="e" attribute="pingd" operation="defined"/></rule>${lifetime('y')}</rsc_location>`,
  );
  const rules = selectElements((await upgradeConfigured(cib)).root, '//rsc_location/rule');
  t.same(
    rules.map((rule) => ['score', 'score-attribute', 'role'].map((name) => rule.get(name))),
    [
      ['-INFINITY', undefined, 'Promoted'],
      [undefined, 'pingd', undefined],
    ],
  );
});

t.test('generated CIBs reach the latest schema', async (t) => {
  for (let seed = 1; seed <= 40; seed++)
    await t.resolves(upgradeConfigured(drawCib(new Random(seed), { version: '3.10', oddness: 0 })), `seed ${seed}`);
});

t.test('a constraint is dropped with its unsupported template', async (t) => {
  const cib = oldCib(
    '<template id="old" class="upstart" type="x"/><primitive id="a" class="lsb" type="a"/>',
    '<rsc_order id="order" first="old" then="a"/>',
  );
  t.same(selectElements((await upgradeConfigured(cib)).root, '//rsc_order'), []);
});
