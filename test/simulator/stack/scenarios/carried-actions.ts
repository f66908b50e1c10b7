/** The DC calculates while actions run. `ties.ts` has the actions that must wait for them. */
import assert from 'node:assert/strict';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { CONTAINER, OPERATION_TIMEOUT_MS, REMOTE, service } from '../configuration.js';
import { PLAIN } from '../features.js';
import type { Selection } from '../long-actions.js';
import { failService } from '../long-faults.js';
import { merge, metaAttributes, move, parameter, refresh, standby, targetRole } from '../operator.js';
import type { Settings } from '../options.js';
import type { Run } from '../run.js';
import { OUTAGE_DEADLINE_MS } from '../timings.js';
import { after, apply, beginLongAction, LONG_TIMINGS, logOf, place, rolesOf, type Scenario } from './steps.js';

const LONG = { timings: LONG_TIMINGS, hasExtra: true };
const ONE_SLOT = { ...LONG, options: { ...PLAIN.options, 'batch-limit': 1 } };
/** Less than `fencing-timeout`. */
const SLOW_DEVICE_MS = 45_000;
const CLUSTER_DELAY_MS = 60_000;

const restartSlowly = (run: Run, selection: Selection & { readonly resource: string }) =>
  beginLongAction(run, selection, () => void run.site.change(run.site.dc, parameter(selection.resource, 1)));

const count = (log: readonly string[], line: RegExp): number => log.filter((text) => line.test(text)).length;

/** `x` loses its node during the long start of another resource. */
const losesNodeDuringStartOf = (resource: string, isDcLost = false): Scenario => ({
  features: LONG,
  async play(run) {
    const [dc, busy, other] = rolesOf(run.site);
    await place(run, resource, busy);
    await place(run, 'x', isDcLost ? dc : other);
    await restartSlowly(run, { resource, task: 'start' });
    failService(run, 'x', true);
    await run.recover();
  },
});

/** The DC is lost during a long action on another node. The action that needs its slot must wait, and then run. */
const formerDcFills = (options: Settings, selection: Selection & { readonly resource: string }): Scenario => ({
  features: { ...LONG, hasVm: true, options: { ...PLAIN.options, ...options } },
  async play(run) {
    const { site, faults } = run;
    const [dc, busy, other] = rolesOf(site);
    for (const id of ['a', 'fence']) await place(run, id, other);
    await apply(run, metaAttributes('x', { 'allow-migrate': 'true' }));
    for (const id of ['vm', 'x']) await place(run, id, busy);
    const moves = selection.task === 'migrate_to';
    const change = (id: string) => void site.change(site.dc, moves ? move(id, other) : parameter(id, 1));
    const { endsAt } = await beginLongAction(run, selection, () => change(selection.resource));
    faults.rebootsFencedNodes = false;
    faults.crash(dc.name);
    await run.until('the DC is fenced', () => site.power.switched.length > 0);
    await run.pass(5000);
    change('x');
    const next = /execution of (?:stop|migrate_to) operation for x/;
    assert.doesNotMatch(await logOf(run, endsAt - site.timeline.now - 1000), next, 'the limit is exceeded');
    assert.match(await logOf(run, 20_000), next);
  },
});

/** `p` loses its node during the long start of its client `q`. Whatever `disturb` does, `q` must restart. */
const owesRestart = (disturb: (run: Run, dc: Member) => Promise<void>): Scenario => ({
  features: { ...LONG, nodes: 5 },
  async play(run) {
    const { site, faults } = run;
    const [dc, other, victim] = rolesOf(site);
    const pair = ['p', 'q'].map((id) => service(site.configuration, id));
    await apply(run, merge('resources', `<resources>${pair.join('')}</resources>`));
    await apply(run, merge('constraints', '<rsc_order id="p-q" first="p" then="q"/>'));
    const next = `<rsc_location id="p-next" rsc="p" node="${other.name}" score="4000"/>`;
    for (const request of [move('p', victim), move('q', other), merge('constraints', next)]) await apply(run, request);
    faults.rebootsFencedNodes = false;
    const { endsAt } = await restartSlowly(run, { resource: 'q', task: 'start' });
    faults.crash(victim.name);
    await disturb(run, dc);
    const log = await logOf(run, endsAt - site.timeline.now + 2 * OUTAGE_DEADLINE_MS);
    const sequence = [...log.matchAll(/execution of (start|stop) operation for q /g)]
      .map(([, task]) => task)
      .join(', ');
    assert(sequence === 'stop, start', `the sequence is: ${sequence}`);
    refresh(site, 'q');
    assert.doesNotMatch(await logOf(run, 10_000), /stop operation for q/, 'the restart is owed only once');
  },
});

/** The node of `a` shuts down, and must wait for a long action. `x` runs elsewhere, and stops before `a`. */
const outlastsEscalation = (resource: string, task = 'stop'): Scenario => ({
  features: { ...LONG, options: { ...PLAIN.options, 'shutdown-escalation': '30s' } },
  async play(run) {
    const { site } = run;
    const [, other, leaving] = rolesOf(site);
    await place(run, 'a', leaving);
    await place(run, 'x', other);
    await apply(run, merge('constraints', '<rsc_order id="a-x" first="a" then="x"/>'));
    const shutDown = () => site.machines.get(leaving.id)?.shutDown();
    if (task === 'stop') await beginLongAction(run, { resource, task }, shutDown);
    else await restartSlowly(run, { resource, task }).then(shutDown);
    await run.pass(35_000);
    assert(!site.longActions.areOver, 'the action outlasts shutdown-escalation');
    await run.until('the node has shut down', () => !site.machines.has(leaving.id));
    assert.doesNotMatch(site.log.join('\n'), /Could not shut down in time/, 'the shutdown has not escalated');
    assert.deepEqual(site.power.switched, []);
  },
});

export const CARRIED_ACTIONS: Readonly<Record<string, Scenario>> = {
  'a service recovers from the loss of its node during a long start': losesNodeDuringStartOf('a'),
  'a service recovers from the loss of the DC during a long start': losesNodeDuringStartOf('a', true),
  'a service recovers from the loss of its node during the long start of the fence device':
    losesNodeDuringStartOf('fence'),
  "a former DC's action counts against batch-limit": formerDcFills(
    { 'batch-limit': 1 },
    { resource: 'vm', task: 'start' },
  ),
  "a former DC's action counts against its node's limit": formerDcFills(
    { 'node-action-limit': 1 },
    { resource: 'vm', task: 'start' },
  ),
  "a former DC's migration counts against migration-limit": formerDcFills(
    { 'migration-limit': 1 },
    { resource: 'vm', task: 'migrate_to' },
  ),
  "a service does not stop for a move to a node that a former DC's action fills": {
    features: { ...LONG, options: { ...PLAIN.options, 'node-action-limit': 1, 'transition-delay': '3s' } },
    async play(run) {
      const { site, faults } = run;
      const [dc, busy, other] = rolesOf(site);
      for (const id of ['x', 'fence']) await place(run, id, other);
      await place(run, 'a', busy);
      const { endsAt } = await restartSlowly(run, { resource: 'a', task: 'start' });
      void site.change(site.dc, move('x', busy));
      await run.pass(500);
      faults.rebootsFencedNodes = false;
      faults.crash(dc.name);
      assert.doesNotMatch(
        await logOf(run, endsAt - site.timeline.now - 1000),
        /stop operation for x/,
        'x is interrupted',
      );
      await run.until('x has moved', () => site.reality.of(busy.name).has('x'), OUTAGE_DEADLINE_MS);
    },
  },
  'a notification that a slow start delays does not name a fenced node as active': {
    features: { timings: LONG_TIMINGS, promotionScores: [30, 20, 10], promotableMeta: { notify: 'true' } },
    async play(run) {
      const { site, faults } = run;
      const [, victim, busy] = rolesOf(site);
      await apply(run, standby(busy, true));
      await beginLongAction(
        run,
        { resource: 'db', task: 'start' },
        () => void site.change(site.dc, standby(busy, false)),
      );
      faults.rebootsFencedNodes = false;
      faults.crash(victim.name);
      await run.pass(OUTAGE_DEADLINE_MS);
      const told: Readonly<Record<string, string>>[] = [];
      site.reality.onEnd((_, { action, parameters }) => {
        if (action === 'notify' && parameters['CRM_meta_notify_key_operation'] === 'running') told.push(parameters);
      });
      await run.until('the start has ended', () => site.longActions.areOver);
      await run.pass(5000);
      assert.equal(told.length, 2, 'both remaining instances are notified');
      for (const parameters of told) {
        const list = (name: string) => (parameters[`CRM_meta_notify_${name}`] ?? '').split(' ').filter(Boolean);
        for (const state of ['active', 'promoted', 'unpromoted', 'master', 'slave']) {
          assert(!list(`${state}_uname`).includes(victim.name), `${victim.name} is ${state}`);
          assert.equal(list(`${state}_resource`).length, list(`${state}_uname`).length);
        }
        assert.deepEqual([list('active_uname').length, list('start_uname')], [1, [busy.name]]);
      }
    },
  },
  'a fencing and its retry need no free slot': {
    features: ONE_SLOT,
    async play(run) {
      const { site, faults } = run;
      const [, busy, victim] = rolesOf(site);
      await place(run, 'fence', busy);
      await restartSlowly(run, { resource: 'fence', task: 'start' });
      site.switchFaults.failing = 1;
      faults.crash(victim.name);
      const hasFailed = () => count(site.log, /Stonith failed/) > 0;
      await run.until('the fencing has failed', hasFailed, OUTAGE_DEADLINE_MS);
      site.switchFaults.failing = 0;
      await run.until('the retry has succeeded', () => site.power.switched.length > 0, OUTAGE_DEADLINE_MS);
      await run.recover();
    },
  },
  'the stops for a shutdown wait for only half of shutdown-escalation': {
    features: { ...LONG, options: { ...PLAIN.options, 'shutdown-escalation': '60s' } },
    async play(run) {
      const { site } = run;
      const [, busy, leaving] = rolesOf(site);
      await place(run, 'a', busy);
      await apply(run, merge('constraints', '<rsc_order id="a-x" first="a" then="x" kind="Optional"/>'));
      await place(run, 'x', leaving);
      await restartSlowly(run, { resource: 'a', task: 'start' });
      site.machines.get(leaving.id)?.shutDown();
      await run.pass(20_000);
      assert.deepEqual(site.reality.places('x'), [leaving.name], 'x runs while its start must wait');
      await run.until('the node has shut down', () => !site.machines.has(leaving.id), 25_000);
      assert.deepEqual(site.power.switched, []);
    },
  },
  'a slow fencing is carried over, and not repeated': {
    features: LONG,
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      await place(run, 'x', dc);
      faults.rebootsFencedNodes = false;
      site.power.answerDelay = SLOW_DEVICE_MS;
      faults.crash(victim.name);
      await run.until('the device has switched', () => site.power.switched.length > 0);
      void site.change(site.dc, targetRole('x', 'Stopped'));
      const during = await logOf(run, SLOW_DEVICE_MS - 5000);
      assert.match(during, /Result of stop operation for x/);
      assert.deepEqual(site.reality.places('a'), []);
      await run.until('a has recovered', () => site.reality.places('a').length > 0, OUTAGE_DEADLINE_MS);
      assert.equal(count(site.log, /Requesting fencing/), 1, 'the fencing is requested once');
    },
  },
  'a slow unfencing is carried over, and the starts on its node wait': {
    features: { ...LONG, fencing: 'disk', clone: {} },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      await place(run, 'x', dc);
      faults.rebootsFencedNodes = false;
      faults.crash(victim.name);
      await run.pass(OUTAGE_DEADLINE_MS);
      const begin = site.log.length;
      site.power.answerDelay = SLOW_DEVICE_MS;
      site.boot(victim);
      await run.until('the device has switched', () => !site.reality.revoked.has(victim.name));
      void site.change(site.dc, targetRole('x', 'Stopped'));
      await run.pass(SLOW_DEVICE_MS - 5000);
      assert(!site.reality.of(victim.name).has('c'), 'c has not waited');
      await run.until('c has started', () => site.reality.of(victim.name).has('c'));
      assert.equal(count(site.log.slice(begin), /Requesting fencing/), 1, 'the unfencing is requested once');
    },
  },
  'a carried action keeps its deadline': {
    features: LONG,
    async play(run) {
      const { site, faults, oracle } = run;
      const [dc, busy] = rolesOf(site);
      await place(run, 'a', busy);
      await place(run, 'x', dc);
      await restartSlowly(run, { resource: 'a', task: 'start' });
      const dueAt = site.timeline.now + LONG_TIMINGS.longAction + OPERATION_TIMEOUT_MS + CLUSTER_DELAY_MS;
      oracle.allowsLostResults = true;
      faults.hang(busy, ['executor']);
      await run.pass(100_000);
      failService(run, 'x', false);
      assert.doesNotMatch(await logOf(run, dueAt - site.timeline.now - 2000), /did not send start result/);
      assert(/did not send start result/.test(await logOf(run, 4000)), 'the start is overdue');
    },
  },
  'a primary without stickiness that loses its remote node keeps its successor': {
    features: { remote: 'movable', promotionScores: [30, 20, 10, 10] },
    async play(run) {
      const { site, faults } = run;
      const lead = `<rsc_location id="lead" rsc="db-clone" role="Promoted" node="${REMOTE}" score="500"/>`;
      await apply(run, merge('constraints', lead));
      assert.equal(site.reality.of(REMOTE).get('db'), 'promoted');
      faults.rebootsFencedNodes = false;
      faults.crash(REMOTE);
      const log = (await logOf(run, 600_000)).split('\n');
      assert.equal(count(log, /execution of demote operation for db on node/), 0, 'the successor is not demoted');
      assert.equal(count(log, /execution of promote operation for db/), 1, 'the successor is promoted once');
    },
  },
  'a service recovers while the connection to a fenced remote node is tried': {
    features: { remote: 'movable', hasExtra: true },
    async play(run) {
      const { site, faults } = run;
      faults.rebootsFencedNodes = false;
      faults.crash(REMOTE);
      await run.until('the remote node is fenced', () => site.power.switched.length > 0);
      await run.until('r has recovered', () => site.reality.places('r').length > 0, 15_000);
    },
  },
  'a dependant that is not critical stays stopped at its threshold, also during a slow probe': {
    features: {
      timings: LONG_TIMINGS,
      hasExtra: true,
      resourceDefaults: { critical: 'false', 'migration-threshold': 1, 'failure-timeout': '0' },
    },
    async play(run) {
      const { site } = run;
      const home = site.reality.places('a');
      await beginLongAction(run, { resource: 'x', task: 'probe' }, () => refresh(site, 'x'));
      failService(run, 'b', false);
      await run.until('the probe has ended', () => site.longActions.areOver && site.isIdle);
      assert.deepEqual([site.reality.places('a'), site.reality.places('b')], [home, []]);
    },
  },
  "a guest does not count as fenced during its container's probe": {
    // Otherwise the fencing follows the stop of the connection, which waits for the probe.
    features: { ...LONG, guest: { 'allow-migrate': 'true', 'remote-allow-migrate': 'true' } },
    async play(run) {
      const { site } = run;
      const [, host, other] = rolesOf(site);
      await place(run, CONTAINER, host);
      await beginLongAction(run, { resource: CONTAINER, task: 'probe' }, () => refresh(site, CONTAINER, host));
      for (const id of [CONTAINER, 'w']) void site.change(site.dc, move(id, other));
      await run.until('the probe has ended', () => site.longActions.areOver && site.isIdle);
      assert.deepEqual(site.reality.places('w'), [other.name]);
    },
  },
  'the slow start of a connection does not revive its old failure': {
    features: { remote: 'movable', resourceDefaults: { 'failure-timeout': '0' } },
    async play(run) {
      const { site, faults } = run;
      const [dc, first, second] = rolesOf(site);
      const isServing = () => site.isIdle && site.reality.of(REMOTE).has('r');
      await apply(
        run,
        merge('constraints', `<rsc_location id="ban" rsc="${REMOTE}" node="${dc.name}" score="-INFINITY"/>`),
      );
      await apply(run, move(REMOTE, first));
      faults.rebootsFencedNodes = false;
      site.power.answerDelay = 3000;
      faults.crash(REMOTE);
      await run.until('the remote node is fenced', () => site.power.switched.length > 0);
      // It recovers elsewhere, so only the stop follows the failure in the first host's history.
      void site.change(site.dc, move(REMOTE, second));
      site.remote.boot();
      await run.until('r is back', isServing);
      site.remote.daemon?.freeze();
      faults.crash(second.name);
      await run.until('the connection starts where it has failed', () => site.remote.lastHost === first.name);
      await run.pass(5000);
      site.remote.daemon?.thaw();
      await run.pass(OUTAGE_DEADLINE_MS);
      assert(site.remote.isUp, 'the remote node is not fenced again');
      assert(site.remote.isConnectedTo(first.name));
    },
  },
  'a parameter change restarts a resource in a guest that has migrated': {
    features: { guest: { 'allow-migrate': 'true' } },
    async play(run) {
      const { site } = run;
      await place(run, CONTAINER, site.nodelist.find(({ name }) => !site.reality.of(name).has(CONTAINER)) as Member);
      void site.change(site.dc, parameter('w', 1));
      assert(/Result of start operation for w/.test(await logOf(run, 10_000)), 'w has restarted');
    },
  },
  "dependants restart after the loss of their prerequisite's node, although one stops slowly": {
    features: LONG,
    async play(run) {
      const { site, faults } = run;
      const [dc, other, victim] = rolesOf(site);
      const chain = ['p', 'q', 'z'].map((id) => service(site.configuration, id));
      const orders = '<rsc_order id="p-q" first="p" then="q"/><rsc_order id="q-z" first="q" then="z"/>';
      await apply(run, merge('resources', `<resources>${chain.join('')}</resources>`));
      await apply(run, merge('constraints', `<constraints>${orders}</constraints>`));
      for (const request of [move('p', victim), move('q', other), move('z', dc)]) await apply(run, request);
      faults.rebootsFencedNodes = false;
      const { endsAt } = await beginLongAction(run, { resource: 'z', task: 'stop' }, () => faults.crash(victim.name));
      await run.pass(15_000);
      void site.change(site.dc, targetRole('x', 'Stopped'));
      const log = await logOf(run, endsAt - site.timeline.now + OUTAGE_DEADLINE_MS);
      const actions = [...log.matchAll(/execution of (start|stop) operation for ([pqz]) /g)];
      const sequence = actions.map(([, task, id]) => `${task} ${id}`).join(', ');
      assert(/^(?:stop q, start p|start p, stop q), start q, start z$/.test(sequence), `the sequence is: ${sequence}`);
    },
  },
  'a database recovers during the long start of its client, which the next DC restarts': {
    features: LONG,
    async play(run) {
      const { site, faults } = run;
      const [dc, other, victim] = rolesOf(site);
      const pair = ['p', 'q'].map((id) => service(site.configuration, id));
      await apply(run, merge('resources', `<resources>${pair.join('')}</resources>`));
      await apply(run, merge('constraints', '<rsc_order id="p-q" first="p" then="q"/>'));
      const next = `<rsc_location id="p-next" rsc="p" node="${other.name}" score="5000"/>`;
      for (const request of [move('p', victim), move('q', other), merge('constraints', next)])
        await apply(run, request);
      faults.rebootsFencedNodes = false;
      const { endsAt } = await restartSlowly(run, { resource: 'q', task: 'start' });
      faults.crash(victim.name);
      await run.until('p has recovered', () => site.reality.places('p').includes(other.name), OUTAGE_DEADLINE_MS);
      void site.change(site.dc, move('p', other));
      site.boot(victim);
      await run.pass(20_000);
      faults.crash(dc.name);
      assert(site.timeline.now < endsAt, 'the start is still running');
      const log = await logOf(run, endsAt - site.timeline.now + 2 * OUTAGE_DEADLINE_MS);
      const actions = [...log.matchAll(/execution of (start|stop) operation for ([pq]) /g)];
      const sequence = actions.map(([, task, id]) => `${task} ${id}`).join(', ');
      assert(sequence === 'stop q, start q', `the sequence is: ${sequence}`);
    },
  },
  'the restart of a client survives its refresh': owesRestart(async (run) => {
    await run.until('p has recovered', () => run.site.reality.places('p').length > 0, OUTAGE_DEADLINE_MS);
    // Its start ends, and no calculation sees that before the history is erased.
    after(run.site, /Result of start operation for q/, () => refresh(run.site, 'q'));
  }),
  'the restart of a client survives the loss of the DC that orders the recovery': owesRestart(async (run, dc) => {
    const { site } = run;
    const cib = site.machines.get(dc.id)?.processes.get('cib');
    // The DC's CIB manager is slow just then, so an order that does not wait for its write overtakes it.
    after(site, /Asking .* to execute p_start_0/, () => cib?.freeze());
    await run.until('p starts', () => site.reality.places('p').length > 0, OUTAGE_DEADLINE_MS);
    run.faults.crash(dc.name);
  }),
  'a shutdown outlasts shutdown-escalation for the stop of its own resource': outlastsEscalation('a'),
  'a shutdown outlasts shutdown-escalation for the stop of a dependant elsewhere': outlastsEscalation('x'),
  'a shutdown outlasts shutdown-escalation for a start that was running': outlastsEscalation('a', 'start'),
};
