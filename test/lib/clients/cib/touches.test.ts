import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { touches, touchesOptions } from '../../../../lib/clients/cib/touches.js';

t.test('the parts of the CIB that a change affects', async (t) => {
  const rows: [operation: string, path: string, parts: string, touched: boolean][] = [
    ['modify', '/cib', 'status configuration', false],
    ['modify', "/cib/status/node_state[@id='1']", 'status', true],
    ['modify', "/cib/status/node_state[@id='1']", 'configuration', false],
    ['create', '/cib/configuration/nodes', 'configuration/nodes', true],
    ['create', '/cib/configuration/resources', 'configuration/nodes', false],
    ['create', '/cib/configuration', 'configuration/nodes', true],
    ['delete', '/cib/configuration', 'configuration/nodes status', true],
    ['create', '/cib', 'status', true],
  ];
  for (const [operation, path, parts, touched] of rows) {
    const patch = parseXml(`<diff format="2"><change operation="${operation}" path="${path}"/></diff>`);
    t.equal(touches(patch, parts.split(' ')), touched, `${operation} ${path}: ${parts}`);
  }
});

t.test('the cluster options that a change affects', async (t) => {
  const set = "/cib/configuration/crm_config/cluster_property_set[@id='o']";
  const pair = (name: string) => `<nvpair id="p" name="${name}" value="1"/>`;
  const modified = (attribute: string, name: string) =>
    `<change-list><change-attr name="${attribute}" operation="set" value="1"/></change-list><change-result>${pair(name)}</change-result>`;
  const rows: [operation: string, path: string, content: string, touched: boolean][] = [
    ['create', set, pair('ours'), true],
    ['create', set, pair('other'), false],
    [
      'create',
      '/cib/configuration/crm_config',
      `<cluster_property_set id="n">${pair('ours')}</cluster_property_set>`,
      true,
    ],
    ['create', '/cib/configuration/crm_config', '<cluster_property_set id="n"/>', true],
    ['modify', `${set}/nvpair[@id='p']`, modified('value', 'ours'), true],
    ['modify', `${set}/nvpair[@id='p']`, modified('value', 'other'), false],
    ['modify', `${set}/nvpair[@id='p']`, modified('name', 'other'), true],
    ['delete', `${set}/nvpair[@id='p']`, '', true],
    ['modify', '/cib', '', false],
    ['create', '/cib', '<configuration/>', true],
    ['delete', '/cib/configuration/resources', '', false],
  ];
  for (const [operation, path, content, touched] of rows) {
    const patch = parseXml(
      `<diff format="2"><change operation="${operation}" path="${path}">${content}</change></diff>`,
    );
    t.equal(touchesOptions(patch, ['ours']), touched, `${operation} ${path} ${content}`);
  }
});
