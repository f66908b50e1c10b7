import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { injectStatus, isAmbiguous } from '../../../lib/simulation/inject-status.js';
import { SimulatedCluster } from '../../../lib/simulation/simulated-cluster.js';
import { cibWith } from '../../harness/cib.js';

t.test('duplicate children are ambiguous', async (t) => {
  const cases: readonly (readonly [string, boolean])[] = [
    ['<s><a id="1"/><a id="2"/><b id="1"/></s>', false],
    ['<s><a/><a/></s>', false],
    ['<s><a id="1"/><a id="1"/></s>', true],
    ['<s><t><a id="1"/><a id="1"/></t></s>', true],
  ];
  for (const [text, ambiguous] of cases) t.equal(isAmbiguous(parseXml(text)), ambiguous, text);
});

t.test('children are matched by name and ID', async (t) => {
  const cases: readonly (readonly [string, string, string])[] = [
    ['<s x="1"/>', '<s y="2"/>', '<s x="1" y="2"/>'],
    ['<s><a id="1" v="old"/></s>', '<s><a id="1" v="new"/></s>', '<s><a id="1" v="new"/></s>'],
    ['<s><a id="1"/></s>', '<s><a id="2"/><b/></s>', '<s><a id="1"/><a id="2"/><b/></s>'],
    [
      '<s><a id="1" v="x"/><a id="1" v="y"/></s>',
      '<s><a id="1" v="x"/><a id="1" v="z"/></s>',
      '<s><a id="1" v="z"/><a id="1" v="y"/></s>',
    ],
  ];
  for (const [target, update, expected] of cases) {
    const element = parseXml(target);
    injectStatus(element, parseXml(update));
    t.equal(serialize(element), expected, update);
  }
});

t.test('a node state with duplicate IDs', async (t) => {
  const history = (value: string): string => `<lrm_resource id="r" v="${value}"/>`;
  const status = `<node_state id="1" uname="n1"><lrm id="1"><lrm_resources>${history('a')}${history('b')}</lrm_resources></lrm></node_state>`;
  const simulated = new SimulatedCluster(parseXml(cibWith({ nodes: '<node id="1" uname="n1"/>', status })), 1000);
  const state = simulated.nodeState('n1');
  const draft = simulated.draft(state);
  t.not(draft, state, 'is changed on a copy');
  t.equal(simulated.history(draft, 'r'), undefined, 'which of the two is meant cannot be told');
  simulated.addHistory(draft, 'r', { v: 'c' });
  simulated.commit(state, draft);
  t.match(serialize(state), `<lrm_resources>${history('c')}${history('b')}</lrm_resources>`);
});
