import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { defaultVotes } from '../../../../lib/corosync/votes.js';
import { type NodeCommand, predictOnNodes } from '../../../../lib/editing/impact/nodes.js';
import { type Impact, impactText, predict } from '../../../../lib/editing/impact.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../../harness/cib.js';
import { cibOf, type Situation } from '../../scheduler/placed.js';

const NOW = Date.UTC(2026, 0, 1);
const FENCED = { 'fencing-enabled': 'true' };
const never = (rsc: string, node: string): string =>
  `<rsc_location id="${rsc}-not-${node}" rsc="${rsc}" node="${node}" score="-INFINITY"/>`;
const sticky = (id: string): string => primitive(id, meta(id, { 'resource-stickiness': 100 }));

const BASE: Situation = {
  options: FENCED,
  resources: `${sticky('web') + sticky('ledger') + sticky('mail')}<primitive id="power" class="stonith" type="fence_apc"/>`,
  constraints: never('ledger', 'n1') + never('ledger', 'n2') + never('web', 'n2'),
  active: { web: 'n3', ledger: 'n3', mail: 'n1' },
};

function planOf(kind: NodeCommand['kind'], nodes: string, changes: Partial<Situation> = {}): Impact {
  const cluster = schedule(parseXml(cibOf({ ...BASE, ...changes })), { now: NOW });
  return predictOnNodes(cluster, { kind, nodes: nodes.split(' ') }, undefined).impact;
}

const linesOf = ({ effects }: Impact): string[] =>
  effects
    .filter(({ subject }) => subject !== 'power')
    .map(({ what, subject, from, to, blocked }) =>
      [what, subject, from, to, blocked && 'blocked'].filter(Boolean).join(' '),
    );

t.test('a node leaves', async (t) => {
  for (const [kind, first] of [
    ['stop', 'Shutdown'],
    ['terminate', 'Fence (reboot)'],
    ['off', 'Fence (off)'],
  ] as const) {
    const plan = planOf(kind, 'n3');
    t.same(linesOf(plan), [`${first} n3`, 'Stop ledger n3', 'Move web n3 n1'], kind);
    t.match(impactText(plan), /^Lasting outage: ledger\n/);
  }
  t.equal(planOf('stop', 'n1 n2 n3').outages, undefined, 'a stop of all nodes requests them');
  const inStandby = { attributes: { n1: { standby: 'on' }, n2: { standby: 'on' } }, active: { mail: 'n3' } };
  t.same(planOf('stop', 'n3', inStandby).outages, ['mail'], 'the last node that is not in standby');
  t.same(linesOf(planOf('stop', 'n3', { nodes: ['n1', 'n2', '!n3'] })), [], 'it has left already');
});

t.test('the action is that of the command', async (t) => {
  const options = { ...FENCED, 'fencing-action': 'off' };
  t.equal(linesOf(planOf('terminate', 'n3', { options }))[0], 'Fence (off) n3');
  t.equal(linesOf(planOf('reboot', 'n3', { options }))[0], 'Fence (reboot) n3');
});

t.test('a restart brings the services of the node back', async (t) => {
  const plan = planOf('restart', 'n3');
  t.same(linesOf(plan).sort(), ['Move web n3 n1', 'Restart ledger n3 n3', 'Shutdown n3']);
  t.equal(plan.outages, undefined);
});

const temporaryOf = (plan: Impact): string[] => linesOf({ ...plan, effects: plan.temporary ?? [] });

t.test('a plan shows the promotion that lasts only while the primary restarts', async (t) => {
  const plan = planOf('restart', 'n3', {
    options: { ...FENCED, 'shutdown-lock': 'true' },
    resources: `<clone id="dbs">${meta('dbs', { promotable: 'true' })}${primitive('db')}</clone><primitive id="power" class="stonith" type="fence_apc"/>`,
    constraints: '<rsc_location id="home" rsc="dbs" role="Promoted" node="n3" score="100"/>',
    active: { 'db:0': 'n2', 'db:1': 'n3 promoted' },
    attributes: { n1: { standby: 'on' }, n2: { 'master-db': '5' }, n3: { 'master-db': '10' } },
  });
  t.match(impactText(plan), /\nTemporary actions.*:\n {2}\* Promote +db:\d on n2\n/);
});

t.test('a plan shows what starts before the quorum is lost', async (t) => {
  t.same(temporaryOf(planOf('stop', 'n2 n3')), ['Start web n1']);
  t.same(temporaryOf(planOf('stop', 'n3')), []);
});

t.test('the quorum returns before the restarted nodes can run resources', async (t) => {
  const plan = planOf('restart', 'n2 n3', { constraints: '', active: { web: 'n1', ledger: 'n1', mail: 'n1' } });
  t.same(linesOf(plan).slice(2).sort(), ['Restart ledger n1 n1', 'Restart mail n1 n1', 'Restart web n1 n1']);
});

t.test('a confirmation starts what ran on the lost node', async (t) => {
  const plan = planOf('confirm', 'n3', { nodes: ['n1', 'n2', '!n3'] });
  t.same(linesOf(plan), ['Fence (confirmed) n3', 'Stop ledger n3', 'Move web n3 n1']);
});

t.test('a loss of quorum stops the services of the other nodes too', async (t) => {
  for (const kind of ['stop', 'reboot', 'terminate'] as const) {
    const cib = parseXml(cibOf({ ...BASE, nodes: ['n1', '!n2', 'n3'] }));
    cib.child('status')?.child('node_state', '2')?.set('expected', 'down');
    const plan = predictOnNodes(schedule(cib, { now: NOW }), { kind, nodes: ['n3'] }, undefined).impact;
    t.same(plan.outages?.toSorted(), ['ledger', 'mail', 'web'], kind);
    t.same(plan.notices, ['n1 will have no quorum (no-quorum-policy=stop)']);
  }
  const restart = planOf('restart', 'n2 n3');
  t.same(
    restart.effects.filter(({ subject }) => subject === 'mail').map(({ interrupts }) => interrupts),
    [true],
  );
  t.match(restart.notices, [/n1 will have no quorum during the restart/]);
});

t.test('shutdown-lock keeps services down after a stop, but not after a fencing', async (t) => {
  const options = { ...FENCED, 'shutdown-lock': 'true', 'shutdown-lock-limit': '10min' };
  const plan = planOf('stop', 'n3', { options });
  t.same(plan.outages?.toSorted(), ['ledger', 'web']);
  t.match(plan.notices, [/shutdown-lock keeps web, ledger on n3 until it returns, for at most 10m.*refresh web n3/]);
  t.same(planOf('terminate', 'n3', { options }).outages, ['ledger']);
  t.ok(linesOf(planOf('restart', 'n3', { options })).includes('Restart web n3 n3'));
});

t.test('services in maintenance mode outlast a stop, but not a fencing', async (t) => {
  const attributes = { n3: { maintenance: 'true' } };
  const plan = planOf('stop', 'n3', { attributes });
  t.same(linesOf(plan), ['Shutdown n3']);
  t.match(plan.notices, [/left running on n3: web, ledger; start the cluster there before .* n3 will be fenced/]);
  t.same(linesOf(planOf('restart', 'n3', { attributes })), ['Shutdown n3']);
  t.same(linesOf(planOf('reboot', 'n3', { attributes })), ['Fence (reboot) n3', 'Stop ledger n3', 'Move web n3 n1']);
});

t.test('a fencing that the scheduler cannot carry out is blocked', async (t) => {
  const plan = planOf('terminate', 'n3', { options: { ...FENCED, 'maintenance-mode': 'true' } });
  t.same(linesOf(plan), ['Fence (reboot) n3 blocked']);
  t.match(plan.stalled, /n3 cannot be fenced/);
});

const change = (before: Partial<Situation>, after: Partial<Situation>): Promise<Impact> =>
  predict(parseXml(cibOf({ ...BASE, ...before })), parseXml(cibOf({ ...BASE, ...after })), NOW);

t.test('only an outage of an enabled service is announced', async (t) => {
  t.same((await change({}, { attributes: { n3: { standby: 'on' } } })).outages, ['ledger']);
  const stopped = primitive('ledger', meta('ledger', { 'target-role': 'Stopped' }));
  const plan = await change({}, { resources: BASE.resources.replace(sticky('ledger'), stopped) });
  t.same([linesOf(plan), plan.outages], [['Stop ledger n3'], undefined]);
});

t.test('the end of maintenance mode says what was not monitored', async (t) => {
  const cluster = { options: { ...FENCED, 'maintenance-mode': 'true' } };
  const node = { attributes: { n1: { maintenance: 'true' } } };
  t.match((await change(cluster, {})).notices, [/^the state of web, ledger, mail was not monitored/]);
  t.match((await change(node, {})).notices, [/^the state of mail was not monitored/]);
  t.match((await change({ ...cluster, ...node }, node)).notices, [/^the state of web, ledger was not/]);
  t.equal((await change({}, cluster)).notices, undefined);
  t.equal((await change(node, node)).notices, undefined);
});

t.test('a lone survivor would not regain quorum after its restart', async (t) => {
  const lossOf = (kind: NodeCommand['kind'], peer: string, waitForAll: boolean) => {
    const situation = { nodes: ['n1', peer], resources: sticky('web'), active: { web: 'n1' } };
    const votes = { ...defaultVotes(['n1', 'n2']), twoNode: true, waitForAll };
    return predictOnNodes(schedule(parseXml(cibOf(situation)), { now: NOW }), { kind, nodes: ['n1'] }, votes)
      .lastingLoss;
  };
  t.equal(lossOf('restart', '!n2', true), 'n1 would not regain quorum after the restart');
  t.same(
    [lossOf('restart', 'n2', true), lossOf('restart', '!n2', false), lossOf('stop', '!n2', true)],
    Array(3).fill(undefined),
  );
});
