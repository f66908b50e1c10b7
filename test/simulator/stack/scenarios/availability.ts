/** Cases in which a safeguard or a wait could keep a service down that Pacemaker restores. */
import assert from 'node:assert/strict';
import { parseXml } from '../../../../cib/xml/parse.js';
import { fencerOver } from '../../../../lib/clients/fencer/live.js';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { findBlocks } from '../../../../lib/status/blocks.js';
import { EPOCH_MS } from '../../host.js';
import { makeAnonymous, moveByHand, rebootRemoteInMaintenance, removeRemoteNode } from '../chores.js';
import { CONTAINER, GUEST, REMOTE } from '../configuration.js';
import type { Daemon, Machine } from '../machine.js';
import { metaAttributes, refresh, standby, ticket } from '../operator.js';
import type { Run } from '../run.js';
import { OUTAGE_DEADLINE_MS } from '../timings.js';
import { after, logOf, nodeOf, place, rolesOf, type Scenario, slowDown, untilPerforming } from './steps.js';

const TIMEOUTS = { 'election-timeout': '20s', 'join-integration-timeout': '20s' };

/** What `crm status` says is held back. */
async function blocksOn(run: Run, { id }: Member): Promise<string> {
  let cib = '';
  void run.site.query(run.site.machines.get(id)).then((text = '') => (cib = text));
  await run.pass(500);
  return findBlocks(parseXml(cib), EPOCH_MS).warnings.join('\n');
}

const untilMoved = (run: Run, from: Member, deadline = OUTAGE_DEADLINE_MS): Promise<void> =>
  run.until('a has moved', () => run.site.reality.places('a').some((node) => node !== from.name), deadline);

const hungDc = (daemon: Daemon): Scenario => ({
  features: { options: TIMEOUTS },
  async play(run) {
    const { site, oracle } = run;
    const [dc, host] = rolesOf(site);
    await place(run, 'a', host);
    run.faults.hang(dc, [daemon]);
    oracle.checksDependencies = false;
    if (daemon === 'fencer') run.faults.crash(host.name);
    else site.reality.set(host.name, 'a', undefined);
    await run.until('a runs again', () => site.reality.places('a').length === 1, 3 * OUTAGE_DEADLINE_MS);
  },
});

/** The node has heard of its fencing from the disk, and its cluster is started again without a reboot. */
async function restartFenced(run: Run): Promise<[Member, Member]> {
  const { site, faults } = run;
  const [dc, , victim] = rolesOf(site);
  await place(run, 'a', victim);
  faults.resetsRevokedNodes = 'never';
  faults.fence(victim, 0, dc);
  await untilMoved(run, victim);
  await run.until('its daemons have exited', () => !site.machines.has(victim.id));
  site.restart(victim);
  assert.doesNotMatch(await logOf(run, 20_000), /stop operation for a|is fenced/);
  return [dc, victim];
}

async function stopAllDaemons(run: Run): Promise<void> {
  const { machines } = run.site;
  for (const machine of machines.values()) machine.shutDown();
  await run.until('all daemons have exited', () => machines.size === 0);
}

/**
 * Fences a node behind a network cut, where `a` keeps running, and stops all daemons.
 * @returns the DC and that node
 */
async function fenceUnnoticed(run: Run): Promise<[Member, Member]> {
  const { site, faults } = run;
  const [dc, , victim] = rolesOf(site);
  await place(run, 'a', victim);
  faults.resetsRevokedNodes = 'never';
  faults.cutOff([victim]);
  await untilMoved(run, victim);
  site.stopCluster(site.machines.get(victim.id) as Machine);
  await run.until('its daemons have exited', () => !site.machines.has(victim.id));
  await stopAllDaemons(run);
  faults.repair();
  return [dc, victim];
}

export const AVAILABILITY: Readonly<Record<string, Scenario>> = {
  "a dead DC's service is recovered although another controller hangs": {
    features: { options: TIMEOUTS },
    async play(run) {
      const { site, faults } = run;
      const [dc, other, hung] = rolesOf(site);
      await place(run, 'a', dc);
      faults.rebootsFencedNodes = false;
      faults.hang(hung, ['controller']);
      faults.crash(dc.name);
      await run.pass(15_000);
      assert.match(await blocksOn(run, other), new RegExp(`election is waiting for ${hung.name}\\b`));
      await run.until('the hung node is off', () => !site.machines.has(hung.id));
      site.boot(hung);
      await untilMoved(run, dc);
      await run.until('the start has ended', () => site.reality.performing.size === 0);
      await run.pass(2000);
      assert.equal(await blocksOn(run, other), '');
    },
  },
  'a node that never finishes its join is fenced': {
    features: { options: TIMEOUTS },
    async play(run) {
      const { site, faults } = run;
      const [dc, , hung] = rolesOf(site);
      await place(run, 'a', hung);
      faults.rebootsFencedNodes = false;
      after(site, new RegExp(`${hung.name} info: Set DC to ${dc.name}`), () => faults.hang(hung, ['controller']));
      faults.kill(hung, 'controller', 0);
      await run.pass(12_000);
      assert.match(await blocksOn(run, dc), new RegExp(`waiting for ${hung.name} to join`));
      await untilMoved(run, hung);
    },
  },
  'a controller that answers late joins again, if it could not be fenced': {
    features: { options: { ...TIMEOUTS, 'fencing-max-attempts': 2 } },
    async play(run) {
      const { site, faults } = run;
      const [, other, hung] = rolesOf(site);
      const machine = site.machines.get(hung.id) as Machine;
      site.switchFaults.failing = 1;
      faults.hang(hung, ['controller']);
      faults.kill(other, 'controller', 0);
      assert.match(await logOf(run, 60_000), /did not answer the DC election[\s\S]*Too many failures/);
      machine.hangLauncher(false);
      machine.processes.get('controller')?.thaw();
      await run.until('it has joined', () => run.oracle.isAsConfigured, OUTAGE_DEADLINE_MS);
    },
  },
  'a service is recovered although the controller of an idle DC hangs': hungDc('controller'),
  'a service is recovered although the CIB manager of an idle DC hangs': hungDc('cib'),
  'a service is recovered although the fencer of the DC hangs': hungDc('fencer'),
  'a service is recovered although the scheduler of the DC hangs': hungDc('scheduler'),
  'a service is recovered although the scheduler dies during the calculation': {
    async play(run) {
      const { site, faults } = run;
      const [dc, host] = rolesOf(site);
      await place(run, 'a', host);
      faults.rebootsFencedNodes = false;
      faults.kill(dc, 'scheduler', 8000);
      faults.crash(host.name);
      await untilMoved(run, host);
    },
  },
  'a fenced boot stays fenced until it reboots': {
    features: { fencing: 'disk' },
    async play(run) {
      const [dc, victim] = await restartFenced(run);
      assert.match(await blocksOn(run, dc), new RegExp(`stonith_admin --unfence ${victim.name}`));
      await run.recover();
    },
  },
  'a fenced boot stays fenced although the daemons of all nodes restart': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site } = run;
      const [dc, victim] = await restartFenced(run);
      await stopAllDaemons(run);
      for (const node of site.nodelist) site.restart(node);
      await untilMoved(run, victim);
      await run.pass(20_000);
      assert.match(await blocksOn(run, dc), new RegExp(`stonith_admin --unfence ${victim.name}`));
    },
  },
  'a fenced boot stays fenced although no disk has stored that': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site } = run;
      for (const { name } of site.nodelist) site.diskFaults.of(name).set('read-only');
      const [dc, victim] = await restartFenced(run);
      await stopAllDaemons(run);
      site.diskFaults.repair();
      for (const node of site.nodelist) site.restart(node);
      await run.pass(40_000);
      assert.match(await blocksOn(run, dc), new RegExp(`stonith_admin --unfence ${victim.name}`));
    },
  },
  'a boot that has missed its fencing stays fenced although the daemons of all nodes restart': {
    features: { fencing: 'disk', options: { 'no-quorum-policy': 'freeze' } },
    async play(run) {
      const { site } = run;
      const [dc, victim] = await fenceUnnoticed(run);
      for (const node of site.nodelist) site.restart(node);
      await run.pass(40_000);
      assert.match(await blocksOn(run, dc), new RegExp(`stonith_admin --unfence ${victim.name}`));
    },
  },
  'a boot that has missed its fencing stays fenced after startup fencing': {
    features: { fencing: 'disk', options: { 'no-quorum-policy': 'freeze' } },
    async play(run) {
      const { site } = run;
      const [dc, victim] = await fenceUnnoticed(run);
      for (const node of site.nodelist) if (node !== victim) site.restart(node);
      assert.match(await logOf(run, 60_000), new RegExp(`${victim.name} is fenced`));
      site.restart(victim);
      await run.pass(40_000);
      assert.match(await blocksOn(run, dc), new RegExp(`stonith_admin --unfence ${victim.name}`));
    },
  },
  'an operator releases a fenced boot by unfencing it': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site } = run;
      const [dc, victim] = await restartFenced(run);
      const machine = site.machines.get(dc.id) as Machine;
      for (const resource of [...site.reality.of(victim.name).keys()])
        site.reality.set(victim.name, resource, undefined);
      void machine
        .connect(machine.system, 'fencer', 'stonith_admin')
        .then((connection) => fencerOver(connection).fence({ target: victim.name, action: 'on', timeout: 60_000 }));
      await untilMoved(run, nodeOf(site, site.reality.places('a')[0]));
      assert.equal(await blocksOn(run, dc), '');
      await stopAllDaemons(run);
      for (const node of site.nodelist) site.restart(node);
      await run.pass(40_000);
      assert.equal(await blocksOn(run, dc), '', 'the node stays unfenced');
    },
  },
  'a fenced boot that has stopped its resources is unfenced': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site, faults } = run;
      const [, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.resetsRevokedNodes = 'never';
      faults.cutOff([victim]);
      await untilMoved(run, victim);
      await run.pass(5000);
      faults.repair();
      await run.until('a is back', () => site.reality.of(victim.name).has('a'), OUTAGE_DEADLINE_MS);
    },
  },
  'a fenced boot is unfenced after the DC has stopped its resources': {
    features: { fencing: 'disk', options: { 'no-quorum-policy': 'freeze' } },
    async play(run) {
      const { site, faults } = run;
      const [, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.resetsRevokedNodes = 'never';
      faults.cutOff([victim]);
      await untilMoved(run, victim);
      await run.pass(5000);
      faults.repair();
      await run.until('the node is unfenced', () => !site.reality.revoked.has(victim.name), OUTAGE_DEADLINE_MS);
    },
  },
  'a fenced boot that ran nothing is unfenced when it has to take over': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site, faults } = run;
      const spare = site.nodelist.find(({ name }) => site.reality.of(name).size === 0) as Member;
      faults.resetsRevokedNodes = 'never';
      faults.cutOff([spare]);
      await run.pass(15_000);
      faults.repair();
      await run.pass(15_000);
      assert(site.isInFencedBoot(spare.name), 'the spare node is still fenced');
      await place(run, 'a', spare);
      assert.doesNotMatch(site.log.join('\n'), /error: Result of/);
    },
  },
  'a node joins again after a partition that only it has seen': {
    async play(run) {
      const { site, oracle } = run;
      const [, , node] = rolesOf(site);
      await place(run, 'a', node);
      oracle.fencing.blame(node.name);
      site.membership.stray(node.id);
      await run.pass(5000);
      await run.until('all nodes have joined', () => oracle.isAsConfigured, OUTAGE_DEADLINE_MS);
    },
  },
  'a fenced boot keeps running a clone that needs no unfencing': {
    features: { fencing: 'disk', clone: { requires: 'quorum' }, resourceDefaults: { 'resource-stickiness': 100 } },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      await place(run, 'a', dc);
      faults.resetsRevokedNodes = 'never';
      faults.cutOff([victim]);
      await run.until('the node is fenced', () => site.reality.revoked.has(victim.name));
      await run.pass(5000);
      faults.repair();
      await run.until('c runs on the node', () => site.isIdle && site.reality.of(victim.name).has('c'));
      await run.pass(5000);
      void site.change(site.dc, metaAttributes('b', { priority: 1 }));
      assert.doesNotMatch(await logOf(run, 10_000), /stop operation for c/);
    },
  },
  'instances stop under their old names after globally-unique is switched off': {
    features: { instances: { 'globally-unique': 'true', 'clone-max': 3, promotable: 'true' } },
    play: (run) => run.doChore(makeAnonymous),
  },
  'a resource that was moved by hand is not probed where that is forbidden': {
    features: { hasExtra: true },
    play: (run) => run.doChore(moveByHand),
  },
  'a remote node that reboots in maintenance mode is not fenced': {
    features: { remote: 'movable' },
    play: (run) => run.doChore(rebootRemoteInMaintenance),
  },
  'a remote node is removed and added again': {
    features: { remote: 'movable' },
    play: (run) => run.doChore(removeRemoteNode),
  },
  'a remote node that reboots while its connection is unmanaged is not fenced': {
    features: { remote: 'movable' },
    async play(run) {
      const { site } = run;
      void site.change(site.dc, metaAttributes(REMOTE, { 'is-managed': 'false' }));
      await run.pass(5000);
      run.oracle.checksDependencies = false;
      site.powerOff(REMOTE);
      await run.pass(15_000);
      site.remote.boot();
      void site.change(site.dc, metaAttributes(REMOTE, { 'is-managed': 'true' }));
      await run.recover();
    },
  },
  'a new DC demotes the primary of a revoked ticket while a replica is starting': {
    features: { promotionScores: [30, 20, 10], lossPolicy: 'demote' },
    async play(run) {
      const { site, faults } = run;
      const [primary, ...replicas] = site.nodelist as [Member, Member, Member];
      if (site.dc?.node === primary) faults.kill(primary, 'controller', 0);
      await run.recover();
      const dc = site.dc?.node as Member;
      const replica = replicas.find((node) => node !== dc) as Member;
      slowDown(site, 'db', 'start');
      site.reality.set(replica.name, 'db', undefined);
      await untilPerforming(run, replica.name, 'db', 'start');
      void site.change(site.dc, ticket(false));
      await run.pass(1000);
      faults.crash(dc.name);
      await run.until('db is demoted', () => site.reality.of(primary.name).get('db') === 'started', 15_000);
    },
  },
  'no spare instance starts beside a blocked one': {
    features: { clone: {}, operations: { stop: { 'on-fail': 'block' } } },
    async play(run) {
      const { site } = run;
      const [dc, spare, host] = rolesOf(site);
      void site.change(site.dc, standby(spare, true));
      await run.pass(10_000);
      site.fault = (node, { resource }) => node === host.name && resource === 'c';
      // The fail count of the stop is late.
      after(site, /execution of stop operation for c/, () =>
        site.machines.get(dc.id)?.processes.get('attributes')?.freeze(),
      );
      const log = await logOf(run, 20_000);
      assert.match(log, /Result of stop operation for c on \w+: Error/);
      assert.doesNotMatch(log, /start operation for c/);
    },
  },
  'a replica that never ran and fails its probe and stop prevents no promotion': {
    features: { promotionScores: [30, 20, 10], operations: { stop: { 'on-fail': 'block' } } },
    async play(run) {
      const { site } = run;
      site.fault = (node, { resource }) => node === 'node3' && resource === 'db';
      refresh(site, 'db');
      assert.match(await logOf(run, 10_000), /Result of stop operation for db on node3: Error/);
      void site.change(site.dc, standby(nodeOf(site, 'node1'), true));
      await run.until('node2 is promoted', () => site.reality.of('node2').get('db') === 'promoted', 20_000);
    },
  },
  'a primary that is demoted and then fails to stop prevents no promotion': {
    features: { promotionScores: [30, 20, 10], operations: { stop: { 'on-fail': 'block' } } },
    async play(run) {
      const { site } = run;
      site.fault = (node, { resource, action }) => node === 'node1' && resource === 'db' && action === 'stop';
      void site.change(site.dc, standby(nodeOf(site, 'node1'), true));
      assert.match(await logOf(run, 10_000), /Result of stop operation for db on node1: Error/);
      await run.until('node2 is promoted', () => site.reality.of('node2').get('db') === 'promoted', 20_000);
    },
  },
  'a demotion does not abort its own switchover': {
    features: { promotionScores: [30, 20, 10] },
    async play(run) {
      const { site } = run;
      const first = nodeOf(site, 'node1');
      // The probe that finds a replica counts as its last failure.
      refresh(site, 'db');
      await run.pass(5000);
      void site.change(site.dc, standby(first, true));
      await run.until('node2 is promoted', () => site.isIdle && site.reality.of('node2').get('db') === 'promoted');
      void site.change(site.dc, standby(first, false));
      const [, switchover = ''] = (await logOf(run, 10_000)).split(/execution of demote operation for db on node2/);
      assert.match(switchover, /Result of promote operation for db on node1: OK/);
      assert.doesNotMatch(switchover, /aborted/);
    },
  },
  "a guest's resources are recovered although its lost virtual machine is in maintenance mode": {
    features: { guest: {}, options: { 'transition-delay': '4s' } },
    async play(run) {
      const { site, faults } = run;
      const host = nodeOf(site, site.guest.host);
      await run.pass(10_000);
      faults.rebootsFencedNodes = false;
      const other = site.nodelist.find((node) => node !== host) as Member;
      const unmanage = metaAttributes(CONTAINER, { maintenance: 'true' });
      after(site, /was terminated/, () => void site.change(site.machines.get(other.id), unmanage));
      faults.fence(host, 0, other);
      await run.until('w has left the guest', () => site.reality.places('w').some((node) => node !== GUEST), 60_000);
    },
  },
};
