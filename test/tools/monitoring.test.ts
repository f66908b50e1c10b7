/** The elements, values and lines of our output that ha_cluster_exporter parses. */
import t from 'tap';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { crmMon } from '../../tools/crm_mon/main.js';
import { primitive } from '../harness/cib.js';
import { CibFile } from '../harness/cib-file.js';

const TEXT = /./;
const FLAG = /^(?:true|false)$/;
const NUMBER = /^\d+$/;
const names = (text: string, value: RegExp): [string, RegExp][] => text.split(' ').map((name) => [name, value]);

const RESOURCE = [
  ...names('id resource_agent role', TEXT),
  ...names('active orphaned blocked managed failed failure_ignored', FLAG),
  ...names('nodes_running_on', NUMBER),
];
/** The expected attributes and their types, by element path. */
const READ: Readonly<Record<string, readonly [string, RegExp][]>> = {
  '': names('version', TEXT),
  'summary/nodes_configured': names('number', NUMBER),
  'summary/last_change': names('time', /^/),
  'summary/resources_configured': names('number disabled blocked', NUMBER),
  'summary/cluster_options': names('stonith-enabled maintenance-mode', FLAG),
  'nodes/node': [
    ...names('name id type', TEXT),
    ...names('online standby standby_onfail maintenance pending unclean shutdown expected_up is_dc', FLAG),
    ...names('resources_running', NUMBER),
  ],
  'resources/resource': RESOURCE,
  'resources/group/resource': RESOURCE,
  'resources/clone': [...names('id', TEXT), ...names('multi_state managed failed failure_ignored unique', FLAG)],
};

const at = (root: Element, path: string): Element | undefined =>
  path
    .split('/')
    .reduce<Element | undefined>((element, name) => (name === '' ? element : element?.elements(name)[0]), root);

t.test('crm_mon prints the fields that ha_cluster_exporter parses', async (t) => {
  const cib = new CibFile({
    nodes: '<node id="1" uname="n1"/>',
    resources: `${primitive('A')}<group id="G">${primitive('B')}</group><clone id="C">${primitive('D')}</clone>`,
  });
  t.teardown(() => cib.remove());
  const { stdout } = await cib.run(crmMon, '-X --inactive');
  const root = parseXml(stdout);
  for (const [path, attributes] of Object.entries(READ))
    for (const [name, value] of attributes) t.match(at(root, path)?.get(name), value, `${path}/@${name}`);
});
