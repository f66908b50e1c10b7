/** The effect of API commands on a CIB file. */

import t from 'tap';
import { handleApi } from '../../../lib/pcsd/api/api.js';
import { runCommand } from '../../../lib/pcsd/api/run.js';
import type { Exchange } from '../../../lib/pcsd/exchange.js';
import type { PcsdHost } from '../../../lib/pcsd/host.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import { primitive } from '../../harness/cib.js';
import { CibFile } from '../../harness/cib-file.js';
import { FakeHost } from '../../harness/pcsd-host.js';

const cib = new CibFile({
  nodes: '<node id="1" uname="n1"/><node id="2" uname="n2"/>',
  resources: `<primitive id="f" class="stonith" type="fence_lab"/>${primitive('a')}${primitive('b')}`,
});
t.teardown(() => cib.remove());
const host: PcsdHost = {
  ...new FakeHost(),
  async run(_, args) {
    const { code, stdout, stderr } = await cib.pcs(args.join(' '));
    return { status: code, output: stdout + stderr, stdout };
  },
};
const call = (name: string, given: object) => runCommand(host, { name: 'hacluster', groups: [] }, name, { ...given });
const resource = (id: string) => ({ resource_id: id, resource_agent_name: 'ocf:test:none', allow_absent_agent: true });
const level = (type: string, value: unknown) => ({
  level: '1',
  target_type: type,
  target_value: value,
  devices: ['f'],
});
const sets = { resource_set_list: [{ ids: ['a', 'b'], options: {} }] };

/** Run in this order. */
const CASES: readonly (readonly [name: string, given: object, cib: RegExp])[] = [
  ['resource.create', { ...resource('r'), operation_list: [{ name: 'monitor', interval: '7' }] }, /interval="7"/],
  ['resource.create', { ...resource('s'), allow_not_suitable_command: false }, /id="s"/],
  ['resource.create', { ...resource('u'), enable_agent_self_validation: false }, /id="u"/],
  ['resource.create_in_group', { ...resource('g1'), group_id: 'g' }, /<group id="g">\s*<primitive id="g1"/],
  [
    'resource.create_in_group',
    { ...resource('g0'), group_id: 'g', adjacent_resource_id: 'g1' },
    /<group id="g">\s*<primitive id="g0"/,
  ],
  [
    'resource.create_as_clone',
    { ...resource('c'), meta_attributes: { priority: '1' }, clone_meta_options: { 'clone-max': '1' } },
    /"c-meta_attributes-priority".*"c-clone-meta_attributes-clone-max"/s,
  ],
  ['resource.group_add', { group_id: 'h', resource_id_list: ['r'] }, /<group id="h">/],
  ['resource.ban', { resource_id: 'a', node: 'n1' }, /cli-ban-a-on-n1/],
  ['resource.unmanage', { resource_or_tag_ids: ['b'] }, /b-meta_attributes-is-managed/],
  ['fencing_topology.add_level', level('node', 'n1'), /target="n1"/],
  ['fencing_topology.add_level', level('regexp', 'n.'), /target-pattern="n."/],
  ['fencing_topology.add_level', level('attribute', ['rack', '1']), /target-attribute="rack" target-value="1"/],
  ['constraint.order.create_with_set', sets, /<rsc_order/],
  ['constraint.colocation.create_with_set', { ...sets, constraint_options: { score: '-5' } }, /score="-5"/],
  ['constraint.ticket.create', { ticket_key: 'T', resource_id: 'a', options: { 'rsc-role': 'Started' } }, /rsc-role/],
  ['alert.create_alert', { alert_id: 'al', path: '/p', instance_attribute_dict: { x: '1' } }, /al-instance_attr/],
  ['alert.add_recipient', { alert_id: 'al', recipient_value: 'v' }, /<recipient /],
  ['acl.create_role', { role_id: 'ro', permission_info_list: [['read', 'id', 'a']] }, /reference="a"/],
  ['node.standby_unstandby_list', { standby: true, node_names: ['n2'] }, /name="standby"/],
];

for (const [name, given, expected] of CASES) {
  t.test(`${name} ${JSON.stringify(given)}`, async (t) => {
    const outcome = await call(name, given);
    t.ok(outcome?.succeeded, outcome?.reports.at(-1)?.message.message ?? name);
    t.ok(expected.test(cib.text), String(expected));
  });
}

t.test('a missing parameter does not select a default target or action', async (t) => {
  await t.rejects(call('node.standby_unstandby_list', { standby: true, node_names: [] }), /node_names/);
  await t.rejects(call('node.maintenance_unmaintenance_all', {}), /'maintenance' is missing/);
  await t.rejects(call('fencing_topology.add_level', level('rack', 'n1')), /target_type/);
});

t.test('a task runs as its effective user, whom only hacluster can choose', async (t) => {
  const fake = new FakeHost();
  const runs = t.capture(fake, 'run', fake.run);
  const usersOf = async (name: string, effective_groups: readonly string[]) => {
    const options = { effective_username: 'ann', effective_groups };
    const body = async () => JSON.stringify({ command_name: 'fencing_topology.verify', params: {}, options });
    const exchange = { host: fake, request: {}, body } as unknown as Exchange;
    await handleApi(exchange, 'v2/task/run', { name, groups: ['haclient'] });
    return runs.args().map((args) => args[2]?.user);
  };
  t.same(await usersOf('hacluster', ['haclient']), ['ann']);
  t.same(await usersOf('hacluster', ['users']), []);
  t.same(await usersOf('bob', ['haclient']), ['bob']);
});

t.test('setting enable-acl needs the grant permission', async (t) => {
  const permissions = { local_cluster: [{ type: 'user', name: 'ann', allow: ['write'] }] };
  host.write(PATHS.settings, JSON.stringify({ permissions }), 0o644);
  const set = (name: string) =>
    runCommand(host, { name: 'ann', groups: ['haclient'] }, 'cluster_property.set_properties', {
      cluster_properties: { [name]: 'false' },
    });
  t.equal((await set('enable-acl'))?.reports[0]?.message.code, 'NOT_AUTHORIZED');
  t.ok((await set('maintenance-mode'))?.succeeded);
});
