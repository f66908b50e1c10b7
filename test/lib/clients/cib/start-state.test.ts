import t from 'tap';
import { Cib } from '../../../../cib/document/cib.js';
import { perform } from '../../../../cib/operations/perform.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { removeNodeAttribute, setStandby } from '../../../../lib/clients/cib/start-state.js';
import { cibWith } from '../../../harness/cib.js';

const set = (id: string, pair: string): string =>
  `<instance_attributes id="${id}"><nvpair id="${pair}" name="standby" value="off"/></instance_attributes>`;
const nodes = `<node id="1" uname="n">${set('a', 'x')}${set('b', 'y')}${set('c', 'nodes-1-standby')}</node>`;

t.test('a node attribute is replaced or removed in all of its sets', async (t) => {
  for (const [request, values] of [
    [setStandby({ id: 1, name: 'n' }, 'on'), ['on']],
    [removeNodeAttribute(1, 'standby'), null],
  ] as const) {
    const cib = new Cib(parseXml(cibWith({ nodes })));
    await perform(cib, request, { now: 0 });
    t.same(serialize(cib.root).match(/(?<="standby" value=")\w+/g), values);
  }
});
