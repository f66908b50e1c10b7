/** The requests and response formats of pcs-web-ui. */

import t from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import type { Exchange, HttpResponse } from '../../../lib/pcsd/exchange.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import { pcsWebUi, type SiteServices } from '../../../web/pcs-web-ui/handlers.js';
import { clusterStatus } from '../../../web/pcs-web-ui/status.js';
import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';
import { clusterOf } from '../../harness/histories.js';
import { FakeHost } from '../../harness/pcsd-host.js';

const NOW = Date.UTC(2026, 0, 1);
const CIB = cibWith({
  crm_config: pairs('cluster_property_set', 'options', { 'cluster-name': 'paris' }),
  nodes: '<node id="1" uname="n1"/><node id="2" uname="n2"/>',
  resources: `<group id="g">${primitive('a', pairs('instance_attributes', 'a-i', { state: '/x' }))}${primitive('b')}</group>
    <clone id="c">${meta('c', { promotable: 'true' })}${primitive('d')}</clone>`,
  constraints: `<rsc_location id="l1" rsc="g" node="n1" score="100"/>
    <rsc_location id="l2" rsc="g"><rule id="r" score="5"><expression id="e" attribute="x" operation="defined"/></rule></rsc_location>
    <rsc_order id="o"><resource_set id="s"><resource_ref id="a"/><resource_ref id="d"/></resource_set></rsc_order>`,
  status: '<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>',
});

t.test('the status of a cluster', async (t) => {
  t.match(clusterStatus(unpack(parseXml(CIB), { now: NOW }), 'alice'), {
    cluster_name: 'paris',
    username: 'alice',
    status: 'error',
    node_list: [
      { name: 'n1', status: 'online' },
      { name: 'n2', status: 'offline' },
    ],
    resource_list: [
      {
        id: 'g',
        class_type: 'group',
        status: 'blocked',
        members: [
          {
            id: 'a',
            agentname: 'ocf:pacemaker:Dummy',
            parent_id: 'g',
            instance_attr: [{ name: 'state', value: '/x' }],
          },
          { id: 'b', crm_status: [{ id: 'b', role: 'Stopped', node: null }] },
        ],
      },
      { id: 'c', class_type: 'clone', promotable: true, member: { id: 'd', class_type: 'primitive' } },
    ],
    groups: ['g'],
    constraints: {
      rsc_location: [
        { id: 'l1', rsc: 'g', node: 'n1', score: '100' },
        { id: 'r', rsc: 'g', score: '5', rule_string: 'defined x' },
      ],
      rsc_order: [{ id: 'o', sets: [{ id: 's', resources: ['a', 'd'] }] }],
    },
  });
});

t.test('a resource has a message for each failure', async (t) => {
  const resources = `${primitive('a')}<clone id="c">${primitive('d')}</clone>`;
  const cib = clusterOf({ resources, history: ['n1 a start failed', 'n2 d start failed', 'n1 d start'] });
  const explained = cib.replace('rc-code="1"', 'rc-code="1" exit-reason="no data directory"');
  const [a, c] = clusterStatus(unpack(parseXml(explained), { now: NOW }), 'alice').resource_list;
  t.match(a, { error_list: [{ message: /^start of a failed on n1: no data directory \(2025-12-31 23:59:58 UTC\)$/ }] });
  t.match(c?.member, { error_list: [{ message: /^start of d failed on n2: / }] });
});

t.test("a node's services are as its host reports them", async (t) => {
  const host = new FakeHost();
  host.files.set(PATHS.corosync, 'nodelist {\nnode {\nname: n1\n}\nnode {\nname: n2\n}\n}\n');
  host.enabled.add('pacemaker');
  host.running.add('pacemaker').add('pcsd');
  const client = { call: async () => ({ output: parseXml(CIB) }), async close() {} };
  const services = { userOf: () => ({ name: 'alice', groups: [] }), cib: async () => client, now: () => NOW };
  const exchange = {
    host: Object.assign(host, { labNode: 'n1' }),
    path: 'paris/cluster_status',
    request: { headers: { 'x-requested-with': 'XMLHttpRequest' } },
  };
  const reply = await pcsWebUi(services as unknown as SiteServices)['managec']?.(exchange as unknown as Exchange);
  t.match(JSON.parse(String(reply?.body)).node_list, [
    {
      services: { pacemaker: { enabled: true, running: true }, pcsd: { enabled: false, running: true } },
      pacemaker_enabled: true,
      pcsd_enabled: false,
    },
    { warning_list: [{ message: /pcs host auth n2/ }] },
  ]);
});

t.test('the status requires a session', async (t) => {
  const services: SiteServices = {
    userOf: ({ request }) => (request.headers.cookie === 'good' ? { name: 'alice', groups: [] } : undefined),
    logIn: async (form) => (form.get('password') === 'right' ? { cookie: 'good' } : { status: 403, body: '' }),
    logOut: () => 'none',
    cib: async () => ({ call: async () => ({ output: parseXml(CIB) }), async close() {} }) as unknown as LiveClient,
    now: () => NOW,
  };
  const handlers = pcsWebUi(services, t.testdir({ 'index.html': '<p>pcs</p>', 'main.js': 'run()' }));
  const send = async (handler: string, path: string, headers: object, body?: string): Promise<HttpResponse> => {
    const request = { method: body === undefined ? 'GET' : 'POST', headers };
    return (await handlers[handler]?.({
      host: new FakeHost(),
      request,
      path,
      body: async () => body,
    } as unknown as Exchange)) as HttpResponse;
  };
  const ajax = { 'x-requested-with': 'XMLHttpRequest' };
  t.match(await send('ui', 'login', ajax, 'username=alice&password=right'), { headers: { 'Set-Cookie': 'good' } });
  t.equal((await send('ui', 'login', ajax, 'username=alice&password=wrong')).status, 401);
  const list = await send('imported-cluster-list', '', { ...ajax, cookie: 'good' });
  t.same(JSON.parse(String(list.body)), { cluster_list: [{ name: 'paris' }] });
  t.equal((await send('managec', 'paris/cluster_status', { ...ajax, cookie: 'good' })).status, 200);
  t.equal((await send('managec', 'paris/cluster_status', { cookie: 'good' })).status, 401, 'a form of another site');
  t.equal((await send('managec', 'paris/cluster_status', ajax)).status, 401);
  const other = await send('managec', 'paris/api/v1/nonsense', { ...ajax, cookie: 'good' }, '{}');
  t.match(JSON.parse(String(other.body)), { status: 'unknown_cmd', data: null });
  t.match(String((await send('ui', 'main.js', {})).body), 'run');
  for (const path of ['', 'paris/nodes', '../index.html', '../../../../etc/passwd']) {
    t.match(String((await send('ui', path, {})).body), 'pcs', path);
  }
});

t.test('a stopped cluster is listed, and a user without access to the CIB gets a 403', async (t) => {
  const host = new FakeHost();
  host.files.set(PATHS.corosync, 'totem {\ncluster_name: paris\n}\nnodelist {\nnode {\nname: n1\n}\n}\n');
  const get = async (code: 'ENOTCONN' | 'EACCES', name: string, path = '') => {
    const services = { userOf: () => ({ name: 'alice' }), cib: () => Promise.reject(new CibError(code)) };
    const exchange = { host, path, request: { headers: { 'x-requested-with': 'XMLHttpRequest' } } };
    return pcsWebUi(services as unknown as SiteServices)[name]?.(exchange as unknown as Exchange);
  };
  t.equal((await get('ENOTCONN', 'imported-cluster-list'))?.body, '{"cluster_list":[{"name":"paris"}]}');
  t.match(JSON.parse(String((await get('ENOTCONN', 'managec', 'paris/cluster_status'))?.body)), {
    status: 'unknown',
    node_list: [{ name: 'n1', status: 'unknown' }],
  });
  t.equal((await get('EACCES', 'managec', 'paris/cluster_status'))?.status, 403);
  host.files.clear();
  t.equal((await get('ENOTCONN', 'imported-cluster-list'))?.body, '{"cluster_list":[]}');
});
