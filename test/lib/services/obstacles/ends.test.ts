/** Classic outages: their cause in `why` and the status, and a fix that removes no protection. */
import t from 'tap';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { causesOf } from '../../../../lib/services/find-causes.js';
import { type Requirement, toRun, toStart } from '../../../../lib/services/requirements.js';
import { unmet } from '../../../../lib/services/unmet.js';
import { findNotices, nodeNotices, statusNotices } from '../../../../lib/status/notices.js';
import { briefText } from '../../../../lib/why/brief.js';
import { explain } from '../../../../lib/why/explain.js';
import { pcsCommand } from '../../../../tools/pcs/resource/why.js';
import { meta, primitive } from '../../../harness/cib.js';
import { type Incident, incidentCib, NOW, scheduled } from '../../scheduler/history.js';

const x = primitive('x');
const parameter = (name: string, value: string): string =>
  `<instance_attributes id="p-${name}"><nvpair id="v-${name}" name="${name}" value="${value}"/></instance_attributes>`;
const ping = (more = ''): string =>
  `<clone id="pings">${more}<primitive id="gw" class="ocf" provider="pacemaker" type="ping">${parameter('host_list', '192.0.2.1')}</primitive></clone>`;
const CONNECTED = `<rsc_location id="net" rsc="x"><rule id="r" score="-INFINITY" boolean-op="or">
  <expression id="e1" attribute="pingd" operation="not_defined"/><expression id="e2" attribute="pingd" operation="lte" value="0"/></rule></rsc_location>`;
const device = (hosts: string, more = ''): string =>
  `<primitive id="power" class="stonith" type="fence_lab">${parameter('pcmk_host_list', hosts)}${more}</primitive>`;
const LOST = {
  options: { 'fencing-enabled': 'true' },
  active: { x: 'n3' },
  states: { n3: { in_ccm: 'false', crmd: 'offline' } },
};
const onFail = (task: string, policy: string): string =>
  primitive('x', `<operations><op id="op" name="${task}" interval="0" on-fail="${policy}"/></operations>`);
const FAILED_STANDBY: Incident = {
  nodes: ['n1'],
  resources: onFail('start', 'standby'),
  operations: [['x', 'start', 'n1', 1]],
};
const DBS = `<clone id="dbs">${meta('dbs', { promotable: 'true' })}${primitive('db')}</clone>`;
const BLOCKED_STOP: Incident = {
  resources: DBS + x,
  active: { x: 'n1', db: 'n2' },
  transient: { n1: { shutdown: '1' } },
  constraints: `<rsc_colocation id="c" rsc="x" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="down" first="dbs" first-action="demote" then="x" then-action="stop" symmetrical="false"/>`,
};
const TICKET = { resources: x, constraints: '<rsc_ticket id="t" rsc="x" ticket="site"/>' };
const REVOKED = { ...TICKET, status: '<tickets><ticket_state id="site" granted="false"/></tickets>' };
const ticketState = (attributes: string): Incident => ({
  ...TICKET,
  status: `<tickets><ticket_state granted="false" ${attributes}/></tickets>`,
});
const OF_BOOTH = 'id="site" owner="0" expires="0" term="3"';
const ban = (id: string, more = ''): string => `<rsc_location id="${id}" rsc="x" node="n1" score="-INFINITY"${more}/>`;

const CASES: Readonly<Record<string, readonly [Incident, cause: string, fix: string | undefined]>> = {
  'a lost gateway': [
    {
      nodes: ['n1'],
      resources: x + ping(),
      constraints: CONNECTED,
      active: { gw: 'n1' },
      transient: { n1: { pingd: '0' } },
    },
    'here pingd=0, set by gw, which tests 192.0.2.1',
    'restore the connection from n1 to 192.0.2.1, which gw tests; then x would run on n1',
  ],
  'a ping that has no result yet': [
    { nodes: ['n1'], resources: x + ping(), constraints: CONNECTED, active: { gw: 'n1' } },
    'pingd is not set by gw',
    'wait until gw has set pingd on n1, or find out why it does not; then x would run on n1',
  ],
  'a stopped ping': [
    { nodes: ['n1'], resources: x + ping(meta('pings', { 'target-role': 'Stopped' })), constraints: CONNECTED },
    'pingd is not set by gw',
    'crm resource start pings',
  ],
  'no device for a node': [
    { ...LOST, resources: x + device('n1 n2') },
    'n3 cannot be fenced: no working device has it as a target (tried power)',
    'give n3 a fence device. Or power n3 off, then run `stonith_admin --confirm n3`',
  ],
  'a disabled device': [
    { ...LOST, resources: x + device('n3', meta('power', { 'target-role': 'Stopped' })) },
    'its fence device power is disabled',
    'crm resource start power',
  ],
  'no device at all': [
    { nodes: ['n1'], resources: x, options: LOST.options },
    'no fencing device is configured',
    'configure a fence device for each node; then x would run on n1',
  ],
  'a standby after a failure': [
    FAILED_STANDBY,
    'in standby after a failure of x',
    'correct that error, then run `crm resource cleanup x n1`',
  ],
  'a failed stop without fencing': [
    { resources: x, operations: [['x', 'stop', 'n1', 1]] },
    'x is blocked after a failure',
    'correct that error, then run `crm resource cleanup x n1`',
  ],
  'a fatal error': [
    { resources: x, operations: [['x', 'start', 'n2', 6]] },
    'a fatal error bans x from all nodes',
    'correct that error, then run `crm resource cleanup x n2`',
  ],
  'a blocked stop': [
    BLOCKED_STOP,
    'x cannot stop before demote of dbs, which is not scheduled (constraint down), so the shutdown of n1 waits too',
    'stop x by hand on n1, then run `crm resource refresh x`',
  ],
  'a revoked ticket': [
    REVOKED,
    'ticket site is not granted (constraint t)\n',
    'make sure that no other site has the ticket site, then run `crm --force site ticket grant site`',
  ],
  "booth's ticket": [
    ticketState(OF_BOOTH),
    'ticket site is not granted',
    'make sure that no other site has the ticket site, then run `booth grant site`',
  ],
  'the ticket of a named booth': [
    ticketState(`${OF_BOOTH} booth-cfg-name="geo"`),
    'ticket site is not granted',
    'make sure that no other site has the ticket site, then run `booth grant -c geo site`',
  ],
  'a ticket that booth has not yet written': [
    { ...TICKET, resources: `${x}<primitive id="b" class="ocf" provider="pacemaker" type="booth-site"/>` },
    'has never had it',
    'make sure that no other site has the ticket site, then run `booth grant site`',
  ],
  'a ticket that may be misspelt': [
    ticketState('id="sites"'),
    'has never had it',
    'make sure that site is not a misspelling of sites, and that no other site has the ticket site, then run `crm --force site ticket grant site`',
  ],
  'a ban of the configuration': [{ nodes: ['n1'], resources: x, constraints: ban('arbiter') }, 'arbiter', undefined],
  'an anti-colocation': [
    {
      nodes: ['n1'],
      resources: x + primitive('y'),
      constraints: '<rsc_colocation id="apart" rsc="x" with-rsc="y" score="-INFINITY"/>',
    },
    'apart',
    undefined,
  ],
  'an opt-in cluster': [{ resources: x, options: { 'symmetric-cluster': 'false' } }, 'no constraint allows', undefined],
};

const fixIn = (text: string): string | undefined => /^Fix: +(.*)/m.exec(text)?.[1];

for (const [name, [incident, cause, fix]] of Object.entries(CASES))
  t.test(name, async (t) => {
    const text = briefText(explain(scheduled(incident), 'x'), 1000 * NOW);
    t.match(text, cause);
    t.equal(fixIn(text), fix, text);
  });

t.test('a device that cannot select its target is named', async (t) => {
  const resources = x + device('n1 n2 n3').replace('fence_lab', 'fence_ipmilan');
  const { cib } = scheduled({ resources, options: LOST.options });
  const cluster = schedule(cib, { now: 1000 * NOW, safeguards: true, explain: true });
  t.match(
    briefText(explain(cluster, 'x'), 1000 * NOW),
    'but power switches one machine whichever node is to be fenced',
  );
});

t.test('pcs grants a ticket through booth only if booth manages it', async (t) => {
  const commandFor = (incident: Incident) =>
    explain(scheduled(incident), 'x', undefined, { commandOf: pcsCommand }).remedy?.command;
  t.equal(commandFor(REVOKED), 'crm_ticket --ticket site --grant --force');
  t.equal(commandFor(ticketState(`${OF_BOOTH} booth-cfg-name="geo"`)), 'pcs booth ticket grant site --name geo');
});

t.test('the full answer and the web UI name the repair too', async (t) => {
  const changeFor = (incident: Incident) => explain(scheduled(incident), 'x').remedy?.change;
  t.equal(
    changeFor({ nodes: ['n1'], resources: x, constraints: ban('x-unfinished') }),
    'give the copy x parameters of its own, then remove the location constraint x-unfinished',
  );
});

t.test('a double run is ended by hand', async (t) => {
  const cib = incidentCib({
    resources: primitive('x', meta('x', { 'multiple-active': 'block' })),
    active: { x: 'n1', z: 'n2' },
  });
  for (const each of cib.walk()) if (each.id === 'z') each.set('id', 'x');
  const cluster = schedule(cib, { now: 1000 * NOW, explain: true });
  const fix = 'stop x by hand on all but one of n1, n2, then run `crm resource refresh x`';
  t.equal(fixIn(briefText(explain(cluster, 'x'), 1000 * NOW)), fix);
  t.same(statusNotices(cluster), [`x is still active on n1, n2 at once. To end this, ${fix}.`]);
});

t.test('the status has the obstacles that its lists do not show', async (t) => {
  t.match(statusNotices(scheduled({ ...LOST, resources: x + device('n1 n2') })), [
    /^n3 cannot be fenced.*power n3 off, then/,
  ]);
  t.same(statusNotices(scheduled({ ...LOST, resources: x + device('n1 n2 n3') })), []);
  t.match(statusNotices(scheduled(BLOCKED_STOP)), [/shutdown of n1 waits too.*crm resource refresh x/]);
  t.match(findNotices(incidentCib(FAILED_STANDBY), 1000 * NOW, pcsCommand), [/pcs resource cleanup x node=n1/]);
  t.match(nodeNotices(incidentCib(FAILED_STANDBY), ['n1'], 1000 * NOW), [/^n1 stays in standby.*cleanup x n1/]);
});

t.test('a ticket that the cluster has never had excuses only a new resource', async (t) => {
  const isExcused = (incident: Incident, requirement: Requirement): boolean =>
    unmet(scheduled(incident), [requirement]).outages.length === 0;
  t.same(
    [isExcused(TICKET, toRun('x')), isExcused(TICKET, toStart('x')), isExcused(REVOKED, toRun('x'))],
    [false, true, true],
  );
});

t.test('a cause names the element that sets it', async (t) => {
  const cluster = scheduled({
    nodes: ['n1'],
    resources: x,
    constraints: ban('arbiter'),
    attributes: { n1: { standby: 'on' } },
  });
  const elements = causesOf(cluster, 'x').map(({ setBy }) => [...cluster.cib.walk()].find(({ id }) => id === setBy));
  t.same(
    elements.map((each) => each?.get('name') ?? each?.id),
    ['standby', 'arbiter'],
  );
});
