import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../../../cib/xml/parse.js';
import { type AttributeTable, applyUpdate } from '../../../../../daemon/attributes/attribute.js';
import {
  equivalentRequests as attributes,
  maskedReply,
  narrowedRequest,
} from '../../../../../daemon/attributes/permission.js';
import { equivalentRequests as controllerOn } from '../../../../../daemon/controller/clients/permission.js';
import { equivalentRequests as fencer } from '../../../../../daemon/fencer/permission.js';
import { type Equivalent, guarded } from '../../../../../lib/clients/cib/guard.js';
import { openLive } from '../../../../../lib/clients/cib/live.js';
import type { Caller } from '../../../../../lib/ipc/service.js';
import { currentState } from '../../../../../lib/waiting/state.js';
import { checkOperation } from '../../../../../web/change/operations.js';
import { DaemonProcess } from '../../../../daemon/cib/process.js';
import { cibWith } from '../../../../harness/cib.js';

const grant = (user: string, kind: string, xpath: string) =>
  `<acl_role id="${user}-role"><acl_permission id="${user}-p" kind="${kind}" xpath="${xpath}"/></acl_role>` +
  `<acl_target id="${user}"><role id="${user}-role"/></acl_target>`;

const CIB = cibWith({
  crm_config: '<cluster_property_set id="o"><nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set>',
  acls: [
    grant('reader', 'read', '/cib'),
    grant('node1-admin', 'write', "//node_state[@uname='node1']"),
    grant('planner', 'write', '//utilization').replace('<role ', '<role id="reader-role"/><role '),
    grant('admin', 'write', '/cib'),
    grant('only-2', 'write', "//node_state[@id='2']"),
    grant('not-2', 'deny', "//*[@id='2']").replace('<role ', '<role id="admin-role"/><role '),
    grant('not-3', 'deny', "//*[@id='3']").replace('<role ', '<role id="admin-role"/><role '),
    grant('not-far', 'deny', "//*[@id='far']").replace('<role ', '<role id="admin-role"/><role '),
    grant('not-db', 'deny', "//*[@name='fail-count-db#start_0']").replace('<role ', '<role id="admin-role"/><role '),
  ].join(''),
  status:
    '<node_state id="1" uname="node1"><transient_attributes id="1"><instance_attributes id="status-1">' +
    '<nvpair id="status-1-ping" name="ping" value="1"/><nvpair id="status-1-load" name="load" value="1"/>' +
    '</instance_attributes></transient_attributes></node_state>' +
    '<node_state id="2" uname="node2"><transient_attributes id="2"><instance_attributes id="status-2">' +
    '<nvpair id="status-2-load" name="load" value="1"/></instance_attributes></transient_attributes></node_state>',
});

const table: AttributeTable = new Map();
for (const [name, node] of [
  ['ping', 'node1'],
  ['load', 'node1'],
  ['load', 'node2'],
  ['fail-count-db#start_0', 'node1'],
  ['fail-count-web#start_0', 'node2'],
] as const)
  applyUpdate(table, { name, node, value: '1' });
const ATTRIBUTES = attributes({ table, idOf: (node) => ({ localhost: '1', node1: '1', node2: '2' })[node] });
const controller: Equivalent = (body) => controllerOn(body, 'node2');
const update = (name: string, node?: string) => ({ kind: 'update', wait: 'no', updates: [{ name, value: '1', node }] });
const fence = (target: string) => ({ kind: 'fence', request: { target, action: 'off', timeout: 1000 } });
const renaming = (node: string, name: string) =>
  ({ operation: 'modify', input: parseXml(`<node_state id="${node.slice(-1)}" uname="${name}"/>`) }) as const;

/** The users besides root and `admin` who may send each request when ACLs are enabled. */
const TABLE: readonly (readonly [service: Equivalent, body: object, others: readonly string[]])[] = [
  [ATTRIBUTES, { kind: 'query', name: 'ping' }, ['reader', 'node1-admin']],
  [ATTRIBUTES, update('ping'), ['node1-admin']],
  [ATTRIBUTES, update('ping', 'node2'), []],
  [ATTRIBUTES, { kind: 'clear-failures', filter: { node: 'node1' } }, ['node1-admin']],
  [ATTRIBUTES, { kind: 'clear-failures', filter: {} }, []],
  [ATTRIBUTES, { kind: 'query', name: 'load' }, ['reader']],
  [ATTRIBUTES, { kind: 'update', wait: 'no', updates: [{ name: 'ping|.*', pattern: true }] }, []],
  [ATTRIBUTES, { kind: 'forget-node', node: 'node2', purge: false }, []],
  [fencer, { kind: 'history' }, ['reader', 'node1-admin']],
  [fencer, fence('node1'), ['node1-admin']],
  [fencer, fence('node2'), []],
  [fencer, { kind: 'confirm', target: 'node2' }, []],
  [controller, { kind: 'nodes' }, ['reader', 'node1-admin']],
  [controller, { kind: 'forget', resource: 'db', node: 'node1' }, ['node1-admin']],
  [controller, { kind: 'forget', resource: 'db' }, []],
];

const change = (fields: object) => ({ kind: 'update', wait: 'no', updates: [{ value: '1', ...fields }] });
const clear = (filter: object) => ({ kind: 'clear-failures', filter });

/** Users who may write everything but one node or attribute, with a request that affects it and one that does not. */
const DENIALS: readonly (readonly [user: string, service: Equivalent, denied: object, allowed: object])[] = [
  ['not-2', ATTRIBUTES, clear({}), clear({ node: 'node1' })],
  ['not-2', ATTRIBUTES, clear({ resource: 'web' }), clear({ resource: 'db' })],
  ['not-db', ATTRIBUTES, clear({ node: 'node1' }), clear({ node: 'node2' })],
  ['not-2', ATTRIBUTES, change({ name: '^l', pattern: true, node: 'node2' }), change({ name: '^l', pattern: true })],
  ['not-db', ATTRIBUTES, change({ name: 'db', pattern: true }), change({ name: 'web', pattern: true })],
  [
    'not-2',
    ATTRIBUTES,
    change({ name: 'ping', dampening: 5, changes: 'both' }),
    change({ name: 'ping', dampening: 5 }),
  ],
  ['not-2', ATTRIBUTES, change({ name: 'new', dampening: 5 }), change({ name: 'new', dampening: 0 })],
  ['not-2', ATTRIBUTES, change({ name: 'new', private: true }), change({ name: 'new', private: false })],
  ['not-2', ATTRIBUTES, change({ name: 'new', set: { type: 'utilization' } }), change({ name: 'new', set: {} })],
  ['not-far', ATTRIBUTES, update('ping', 'FAR'), update('ping', 'node2')],
  [
    'not-db',
    ATTRIBUTES,
    { kind: 'forget-node', node: 'node1', purge: true },
    { kind: 'forget-node', node: 'node2', purge: true },
  ],
  ['not-2', fencer, { kind: 'forget-history' }, { kind: 'forget-history', target: 'node1' }],
  ['not-2', fencer, { kind: 'forget-history', target: 'node2' }, { kind: 'history' }],
  [
    'not-2',
    controller,
    { kind: 'forget', resource: 'db', remote: '2' },
    { kind: 'forget', resource: 'db', remote: 'far' },
  ],
];

t.test('other daemons enforce the ACLs', { timeout: 60_000 }, async (t) => {
  // The path of a socket must be short.
  const directory = mkdtempSync(join(tmpdir(), 'metronome-guard-'));
  const daemon = await DaemonProcess.start(directory);
  t.teardown(async () => {
    await daemon.kill('SIGTERM');
    rmSync(directory, { recursive: true });
  });
  const cib = await daemon.connect();
  await cib.call({ operation: 'replace', input: parseXml(CIB) });
  const env = { METRONOME_DIR: directory };
  const ask = async (equivalent: Equivalent, body: object, user: string): Promise<unknown> => {
    const caller = { user, privileged: user === 'root' } as Caller;
    return guarded({ request: () => 'done' }, equivalent, env, 'test').request(body, caller);
  };
  const may = (equivalent: Equivalent, body: object, user: string) =>
    ask(equivalent, body, user).then(
      () => true,
      () => false,
    );
  const users = ['root', 'admin', 'node1-admin', 'reader', 'nobody-in-particular'];
  for (const [equivalent, body, others] of TABLE) {
    const allowed: string[] = [];
    for (const user of users) if (await may(equivalent, body, user)) allowed.push(user);
    t.same(allowed.sort(), ['root', 'admin', ...others].sort(), JSON.stringify(body));
  }
  for (const [user, allowed, denied] of [
    ['only-2', 'node2', 'node1'],
    ['not-2', 'node1', 'node2'],
  ] as const) {
    t.ok(await may(fencer, fence(allowed), user), `${user}: a permission can select a node by id`);
    t.notOk(await may(fencer, fence(denied), user));
    const client = await openLive({ ...env, CIB_user: user }, 'test');
    const fenceInWebUi = async (subject: string) =>
      checkOperation(client, (await client.call({ operation: 'query' })).output!, {
        kind: 'operation',
        name: 'fence',
        subject,
      });
    const visible = (await client.call({ operation: 'query' })).output!;
    await t.rejects(checkOperation(client, visible, { kind: 'operation', name: 'cleanup', subject: 'db' }), {
      code: 'EACCES',
    });
    await t.resolves(fenceInWebUi(allowed));
    await t.rejects(fenceInWebUi(denied), { code: 'EACCES' });
    t.ok(await may(fencer, fence(allowed.toUpperCase()), user), 'node names ignore case');
    t.notOk(await may(fencer, fence(denied.toUpperCase()), user));
    await t.rejects(fenceInWebUi(denied.toUpperCase()), { code: 'EACCES' });
    await client.call(renaming(allowed, denied));
    t.notOk(await may(fencer, fence(denied), user), 'renaming a writable node state grants nothing');
    await t.rejects(fenceInWebUi(denied), { code: 'EACCES' });
    await client.call(renaming(allowed, allowed));
    await client.close();
  }
  await cib.call({ operation: 'create', section: 'nodes', input: parseXml('<node id="3" uname="node3"/>') });
  t.notOk(await may(fencer, fence('node3'), 'not-3'), 'a node without a state has its configured id');
  t.notOk(await may(controller, { kind: 'forget', resource: 'db' }, 'not-2'), 'the default is the local node');
  t.notOk(await may(fencer, fence('far'), 'not-far'), 'a remote node without a state has its name as the id');
  await cib.call({ operation: 'create', section: 'status', input: parseXml('<node_state id="far" uname="far"/>') });
  for (const [user, service, denied, allowed] of DENIALS) {
    await t.rejects(ask(service, denied, user), { code: 'EACCES' }, `${user}: ${JSON.stringify(denied)}`);
    await t.resolves(ask(service, denied, 'admin'));
    await t.resolves(ask(service, allowed, user), `${user}: ${JSON.stringify(allowed)}`);
  }
  await t.rejects(ask(ATTRIBUTES, change({ name: 'ping', value: null }), 'admin'), { code: 'EPROTO' });
  await t.rejects(ask(controller, { kind: 'forget', resource: 'db', failureOnly: 3 }, 'admin'), { code: 'EPROTO' });
  const utilization = (name: string) => ({
    ...update(name),
    updates: [{ name, value: '1', set: { type: 'utilization' } }],
  });
  t.ok(await may(ATTRIBUTES, utilization('cpu'), 'planner'));
  t.notOk(await may(ATTRIBUTES, utilization('ping'), 'planner'), 'an existing attribute is checked in its own set');
  const narrow = narrowedRequest({ table, idOf: () => undefined });
  t.strictSame(
    await guarded({ request: (body) => body }, ATTRIBUTES, env, 'test', narrow).request(clear({ node: 'node2' }), {
      user: 'not-db',
    } as Caller),
    { kind: 'update', wait: 'no', updates: [{ name: 'fail-count-web#start_0', node: 'node2', remote: false }] },
    'a fail count that appears after the check is not cleared',
  );
  const reply = ['node1', 'node2'].map((node) => ({ name: 'repl-password', node, value: 'MadeUp1' }));
  for (const [user, values] of [
    ['root', 'MadeUp1 MadeUp1'],
    ['reader', '****** ******'],
    ['not-2', 'MadeUp1 ******'],
  ]) {
    const service = guarded({ request: () => reply }, ATTRIBUTES, env, 'test', undefined, maskedReply);
    const caller = { user, privileged: user === 'root' } as Caller;
    const shown = (await service.request({ kind: 'query', name: 'ping' }, caller)) as typeof reply;
    t.equal(
      shown.map(({ value }) => value).join(' '),
      values,
      `${user} reads a password only with the right to write it`,
    );
  }
  const partial = await openLive({ ...env, CIB_user: 'node1-admin' }, 'test');
  await t.rejects(currentState(partial, new Date(0)), { code: 'EACCES' }, 'a hidden root is not a corrupt CIB');
  await partial.close();
  await t.rejects(ask(controller, { kind: 'shutdown' }, 'admin'), { code: 'EACCES' });
  await t.rejects(ask(fencer, { kind: 'nonsense' }, 'admin'), { code: 'EPROTO' });
  const unwritable = { kind: 'update', wait: 'no', updates: [{ name: 'ping', value: '\u0001' }] };
  await t.rejects(ask(ATTRIBUTES, unwritable, 'admin'), { code: 'EPROTO' });
  const service = guarded({ request: () => 'done' }, fencer, env, 'test');
  const history = async (user: string) => service.request({ kind: 'history' }, { user } as Caller);
  const flood = Promise.allSettled(Array.from({ length: 257 }, () => history('nobody-in-particular')));
  t.equal(await history('reader'), 'done', "one user's flood does not block another user");
  t.match((await flood).at(-1), { reason: { code: 'EBUSY' } });
  const input = parseXml('<nvpair id="acl" name="enable-acl" value="false"/>');
  await cib.call({ operation: 'modify', section: 'crm_config', input });
  t.ok(await may(fencer, fence('node2'), 'nobody-in-particular'), 'without ACLs');
  await cib.close();
});
