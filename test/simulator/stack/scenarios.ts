/** Faults at moments that random seeds rarely hit. They run under the oracle, and throw if the cluster is wrong. */
import assert from 'node:assert/strict';
import type { Member } from '../../../daemon/clients/membership/membership.js';
import { GUEST, LAUNCHER, REMOTE } from './configuration.js';
import { type Features, PLAIN } from './features.js';
import type { Machine } from './machine.js';
import { clearFailCounts, move, parameter, refresh, standby, targetRole, ticket } from './operator.js';
import { OUTAGE_DEADLINE_MS, Outage } from './outage.js';
import { Run } from './run.js';
import type { Site } from './site.js';

interface Scenario {
  readonly features?: Partial<Features>;
  play(run: Run): Promise<void>;
}

export function playScenario(name: string, seed: number): Promise<void> {
  const scenario = SCENARIOS[name];
  assert(scenario, `unknown scenario: ${name}`);
  return new Run(seed, { ...PLAIN, ...scenario.features }).play(scenario.play);
}

/** Act once, right after a line is logged. */
function after(site: Site, line: RegExp, act: () => void): void {
  const { onLogged } = site;
  site.onLogged = (text) => {
    onLogged(text);
    if (!line.test(text)) return;
    site.onLogged = onLogged;
    site.timeline.after(0, act);
  };
}

/** @returns what is logged meanwhile */
async function logOf(run: Run, duration: number): Promise<string> {
  const before = run.site.log.length;
  await run.pass(duration);
  return run.site.log.slice(before).join('\n');
}

const nodeOf = (site: Site, name: string | undefined): Member =>
  site.nodelist.find((node) => node.name === name) as Member;
const connectionHost = (site: Site): Member => nodeOf(site, site.remote.host);

/** The DC and the two other nodes. */
function rolesOf(site: Site): [Member, Member, Member] {
  const { node: dc } = site.dc as Machine;
  return [dc, ...site.nodelist.filter((node) => node !== dc)] as [Member, Member, Member];
}

async function place(run: Run, resource: string, node: Member): Promise<void> {
  const { site } = run;
  void site.change(site.dc, move(resource, node));
  await run.pass(2000);
  await run.until(`${resource} has moved`, () => run.oracle.isAsConfigured && site.reality.of(node.name).has(resource));
}

/** The next such action takes most of its timeout. */
function slowDown(site: Site, resource: string, task: string): void {
  const { fault } = site;
  site.fault = (_, { resource: id, action }) => {
    if (id !== resource || action !== task) return false;
    site.fault = fault;
    return 'is slow';
  };
}

async function untilPerforming(run: Run, node: string, resource: string, task: string): Promise<void> {
  await run.until(`${task} of ${resource} runs`, () => run.site.reality.performing.get(`${node} ${resource}`) === task);
}

const REMOTE_NODES: Readonly<Record<string, Scenario>> = {
  'a remote node that reboots while its connection migrates is probed again': {
    features: { remote: 'movable' },
    async play(run) {
      const { site } = run;
      after(site, /Result of migrate_to operation for far/, () => {
        run.faults.crash(REMOTE);
        site.remote.boot();
      });
      void site.change(site.dc, standby(connectionHost(site), true));
      const log = await logOf(run, 15_000);
      assert.match(log, /Result of migrate_from operation for far on \w+: OK[\s\S]*probe operation for r on far/);
      assert.deepEqual(site.reality.places('r'), [REMOTE]);
    },
  },
  'a monitor that fails within a second of its first success is not overlooked': {
    features: { remote: 'movable' },
    async play(run) {
      const { site } = run;
      after(site, /Result of monitor operation for far on \w+: OK/, () => {
        run.faults.crash(REMOTE);
        site.timeline.after(100, () => site.remote.boot());
      });
      void site.change(site.dc, standby(connectionHost(site), true));
      assert.match(await logOf(run, 8000), /monitor operation for far on \w+: Error[\s\S]*start operation for far/);
    },
  },
  'a failure that expires before its recovery is reported again, also after a connection has moved': {
    features: { remote: 'movable' },
    async play(run) {
      const { site } = run;
      void site.change(site.dc, standby(connectionHost(site), true));
      await run.pass(15_000);
      const scheduler = site.dc?.processes.get('scheduler');
      scheduler?.freeze();
      site.reality.set(REMOTE, 'r', undefined);
      await run.pass(70_000);
      scheduler?.crash();
      await run.pass(15_000);
      assert.deepEqual(site.reality.places('r'), [REMOTE]);
    },
  },
  'a remote node is reconnected although its fencing took longer than failure-timeout': {
    features: { remote: 'movable' },
    async play(run) {
      const { site, faults } = run;
      await run.pass(1000);
      site.power.answerDelay = 55_000;
      faults.crash(REMOTE);
      // The transition that would restart the connection is aborted meanwhile.
      await run.pass(20_000);
      void site.change(site.dc, parameter('b', 1));
      site.remote.boot();
      assert.doesNotMatch(await logOf(run, 50_000), /no connection to remote node/);
      assert(run.oracle.isAsConfigured);
    },
  },
  'a resource that may run on a guest node does not start elsewhere if its virtual machine cannot be stopped': {
    features: { guest: {}, operations: { stop: { 'on-fail': 'block' } }, options: { 'transition-delay': '2s' } },
    async play(run) {
      const { site } = run;
      site.fault = (_, { resource, action }) => resource === LAUNCHER && action === 'stop';
      refresh(site, 'w');
      void site.change(site.dc, standby(nodeOf(site, site.guest.host), true));
      assert.match(await logOf(run, 20_000), /Result of stop operation for box on \w+: Error/);
      assert.deepEqual(site.reality.places('w'), [GUEST]);
    },
  },
  'a transition completes although a migrated virtual machine cannot be stopped on its source': {
    features: { guest: { 'allow-migrate': 'true' }, operations: { stop: { 'on-fail': 'block' } } },
    async play(run) {
      const { site } = run;
      site.fault = (_, { resource, action }) => resource === LAUNCHER && action === 'stop';
      void site.change(site.dc, standby(nodeOf(site, site.guest.host), true));
      const log = await logOf(run, 20_000);
      assert.match(log, /Result of stop operation for box on \w+: Error/);
      assert.doesNotMatch(log, /Terminated/);
      assert.deepEqual(site.reality.places('w'), [GUEST]);
    },
  },
  'a start on a remote node waits until the cluster has recorded it': {
    features: { remote: 'movable' },
    async play(run) {
      const { site } = run;
      void site.change(site.dc, targetRole('r', 'Stopped'));
      await run.pass(5000);
      const cib = site.machines.get(connectionHost(site).id)?.processes.get('cib');
      const { onLogged } = site;
      site.onLogged = (line) => {
        onLogged(line);
        if (line.includes('execution of start operation for r on far')) cib?.freeze();
      };
      void site.change(site.dc, targetRole('r', 'Started'));
      assert.match(await logOf(run, 5000), /execution of start operation for r on far/);
      assert.deepEqual(site.reality.places('r'), []);
      site.onLogged = onLogged;
      cib?.thaw();
      await run.pass(5000);
      assert.deepEqual(site.reality.places('r'), [REMOTE]);
    },
  },
  'actions fail at once if a remote node is lost after its connection was handed over': {
    features: { remote: 'movable', promotionScores: [30, 20, 10], promotableMeta: { notify: 'true' } },
    async play(run) {
      const { site } = run;
      site.fault = (node, { action }) => node === REMOTE && action === 'notify' && 'hangs';
      after(site, /Result of migrate_from operation for far/, () => run.faults.crash(REMOTE));
      void site.change(site.dc, standby(connectionHost(site), true));
      assert.match(await logOf(run, 10_000), /Result of notify operation for db on far: .*Lost connection/);
    },
  },
  'with record-pending=false, a start on a remote node is not repeated elsewhere': {
    features: { remote: 'pinned', operationDefaults: { 'record-pending': 'false' } },
    async play(run) {
      const { site, faults } = run;
      faults.rebootsFencedNodes = false;
      await place(run, 'a', nodeOf(site, 'node2'));
      void site.change(site.dc, targetRole('r', 'Stopped'));
      await run.pass(5000);
      slowDown(site, 'r', 'start');
      void site.change(site.dc, targetRole('r', 'Started'));
      await untilPerforming(run, REMOTE, 'r', 'start');
      faults.crash('node1');
      assert.match(await logOf(run, 30_000), /far is fenced[\s\S]*Result of start operation for r on node/);
    },
  },
};

const FENCING: Readonly<Record<string, Scenario>> = {
  'a node that is fenced from its disk is not unfenced before it has joined again': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.rebootsFencedNodes = false;
      // The node is a member until its controller has heard the result.
      const controller = site.machines.get(victim.id)?.processes.get('controller');
      controller?.freeze();
      faults.fence(victim, 0, dc);
      await run.until('the node is fenced', () => site.reality.revoked.has(victim.name));
      await run.pass(2400);
      controller?.thaw();
      await run.until('a has moved', () => site.reality.places('a').some((node) => node !== victim.name));
      assert(site.reality.revoked.has(victim.name));
    },
  },
  'watchdog fencing fails if its target has only lost its fencer': {
    features: { fencing: 'watchdog' },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.fence(victim, 10_000, dc);
      await run.pass(3000);
      faults.kill(victim, 'fencer', 0);
      assert.match(await logOf(run, 30_000), /was not terminated .*has not self-fenced/);
    },
  },
  'watchdog fencing succeeds if its target is back with another boot': {
    features: { fencing: 'watchdog' },
    async play(run) {
      const [dc, , victim] = rolesOf(run.site);
      run.faults.fence(victim, 0, dc);
      assert.match(await logOf(run, 40_000), new RegExp(`${victim.name} boots[^]*Peer ${victim.name} was terminated`));
      await run.recover();
    },
  },
  "a rebooted node stays out while the DC's fencer restarts": {
    async play(run) {
      const { site, faults } = run;
      const [dc, owner, victim] = rolesOf(site);
      const others = () => [owner, victim].map(({ id }) => site.machines.get(id)?.processes.get('fencer'));
      await place(run, 'a', victim);
      await rebootUnconfirmed(run, victim, owner);
      for (const fencer of others()) fencer?.freeze();
      faults.kill(dc, 'fencer', 0);
      assert.doesNotMatch(await logOf(run, 8000), new RegExp(`operation for \\w+ on ${victim.name}`));
      for (const fencer of others()) fencer?.thaw();
      await run.recover();
    },
  },
  'a late fencing result does not count for a boot that has joined since': {
    // The node is back before the DC calculates its fencing.
    features: { options: { 'transition-delay': '4s' } },
    async play(run) {
      const { site } = run;
      const [dc, owner, victim] = rolesOf(site);
      await place(run, 'a', victim);
      // The DC does not hear of the request, so it cannot keep the node out.
      const fencer = site.machines.get(dc.id)?.processes.get('fencer');
      fencer?.freeze();
      await rebootUnconfirmed(run, victim, owner);
      await run.until('the new boot runs a', () => run.oracle.isAsConfigured);
      fencer?.thaw();
      assert.doesNotMatch(await logOf(run, 45_000), /operation for a/);
      assert(run.oracle.isAsConfigured);
    },
  },
  'a late result does not count for a boot that the requesting fencer had never seen': {
    async play(run) {
      const { site, faults } = run;
      const [dc, owner, victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.rebootsFencedNodes = false;
      for (const { name } of site.nodelist) faults.crash(name);
      site.boot(owner);
      await run.pass(5000);
      site.power.answerDelay = 50_000;
      faults.fence(victim, 0, owner);
      await run.pass(3000);
      // The others form a cluster that knows nothing of the request.
      faults.cutOff([owner]);
      site.switchFaults.failing = 1;
      for (const node of [dc, victim]) site.boot(node);
      await run.pass(6000);
      site.cutOff = [];
      site.rewire();
      assert.match(
        await logOf(run, 50_000),
        new RegExp(`operation for a on ${victim.name}[^]*Peer ${victim.name} was terminated`),
      );
      assert(run.oracle.isAsConfigured);
    },
  },
  'resources are recovered when a pending node leaves': {
    features: { options: { 'transition-delay': '4s' } },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.rebootsFencedNodes = false;
      faults.fence(victim, 0, dc);
      await run.until('the node is off', () => !site.machines.has(victim.id));
      site.boot(victim, false);
      await run.pass(20_000);
      assert.deepEqual(site.reality.places('a'), []);
      faults.crash(victim.name);
      await run.until('a runs again', () => site.reality.places('a').length === 1, OUTAGE_DEADLINE_MS);
    },
  },
  'a delayed order is dropped when its owner has ordered another node': {
    async play(run) {
      const { site, faults } = run;
      const [, , victim] = rolesOf(site);
      const others = site.nodelist.filter((node) => node !== victim);
      faults.rebootsFencedNodes = false;
      site.power.answerDelay = 20_000;
      // The owner asks the first peer that replies to its query.
      for (const owner of others) {
        const switched = site.power.switched.length;
        faults.fence(victim, 15_000, owner);
        await run.pass(3000);
        site.membership.stray(owner.id);
        await run.pass(40_000);
        assert.equal(site.power.switched.length, switched + 1);
        await run.recover();
      }
    },
  },
  'a service is recovered while a requested reboot of the DC hangs': {
    async play(run) {
      const outage = new Outage(run.site, run.oracle, run.faults);
      outage.hangFencing(rolesOf(run.site)[0]);
      await run.until('a runs again', () => outage.isOver, OUTAGE_DEADLINE_MS);
    },
  },
};

/** The device has rebooted the victim, whose daemons run again, but it has not answered yet. */
async function rebootUnconfirmed(run: Run, victim: Member, owner: Member): Promise<void> {
  const { site, faults } = run;
  faults.rebootsFencedNodes = false;
  site.power.answerDelay = 40_000;
  faults.fence(victim, 0, owner);
  await run.until('the node is off', () => !site.machines.has(victim.id));
  site.power.answerDelay = undefined;
  site.boot(victim);
  await run.pass(10_000);
}

const OPERATIONS: Readonly<Record<string, Scenario>> = {
  'a refresh that cancels the first run of a monitor holds up no transition': {
    async play(run) {
      const { site } = run;
      after(site, /execution of monitor operation for b/, () => refresh(site, 'b'));
      void site.change(site.dc, parameter('b', 1));
      const log = await logOf(run, 10_000);
      assert.match(log, /monitor operation for b on \w+: Cancelled[\s\S]*Result of probe operation for b on \w+: OK/);
      assert(site.isIdle);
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
      slowDown(site, 'vm', 'stop');
      void site.change(site.dc, move('vm', target));
      await untilPerforming(run, source.name, 'vm', 'stop');
      faults.crash(dc.name);
      assert.doesNotMatch(await logOf(run, 50_000), /execution of (?:start|stop) operation for vm/);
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

export const SCENARIOS: Readonly<Record<string, Scenario>> = { ...REMOTE_NODES, ...FENCING, ...OPERATIONS };
