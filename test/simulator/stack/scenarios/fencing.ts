import assert from 'node:assert/strict';
import { fencerOver } from '../../../../lib/clients/fencer/live.js';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { pairs } from '../../../harness/cib.js';
import { REMOTE } from '../configuration.js';
import { merge, refresh, targetRole } from '../operator.js';
import { Outage } from '../outage.js';
import { OUTLETS } from '../outlets.js';
import type { Run } from '../run.js';
import { OUTAGE_DEADLINE_MS } from '../timings.js';
import { after, keepFencerDown, logOf, place, rolesOf, type Scenario, slowDown, untilPerforming } from './steps.js';

export const FENCING: Readonly<Record<string, Scenario>> = {
  'fencing an unknown name records no remote node': {
    async play(run) {
      const { site } = run;
      const { dc } = site;
      assert(dc);
      void dc.connect(dc.system, 'fencer', 'stonith_admin').then((link) => fencerOver(link).confirm('stranger'));
      assert.match(await logOf(run, 2000), /stranger/);
      const cib = site.query(dc);
      await run.pass(1000);
      assert.match((await cib) ?? '', /<node_state /);
      assert.doesNotMatch((await cib) ?? '', /stranger/);
    },
  },
  'a node that is fenced from its disk by hand is not unfenced before it has joined again': {
    features: { fencing: 'disk' },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.rebootsFencedNodes = false;
      // The node is a member until its controller has heard the result.
      const controller = site.machines.get(victim.id)?.processes.get('controller');
      controller?.freeze();
      // A manual confirmation names no boot, so the CIB cannot keep this one fenced.
      site.revoke(victim.name);
      const machine = site.machines.get(dc.id);
      void machine
        ?.connect(machine.system, 'fencer', 'stonith_admin')
        .then((link) => fencerOver(link).confirm(victim.name));
      await run.pass(2400);
      controller?.thaw();
      await run.until('a has moved', () => site.reality.places('a').some((node) => node !== victim.name));
      assert(site.reality.revoked.has(victim.name));
    },
  },
  'a node that has missed its fencing from the disk is not unfenced before its resources have stopped': {
    features: { fencing: 'disk', options: { 'no-quorum-policy': 'freeze' } },
    async play(run) {
      const { site, faults } = run;
      const [, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      after(site, /execution of start operation for a/, () => faults.repair());
      faults.cutOff([victim]);
      const stopped = new RegExp(`is reset|Result of stop operation for a on ${victim.name}: OK`);
      const [whileRunning] = (await logOf(run, 30_000)).split(stopped);
      assert.doesNotMatch(
        whileRunning ?? '',
        new RegExp(`${victim.name} was unfenced|start operation for a on ${victim.name}`),
      );
      await run.recover();
    },
  },
  'a partition without quorum does not undo its fencing from the disk': {
    features: { fencing: 'disk', options: { 'no-quorum-policy': 'freeze' } },
    async play(run) {
      const { site, faults } = run;
      const [, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      // Its attribute manager restarts without the record that the node is unfenced.
      after(site, /is fenced/, () => faults.kill(victim, 'attributes', 0));
      faults.rebootsFencedNodes = false;
      faults.cutOff([victim]);
      assert.doesNotMatch(await logOf(run, 30_000), /Requesting fencing \(on\)/);
    },
  },
  'an unfencing in progress does not undo a fencing': {
    features: { fencing: 'disk', device: { pcmk_action_limit: -1 } },
    async play(run) {
      const { site, faults } = run;
      const [dc, , victim] = rolesOf(site);
      faults.crash(victim.name);
      await run.until('the node is fenced', () => site.reality.revoked.has(victim.name));
      after(site, /perform 'on' action/, () => faults.fence(victim, 0, dc));
      site.boot(victim);
      assert.match(await logOf(run, 15_000), /Operation 'on' targeting \w+ by[\s\S]*perform 'reboot' action/);
      await run.recover();
    },
  },
  'a result that comes while the fencer of the DC is down is not lost': {
    async play(run) {
      const { site, faults } = run;
      const [dc, owner, victim] = rolesOf(site);
      await place(run, 'a', victim);
      faults.rebootsFencedNodes = false;
      site.power.answerDelay = 10_000;
      // It misses the request, so that another fencer runs the device.
      faults.kill(dc, 'fencer', 200);
      faults.fence(victim, 0, owner);
      await run.until('the node is off', () => !site.machines.has(victim.id));
      // The device does not work a second time.
      site.switchFaults.failing = 1;
      await run.pass(8000);
      // Too short for the DC to lose its office.
      faults.kill(dc, 'fencer', 3000);
      await run.pass(30_000);
      assert(run.oracle.runsAsConfigured([dc, owner]), 'the services are recovered');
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
  'a node that has rebooted gets no resources while its fencing is pending': {
    features: { options: { 'transition-delay': '4s' } },
    async play(run) {
      const { site } = run;
      const [, owner, victim] = rolesOf(site);
      await place(run, 'a', victim);
      await rebootUnconfirmed(run, victim, owner);
      await run.pass(20_000);
      assert(!site.reality.places('a').includes(victim.name), 'a has started on a node that is being fenced');
      await run.pass(40_000);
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
      await keepFencerDown(run, dc);
      await run.pass(60_000);
      await rebootUnconfirmed(run, victim, owner);
      await run.until('the new boot runs a', () => run.oracle.isAsConfigured);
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
    // Of two nodes, the owner keeps quorum when it loses sight of the other.
    features: { nodes: 2, remote: 'movable' },
    async play(run) {
      const { site, faults } = run;
      void site.change(site.dc, targetRole(REMOTE, 'Stopped'));
      await run.pass(5000);
      faults.rebootsFencedNodes = false;
      site.power.answerDelay = 20_000;
      // The owner asks the first peer that replies to its query.
      for (const owner of site.nodelist) {
        const switched = site.power.switched.length;
        faults.fence({ id: 0, name: REMOTE }, 15_000, owner);
        await run.pass(3000);
        site.membership.stray(owner.id);
        await run.pass(40_000);
        assert.equal(site.power.switched.length, switched + 1, 'the target is fenced once');
      }
      site.remote.boot();
      void site.change(site.dc, targetRole(REMOTE, 'Started'));
      await run.recover();
    },
  },
  'a node that has lost quorum tries no further fence device': {
    features: { levels: [['fence'], OUTLETS] },
    async play(run) {
      const { site, faults } = run;
      const [, owner, victim] = rolesOf(site);
      faults.fence(victim, 10_000, owner);
      await run.pass(2000);
      site.switchFaults.failing = 1;
      faults.cutOff([owner]);
      assert.match(
        await logOf(run, 20_000),
        new RegExp(`${owner.name} fencer .*targeting ${victim.name} .*Quorum was lost`),
      );
      faults.repair();
      await run.recover();
    },
  },
  "a lost node's resources start elsewhere only after its fencing": {
    features: { options: { 'no-quorum-policy': 'freeze' }, device: { pcmk_delay_base: '5s' } },
    async play(run) {
      const [, , victim] = rolesOf(run.site);
      await place(run, 'a', victim);
      run.faults.rebootsFencedNodes = false;
      run.faults.cutOff([victim]);
      await run.until('a has moved', () => run.site.reality.places('a').some((node) => node !== victim.name));
    },
  },
  'a lost node is fenced although its termination was requested': {
    features: { options: { 'transition-delay': '8s' } },
    async play(run) {
      const { site, faults } = run;
      const [, , victim] = rolesOf(site);
      const terminate = pairs('instance_attributes', 'terminate', { terminate: 'true' });
      faults.rebootsFencedNodes = false;
      void site.change(site.dc, merge('nodes', `<node id="${victim.id}" uname="${victim.name}">${terminate}</node>`));
      faults.cutOff([victim]);
      assert.match(await logOf(run, 30_000), new RegExp(`${victim.name} is fenced`));
    },
  },
  'a node whose controller crashes during its shutdown is fenced, whatever its history': {
    async play(run) {
      const { site, faults } = run;
      const [, , victim] = rolesOf(site);
      await place(run, 'a', victim);
      slowDown(site, 'a', 'stop');
      site.machines.get(victim.id)?.shutDown();
      await untilPerforming(run, victim.name, 'a', 'stop');
      // This erases the entry of the running stop.
      refresh(site, 'a', victim);
      await run.pass(3000);
      site.machines.get(victim.id)?.hangLauncher(true);
      faults.kill(victim, 'controller', 0);
      assert.match(await logOf(run, 30_000), new RegExp(`${victim.name} is fenced`));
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
