import t from 'tap';
import { Role } from '../../../../cib/cluster/model/role.js';
import { unpack } from '../../../../cib/cluster/unpack.js';
import type { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { OperationResult } from '../../../../daemon/controller/operations/entry.js';
import { NodeHistory } from '../../../../daemon/controller/operations/node-history.js';
import { cibWith, meta, primitive } from '../../../harness/cib.js';

/** Whether the scheduler takes the instance for promoted, without a monitor, as in maintenance mode. */
function isPromotedAfter(...actions: readonly string[]): boolean {
  const cib = parseXml(
    cibWith({
      nodes: '<node id="1" uname="n1"/>',
      resources: `<clone id="c">${meta('c', { promotable: 'true' })}${primitive('db')}</clone>`,
      status: `<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
        <lrm><lrm_resources><lrm_resource id="db"><lrm_rsc_op id="db_last_0"/></lrm_resource></lrm_resources></lrm>
      </node_state>`,
    }),
  );
  const stored = [...cib.walk()].find(({ name }) => name === 'lrm_rsc_op') as Element;
  const history = new NodeHistory({ id: '1', name: 'n1' }, 'cluster', () => {});
  for (const [call, action] of actions.entries()) {
    const parameters = { CRM_meta_clone_max: '3' };
    const agent = { standard: 'lsb', type: 'db' };
    const request = { resource: 'db', agent, action, interval: 0, parameters, userData: `1:${call}:0:term` };
    history.record({ request, call, status: 'done', exitStatus: 0 } as unknown as OperationResult, undefined);
    // The CIB merges each result into the entry.
    const entry = history.get('db')?.entries.get('db_last_0') as Element;
    for (const name of entry.attributeNames()) stored.set(name, entry.get(name) as string);
  }
  const [clone] = unpack(cib, { now: 0, safeguards: true }).resources;
  return clone?.children.some(({ role }) => role === Role.promoted) === true;
}

t.test('a reload is recorded as a start, but keeps the role', async (t) => {
  t.ok(isPromotedAfter('start', 'promote', 'reload-agent'));
  t.ok(isPromotedAfter('start', 'promote', 'reload', 'reload'));
  t.notOk(isPromotedAfter('start', 'reload-agent'));
  t.notOk(isPromotedAfter('start', 'promote', 'reload-agent', 'demote', 'reload-agent'));
  t.notOk(isPromotedAfter('start', 'promote', 'reload-agent', 'demote', 'stop', 'start'));
});
