import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { observe } from '../../../../daemon/controller/transition/observation.js';

const path = "/cib/status/node_state[@id='1']";
const patch = (changes: string): ReturnType<typeof parseXml> => parseXml(`<diff format="2">${changes}</diff>`);
const created = (at: string, content: string): string =>
  `<change operation="create" path="${at}" position="0">${content}</change>`;
const modified = (at: string, content: string): string =>
  `<change operation="modify" path="${at}"><change-list/><change-result>${content}</change-result></change>`;
const deleted = (at: string): string => `<change operation="delete" path="${at}"/>`;

const CASES: readonly [name: string, changes: string, told: readonly string[]][] = [
  ['the version alone', modified('/cib', '<cib epoch="3"/>'), []],
  [
    'an option',
    modified("/cib/configuration/crm_config/nvpair[@id='x']", '<nvpair id="x"/>'),
    ['Configuration change'],
  ],
  [
    'a resource moved',
    '<change operation="move" path="/cib/configuration/resources/group"/>',
    ['Configuration change'],
  ],
  ['a constraint moved', '<change operation="move" path="/cib/configuration/constraints/x"/>', []],
  ['a ticket', created('/cib/status', '<tickets/>'), ['Ticket attribute change']],
  ['an attribute', created(`${path}/transient_attributes[@id='1']`, '<nvpair/>'), ['Transient attribute change']],
  ['attributes of a node that goes', deleted(`${path}/transient_attributes[@id='1']`), ['removed 1']],
  ['what a node is', modified(path, '<node_state id="1" crmd="0"/>'), []],
  ['a node forgotten', deleted(path), ['removed 1']],
  ['a result', created(`${path}/lrm[@id='1']/lrm_resources/lrm_resource[@id='r']`, '<lrm_rsc_op id="r"/>'), ['r on 1']],
  [
    'an operation forgotten',
    deleted(`${path}/lrm[@id='1']/lrm_resources/lrm_resource[@id='r']/lrm_rsc_op[@id='r_monitor_10']`),
    ['r_monitor_10 gone from 1'],
  ],
  [
    'a first result',
    created(
      '/cib/status',
      '<node_state id="2"><lrm id="2"><lrm_resources><lrm_resource id="r"><lrm_rsc_op id="r"/></lrm_resource></lrm_resources></lrm></node_state>',
    ),
    ['r on 2'],
  ],
  [
    'all that a node knows',
    created(
      path,
      '<lrm id="1"><lrm_resources><lrm_resource id="r"><lrm_rsc_op id="r"/></lrm_resource><lrm_resource id="s"/></lrm_resources></lrm>',
    ),
    ['refreshed 1'],
  ],
  [
    'a lock that ends',
    modified(`${path}/lrm[@id='1']/lrm_resources/lrm_resource[@id='r']`, '<lrm_resource id="r" shutdown-lock="0"/>'),
    ['Shutdown lock cleared'],
  ],
];

t.test('changes of the CIB are classified', async (t) => {
  for (const [name, changes, told] of CASES) {
    const seen = observe(patch(changes)).map((observation) => {
      switch (observation.kind) {
        case 'changed':
          return observation.reason;
        case 'removed':
          return `removed ${observation.node}`;
        case 'result':
          return `${observation.entry.id} on ${observation.node}`;
        case 'refreshed':
          return `refreshed ${observation.results.length}`;
        default:
          return `${observation.entry} gone from ${observation.node}`;
      }
    });
    t.same(seen, told, name);
  }
});
