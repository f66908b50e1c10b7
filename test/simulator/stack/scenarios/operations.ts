import assert from 'node:assert/strict';
import { meta, pairs } from '../../../harness/cib.js';
import { clearFailCounts, merge, move, parameter, refresh, remove, standby, targetRole, ticket } from '../operator.js';
import type { Run } from '../run.js';
import { OUTAGE_DEADLINE_MS } from '../timings.js';
import { after, logOf, nodeOf, place, rolesOf, type Scenario, slowDown, untilPerforming } from './steps.js';

export const OPERATIONS: Readonly<Record<string, Scenario>> = {
  'a resource that is deleted after a refresh is stopped with its parameters': {
    features: { hasExtra: true },
    async play(run) {
      const { site } = run;
      void site.change(site.dc, parameter('x', 1));
      await run.pass(5000);
      // Like Filesystem without its device.
      site.fault = (_, { resource, parameters }) => resource === 'x' && parameters['state'] === undefined;
      refresh(site, 'x');
      await run.pass(5000);
      void site.change(site.dc, remove('primitive', 'x'));
      await run.pass(20_000);
      assert.deepEqual(site.reality.places('x'), []);
    },
  },
  'a fail count whose history was refreshed expires on time': {
    features: { resourceDefaults: { 'failure-timeout': '45s', 'migration-threshold': 1 } },
    async play(run) {
      const { site } = run;
      const [, , host] = rolesOf(site);
      await place(run, 'a', host);
      run.oracle.checksDependencies = false;
      site.reality.set(host.name, 'a', undefined);
      await run.pass(20_000);
      assert.equal(site.reality.of(host.name).has('a'), false);
      refresh(site, 'a', host);
      await run.pass(50_000);
      assert.deepEqual(site.reality.places('a'), [host.name], 'a returns to its node');
    },
  },
  'a shutdown lock that expires while its node joins is cleared': {
    features: { options: { 'shutdown-lock': 'true', 'shutdown-lock-limit': '20s', 'transition-delay': '8s' } },
    async play(run) {
      const { site } = run;
      const [, , host] = rolesOf(site);
      await place(run, 'a', host);
      await run.pass(10_000);
      site.machines.get(host.id)?.shutDown();
      await run.pass(15_000);
      site.boot(host);
      await run.pass(40_000);
      await run.oracle.checkIdle();
    },
  },
  'a refresh that cancels the first run of a monitor holds up no transition': {
    async play(run) {
      const { site } = run;
      after(site, /execution of monitor operation for b/, () => refresh(site, 'b'));
      void site.change(site.dc, parameter('b', 1));
      const log = await logOf(run, 10_000);
      // The monitor can be started again before the node's history is erased, and then takes the probe's place.
      assert.match(
        log,
        /start operation for b[\s\S]*for b on \w+: Cancelled[\s\S]*(probe|monitor) operation for b on \w+: OK/,
      );
      assert(site.isIdle);
    },
  },
  'a refresh that crosses the first result of a monitor leaves the resource monitored': {
    features: { options: { 'transition-delay': '1s' } },
    async play(run) {
      const { site } = run;
      let isDue = true;
      site.reality.onEnd((_, { resource, interval }) => {
        if (resource !== 'b' || interval === 0 || !isDue) return;
        isDue = false;
        refresh(site, 'b');
      });
      void site.change(site.dc, parameter('b', 1));
      await run.until('b has restarted', () => !isDue);
      await run.recover();
    },
  },
  'a target that was cut off when a migration began is probed after the source has rebooted': {
    features: { hasVm: true },
    async play(run) {
      const { site, faults } = run;
      const [source, , target] = rolesOf(site);
      await place(run, 'vm', source);
      await run.pass(2000);
      slowDown(site, 'vm', 'migrate_to');
      void site.change(site.dc, move('vm', target));
      // The target returns before it is fenced.
      site.switchFaults.failing = 1;
      // The DC has yet to notice the loss when it orders the migration.
      after(site, /-> S_TRANSITION_ENGINE/, () => faults.cutOff([target]));
      await run.pass(8000);
      faults.cutOff([]);
      site.timeline.after(15_000, () => (site.switchFaults.failing = 0));
      void site.change(site.dc, move('vm', source));
      site.reality.onMigrated = () =>
        site.timeline.after(0, () => {
          faults.crash(source.name);
          site.boot(source);
        });
      await run.pass(40_000);
      await run.recover();
    },
  },
  'a migration is stopped on its target only after its source is fenced': {
    features: { hasVm: true, device: { pcmk_delay_base: '5s' } },
    async play(run) {
      const { site, faults } = run;
      const [other, source, target] = rolesOf(site);
      await place(run, 'vm', source);
      await run.pass(2000);
      slowDown(site, 'vm', 'migrate_to');
      void site.change(site.dc, move('vm', target));
      await untilPerforming(run, source.name, 'vm', 'migrate_to');
      void site.change(site.dc, move('vm', other));
      await run.pass(100);
      // The target forgets the announcement of the migration.
      faults.killExecutor(target.name);
      await run.pass(2000);
      faults.killExecutor(source.name);
      // The hypervisor completes the migration, unless its host is off by then.
      after(site, /Result of stop operation for vm/, () => site.reality.migrate('vm', source.name, target.name));
      await run.pass(60_000);
      assert.deepEqual(site.reality.places('vm'), [other.name]);
    },
  },
  'no instance is promoted while a blocked one may be': {
    features: { promotionScores: [90, 50, 40], operations: { stop: { 'on-fail': 'block' } } },
    async play(run) {
      const { site } = run;
      site.fault = (node, { resource }) => node === 'node1' && resource === 'db';
      refresh(site, 'db');
      assert.match(await logOf(run, 20_000), /Result of stop operation for db on node1: Error/);
      assert.equal(site.reality.of('node1').get('db'), 'promoted');
    },
  },
  'no instance is promoted beside a surplus primary on a node in maintenance': {
    features: { promotionScores: [40, 50, 90] },
    async play(run) {
      const { site } = run;
      const { id, name } = nodeOf(site, 'node3');
      const maintenance = pairs('instance_attributes', `n${id}`, { maintenance: 'true' });
      const requests = [
        merge('nodes', `<node id="${id}" uname="${name}">${maintenance}</node>`),
        merge('constraints', `<rsc_location id="ban" rsc="db-clone" node="${name}" score="-INFINITY"/>`),
        merge('resources', `<clone id="db-clone">${meta('db-clone', { 'clone-max': '2' })}</clone>`),
      ];
      void site.change(site.dc, { operation: 'transaction', requests });
      await run.pass(20_000);
      assert.equal(site.reality.of(name).get('db'), 'promoted');
    },
  },
  'a resource whose probes fail on several nodes starts again under stop_unexpected': {
    // Without the delay, the late fail counts start one more transition.
    features: { resourceDefaults: { 'multiple-active': 'stop_unexpected' }, options: { 'transition-delay': '2s' } },
    async play(run) {
      const { site } = run;
      site.fault = (_, { resource, action }) => resource === 'unmonitored' && action === 'monitor';
      const primitive = '<primitive id="unmonitored" class="ocf" provider="pacemaker" type="Dummy"/>';
      void site.change(site.dc, merge('resources', primitive));
      await run.pass(20_000);
      assert.equal(site.reality.places('unmonitored').length, 1, 'the resource runs once');
    },
  },
  'a monitor that keeps failing under on-fail=ignore is restarted once per failure-timeout': {
    features: { operationDefaults: { 'on-fail': 'ignore' } },
    async play(run) {
      const { site } = run;
      site.fault = (_, { resource, interval }) => resource === 'a' && interval > 0;
      const restarts = (await logOf(run, 120_000)).match(/execution of monitor operation for a /g) ?? [];
      assert(restarts.length <= 3, `${restarts.length} restarts`);
    },
  },
  'an expired failure without a fail count restarts its monitor only once': {
    features: { operationDefaults: { 'on-fail': 'ignore' } },
    async play(run) {
      const { site } = run;
      const { fault } = site;
      site.fault = (_, { resource, interval }) => resource === 'a' && interval > 0;
      await run.pass(11_000);
      site.fault = fault;
      clearFailCounts(site);
      await run.pass(60_000);
      void site.change(site.dc, parameter('b', 1));
      await run.pass(10_000);
      await run.oracle.checkIdle();
    },
  },
  'after on-fail=demote, the promoted instance is monitored again': {
    features: { promotionScores: [30, 20, 10], operations: { promote: { 'on-fail': 'demote' } } },
    async play(run) {
      run.site.reality.set('node1', 'db', 'started');
      assert.match(
        await logOf(run, 12_000),
        /promote operation for db on node1: OK[\s\S]*monitor operation for db on node1: Promoted/,
      );
    },
  },
  'a failure without a fail count expires on time': {
    features: { operations: { monitor: { 'on-fail': 'stop' } } },
    async play(run) {
      const { site } = run;
      site.fault = (_, { resource, interval }) => resource === 'b' && interval > 0;
      await run.until('b has stopped', () => site.reality.places('b').length === 0);
      site.fault = () => false;
      clearFailCounts(site);
      await run.until('b runs again', () => run.oracle.isAsConfigured, OUTAGE_DEADLINE_MS);
    },
  },
  'the revocation of a ticket takes effect at once, and is acknowledged when a majority has it': {
    features: { lossPolicy: 'stop' },
    async play(run) {
      const { site } = run;
      const [, ...others] = rolesOf(site).map(({ id }) => site.machines.get(id)?.processes.get('cib'));
      let isAcknowledged = false;
      for (const cib of others) cib?.freeze();
      void site.change(site.dc, ticket(false)).then((isMade) => (isAcknowledged = isMade));
      assert.match(await logOf(run, 3000), /Processing graph/);
      assert(!isAcknowledged);
      for (const cib of others) cib?.thaw();
      await run.pass(3000);
      assert(isAcknowledged);
      assert.deepEqual(site.reality.places('t'), []);
    },
  },
  ...Object.fromEntries(
    Object.entries({
      'priority=1': { resourceDefaults: { priority: 1 } },
      'priority=INFINITY': { resourceDefaults: { priority: 'INFINITY' } },
      'on-fail=ignore': { operationDefaults: { 'on-fail': 'ignore' } },
    }).map(([name, features]) => [
      `with ${name}, a probe that finds a primary prevents another promotion`,
      {
        features: { ...features, promotionScores: [30, 20, 10], options: { 'transition-delay': '2s' } },
        async play(run: Run) {
          const { site } = run;
          const primary = nodeOf(site, 'node1');
          refresh(site, 'db', primary);
          void site.change(site.dc, standby(primary, true));
          await run.until('node2 is promoted', () => site.reality.of('node2').get('db') === 'promoted');
        },
      },
    ]),
  ),
  "a redirected migration leaves one copy although the source's clock is behind": {
    features: { hasVm: true },
    async play(run) {
      const { site } = run;
      const [dc, target, source] = rolesOf(site);
      await place(run, 'vm', source);
      site.stepClock(source.name, -90_000);
      after(site, /execution of migrate_to operation for vm/, () => site.change(site.dc, move('vm', dc)));
      slowDown(site, 'vm', 'migrate_to');
      void site.change(site.dc, move('vm', target));
      await run.until('vm has moved', () => site.isIdle && site.reality.of(dc.name).has('vm'));
    },
  },
  "a failed migration is recovered although the source's clock is behind by more than failure-timeout": {
    features: { hasVm: true },
    async play(run) {
      const { site } = run;
      const [, target, source] = rolesOf(site);
      await place(run, 'vm', source);
      site.stepClock(source.name, -90_000);
      site.fault = (_, { action }) => action === 'migrate_to';
      void site.change(site.dc, move('vm', target));
      await run.until('vm has moved', () => site.reality.of(target.name).has('vm'), OUTAGE_DEADLINE_MS);
    },
  },
  "a node is fenced if its executor dies during a former DC's start": {
    async play(run) {
      const { site, faults } = run;
      const [dc, host] = rolesOf(site);
      // The youngest controller loses the election.
      faults.kill(host, 'controller', 0);
      await run.pass(10_000);
      await place(run, 'a', dc);
      slowDown(site, 'a', 'start');
      void site.change(site.dc, move('a', host));
      await untilPerforming(run, host.name, 'a', 'start');
      faults.rebootsFencedNodes = false;
      faults.crash(dc.name);
      await run.until('there is a new DC', () => site.dc?.controller?.controller.state === 'S_IDLE');
      site.boot(dc);
      await run.until('the former DC has rejoined', () => site.isIdle);
      assert.equal(site.reality.performing.get(`${host.name} a`), 'start');
      assert.notEqual(site.dc?.node, host);
      faults.kill(host, 'executor', 0);
      // As in Pacemaker, a controller that rejoins before the transition is calculated escapes the fencing.
      await run.pass(10);
      const respawned = site.machines.get(host.id)?.processes.get('executor');
      respawned?.freeze();
      site.timeline.after(3000, () => respawned?.thaw());
      assert.match(await logOf(run, 10_000), new RegExp(`${host.name} is fenced`));
    },
  },
  'after a DC change, dependants wait for a slow stop, and fencing does not': {
    async play(run) {
      const { site, faults } = run;
      const [dc, host] = rolesOf(site);
      await place(run, 'a', host);
      slowDown(site, 'a', 'stop');
      void site.change(site.dc, targetRole('a', 'Stopped'));
      await untilPerforming(run, host.name, 'a', 'stop');
      void site.change(site.dc, targetRole('a', 'Started'));
      await run.pass(1000);
      faults.rebootsFencedNodes = false;
      faults.crash(dc.name);
      assert.match(await logOf(run, 12_000), new RegExp(`${dc.name} is fenced`));
      await run.until('a and b run again', () => site.reality.places('b').length === 1);
      await run.pass(30_000);
    },
  },
  "after a DC change, the stop on a migration's source does not restart the target": {
    features: { hasVm: true },
    async play(run) {
      const { site, faults } = run;
      const [dc, target, source] = rolesOf(site);
      await place(run, 'vm', source);
      await place(run, 'a', target);
      void site.change(site.dc, merge('constraints', '<rsc_order id="vm-a" first="vm" then="a"/>'));
      await run.pass(2000);
      slowDown(site, 'vm', 'stop');
      void site.change(site.dc, move('vm', target));
      await untilPerforming(run, source.name, 'vm', 'stop');
      faults.crash(dc.name);
      assert.doesNotMatch(await logOf(run, 50_000), /execution of (?:start|stop) operation for (?:vm|a) /);
      assert.deepEqual(site.reality.places('vm'), [target.name]);
    },
  },
  "after a DC change, a migration is not redirected before it has ended, and the former DC's resources move": {
    features: { hasVm: true },
    async play(run) {
      const { site, faults } = run;
      const [dc, target, source] = rolesOf(site);
      await place(run, 'a', dc);
      await place(run, 'vm', source);
      slowDown(site, 'vm', 'migrate_to');
      void site.change(site.dc, move('vm', target));
      await untilPerforming(run, source.name, 'vm', 'migrate_to');
      faults.rebootsFencedNodes = false;
      faults.crash(dc.name);
      const log = await logOf(run, 15_000);
      assert.match(log, /Result of start operation for b/);
      assert.doesNotMatch(log, /operation for vm/);
      assert.doesNotMatch(await logOf(run, 30_000), /execution of start operation for vm/);
      assert.deepEqual(site.reality.places('vm'), [target.name]);
    },
  },
};
