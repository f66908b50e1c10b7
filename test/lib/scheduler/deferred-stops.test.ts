import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from './placed.js';

const GROUP = `<group id="g">${primitive('fs')}${primitive('db')}</group>`;
const resources = (ofWeb = '') => `${GROUP}${primitive('web', ofWeb)}${primitive('mail')}`;
const ORDER = '<rsc_order id="g-web" first="g" then="web"/>';
const ban = (id: string) => `<rsc_location id="ban" rsc="${id}" node="n1" score="-INFINITY"/>`;

/** `db` has no history, and `web` is ordered after its group. */
const REFRESHED: Situation = {
  resources: resources(),
  constraints: ORDER,
  active: { fs: 'n2', web: 'n1', mail: 'n1' },
};

/** Whether the stop waits for a probe of `db`, directly or not. */
function waits(id: string, more: Partial<Situation>, edit = (xml: string) => xml, safeguards = true): boolean {
  const cluster = schedule(parseXml(edit(cibOf({ ...REFRESHED, ...more }))), { now: Date.UTC(2026, 0, 1), safeguards });
  const inputs = new Map(cluster.graph?.synapses.map(({ action, inputs }) => [action, inputs]));
  const awaited = new Set([...inputs.keys()].filter(({ key }) => key === `${id}_stop_0`));
  if (awaited.size !== 1 || stallOf(cluster)) throw new Error(`${id} does not stop once`);
  for (const action of awaited) for (const input of inputs.get(action) ?? []) awaited.add(input);
  return [...awaited].some(({ key }) => key === 'db_monitor_0');
}

const failed = (id: string) => (xml: string) =>
  xml.replace(new RegExp(`(id="${id}_last_0"[^>]*rc-code=)"0"([^>]*)"0:0;`), '$1"1"$2"0:1;');

t.test('a stop that only a missing history may cause waits for the probes', async (t) => {
  t.notOk(waits('web', {}, undefined, false), "Pacemaker's does not");
  t.ok(waits('web', {}));
  t.ok(waits('web', {}, failed('mail')), 'also beside an unrelated failure');
});

t.test('a stop with a cause of its own does not wait', async (t) => {
  const ticket = '<rsc_ticket id="t" rsc="web" ticket="site" loss-policy="stop"/>';
  const withMail = '<rsc_colocation id="c" rsc="web" with-rsc="mail" score="INFINITY"/>';
  t.notOk(waits('web', {}, failed('web')), 'a failure');
  t.notOk(waits('web', { transient: { n1: { shutdown: '1' } } }), 'a shutdown');
  t.notOk(waits('web', { attributes: { n1: { standby: 'on' } } }), 'standby');
  t.notOk(waits('web', { quorum: false }), 'lost quorum');
  t.notOk(waits('web', { resources: resources(meta('web', { 'target-role': 'Stopped' })) }), 'target-role');
  t.notOk(waits('web', { constraints: ORDER + ban('web') }), 'a ban');
  t.notOk(waits('web', { constraints: ORDER + ticket }), 'a lost ticket');
  t.notOk(waits('web', { constraints: ORDER + withMail + ban('mail') }), 'it follows a resource that must move');
  const afterMail = '<rsc_order id="o" first="mail" then="web"/>';
  t.notOk(waits('web', { constraints: ORDER + afterMail }, failed('mail')), "a failed resource's stop waits for it");
});

t.test('a constraint that does not apply to an instance is no cause', async (t) => {
  const promotable = `<clone id="webs">${meta('webs', { promotable: 'true', 'clone-max': 1 })}${primitive('web')}</clone>`;
  const ticket = '<rsc_ticket id="t" rsc="webs" rsc-role="Promoted" ticket="site" loss-policy="demote"/>';
  const situation = (constraint: string) => ({
    resources: GROUP + promotable,
    constraints: ORDER.replace('then="web"', 'then="webs"') + constraint,
  });
  t.ok(waits('web:0', situation(ticket)), 'a replica at a site without the ticket');
  t.notOk(waits('web:0', situation(ticket.replace('demote', 'stop'))), 'this policy stops replicas too');
  const primaryBan = ban('webs').replace('/>', ' role="Promoted"/>');
  t.ok(waits('web:0', situation(primaryBan)), 'a ban of the primary');
  const promoted = { active: { fs: 'n2', web: 'n1 promoted' }, transient: { n1: { 'master-web': '1' } } };
  t.ok(waits('web:0', { ...situation(''), ...promoted }), 'a primary without a constraint');
  t.notOk(waits('web:0', { ...situation(ticket), ...promoted }), 'the ticket applies to the primary');
  t.notOk(waits('web:0', { ...situation(primaryBan), ...promoted }), 'and so does the ban');
});

t.test("a bundle's rule is no cause for the primitive inside", async (t) => {
  const bundle = `<bundle id="b"><docker image="i"/><network control-port="3121"/>${primitive('web')}</bundle>`;
  const rule = '<rule id="r" score="-INFINITY"><expression id="e" attribute="app" operation="not_defined"/></rule>';
  const situation = {
    resources: GROUP + bundle,
    constraints: `${ORDER.replace('then="web"', 'then="b"')}<rsc_location id="l" rsc="b">${rule}</rsc_location>`,
    nodes: ['n1', 'n2', 'b-0'],
    attributes: { n1: { app: '1' } },
    active: { fs: 'n2', 'b-docker-0': 'n1', 'b-0': 'n1', web: 'b-0' },
  };
  const asBundle = (xml: string) =>
    xml
      .replace('<node id="3" uname="b-0"></node>', '')
      .replace('id="3" uname="b-0"', 'id="b-0" uname="b-0" remote_node="true"')
      .replace(/(<lrm_resource id="b-0".*)"Dummy"/, '$1"remote" container="b-docker-0"')
      .replace(/(<lrm_resource id="b-docker-0".*)provider=.*"Dummy"/, '$1provider="heartbeat" type="docker"');
  t.ok(waits('web:0', situation, asBundle));
});
