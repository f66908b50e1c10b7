import t from 'tap';
import type { Request } from '../../cib/operations/request.js';
import { parseXml } from '../../cib/xml/parse.js';
import { isPlain } from '../../tools/plain-requests.js';

const property = (name: string): string =>
  `<cluster_property_set id="s"><nvpair id="p" name="${name}" value="1"/></cluster_property_set>`;
const patch = (path: string): string => `<diff format="2"><change operation="delete" path="${path}"/></diff>`;
const LOCATION = '<rsc_location id="drbd-fence-by-handler-r0" rsc="db"/>';

const CASES: readonly (readonly [boolean, Request['operation'], Omit<Request, 'operation' | 'input'>, string?])[] = [
  [false, 'create', { section: 'constraints' }, LOCATION],
  [false, 'delete', {}, LOCATION],
  [false, 'delete', { section: 'constraints' }, `<constraints>${LOCATION}</constraints>`],
  [true, 'delete', { xpath: "//nodes/node[@uname='a|b']" }],
  [true, 'modify', { section: 'nodes' }, '<nvpair id="p" name="standby" value="on"/>'],
  [false, 'modify', { section: 'nodes' }, '<nvpair id="p" name="standby" value="ture"/>'],
  [true, 'modify', { section: 'nodes' }, '<nvpair id="p" value="1"/>'],
  [true, 'modify', { section: 'crm_config' }, property('mysql_REPL_INFO')],
  [true, 'modify', {}, '<primitive id="vm"><utilization id="u"/></primitive>'],
  [true, 'patch', {}, patch("/cib/configuration/nodes/node[@id='1']/instance_attributes[@id='a']")],
  [false, 'modify', { section: 'crm_config' }, property('stonith-watchdog-timeout')],
  [false, 'modify', { section: 'crm_config' }, property('maintenence-mode')],
  [false, 'modify', { section: 'crm_config' }, '<nvpair id="p" value="1"/>'],
  [false, 'modify', {}, '<primitive id="vm" type="Other"><utilization id="u"/></primitive>'],
  [false, 'replace', { section: 'constraints' }, `<constraints>${LOCATION}</constraints>`],
  [false, 'replace', { section: 'nodes' }, '<cib/>'],
  [false, 'delete', {}, '<primitive id="vm"><utilization id="u"/></primitive>'],
  [false, 'delete', { xpath: '//group | //rsc_location' }],
  [false, 'delete', { xpath: '//primitive[utilization]' }],
  [false, 'delete', { xpath: '//utilization/..' }],
  [false, 'patch', {}, patch("/cib/configuration/resources/primitive[@id='node']")],
  [false, 'modify', { section: 'nodes' }, '<nvpair id="p" name="password" value="******"/>'],
  [false, 'erase', {}],
];

t.test('only the status can make a plain request wrong', async (t) => {
  for (const [expected, operation, fields, xml] of CASES) {
    const request = { operation, ...fields, input: xml === undefined ? undefined : parseXml(xml) };
    t.equal(await isPlain(request), expected, `${operation} ${JSON.stringify(fields)} ${xml}`);
  }
});
