/** Live migrations whose source is fenced from the disk, which does not end them. */

import assert from 'node:assert/strict';
import { fencerOver } from '../../../../lib/clients/fencer/live.js';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { metaAttributes, move, standby } from '../operator.js';
import type { Run } from '../run.js';
import { readStatus } from '../status.js';
import { place, rolesOf, type Scenario, slowDown, untilPerforming } from './steps.js';

const FEATURES = { fencing: 'disk', agentsSurvive: true, hasVm: true } as const;

/**
 * Begins a slow migration, and then makes the DC the preferred node.
 * @returns the DC, the target and the source
 */
async function beginMigration(run: Run): Promise<[Member, Member, Member]> {
  const { site, faults } = run;
  const [dc, target, source] = rolesOf(site);
  await place(run, 'vm', source);
  faults.resetsRevokedNodes = 'never';
  faults.rebootsFencedNodes = false;
  slowDown(site, 'vm', 'migrate_to');
  void site.change(site.dc, move('vm', target));
  await untilPerforming(run, source.name, 'vm', 'migrate_to');
  void site.change(site.dc, move('vm', dc));
  return [dc, target, source];
}

async function statusOf(run: Run): Promise<string> {
  const status = readStatus(run.site);
  await run.pass(5000);
  return (await status) ?? '';
}

const untilOnlyOn = (run: Run, { name }: Member): Promise<void> =>
  run.until(`vm runs on ${name}`, () => run.site.reality.places('vm').join() === name);

export const LATE_MIGRATIONS: Readonly<Record<string, Scenario>> = {
  'a resource stays on the target of its migration until the fenced source has rebooted': {
    features: FEATURES,
    async play(run) {
      const { site, faults } = run;
      const [dc, target, source] = await beginMigration(run);
      faults.fence(source, 0, dc);
      await run.pass(60_000);
      assert.deepEqual(site.reality.places('vm'), [target.name]);
      assert.match(await statusOf(run), new RegExp(`vm may run only on ${target.name}: .* from ${source.name}`));
      site.powerOff(source.name);
      site.boot(source);
      await untilOnlyOn(run, dc);
      assert.doesNotMatch(await statusOf(run), /may run only on/);
    },
  },
  'a resource that has arrived unseen from a respawned source is found when the operator confirms the fencing': {
    features: FEATURES,
    async play(run) {
      const { site, faults } = run;
      const [dc, target, source] = await beginMigration(run);
      void site.change(site.dc, standby(target, true));
      // The source rejoins without a history, and is fenced while its probe waits for the agent.
      faults.killExecutor(source.name);
      await run.pass(5000);
      faults.fence(source, 0, dc);
      await run.pass(60_000);
      assert.deepEqual(site.reality.places('vm'), [target.name]);
      site.powerOff(source.name);
      const machine = site.dc;
      void machine
        ?.connect(machine.system, 'fencer', 'stonith_admin')
        .then((link) => fencerOver(link).confirm(source.name));
      await untilOnlyOn(run, dc);
    },
  },
  'a migration that has failed does not confine a resource when its source is fenced from the disk': {
    features: FEATURES,
    async play(run) {
      const { site, faults } = run;
      const [dc, target, source] = rolesOf(site);
      await place(run, 'vm', source);
      const { fault } = site;
      site.fault = (_, { action }) => action === 'migrate_to';
      await place(run, 'vm', target);
      site.fault = fault;
      await run.pass(5000);
      faults.rebootsFencedNodes = false;
      faults.crash(source.name);
      await run.pass(30_000);
      void site.change(site.dc, move('vm', dc));
      await untilOnlyOn(run, dc);
    },
  },
  'a migration that has failed does not confine a resource after a later change of the DC': {
    features: { ...FEATURES, nodes: 5 },
    async play(run) {
      const { site, faults } = run;
      const [dc, target, source] = rolesOf(site);
      const home = site.nodelist.find((node) => ![dc, target, source].includes(node)) as Member;
      await place(run, 'vm', source);
      const { fault } = site;
      site.fault = (_, { action }) => action === 'migrate_to';
      await place(run, 'vm', target);
      site.fault = fault;
      await run.pass(5000);
      // A second migration would replace the record.
      void site.change(site.dc, metaAttributes('vm', { 'allow-migrate': 'false' }));
      await run.pass(5000);
      await place(run, 'vm', home);
      faults.rebootsFencedNodes = false;
      faults.crash(source.name);
      await run.pass(60_000);
      assert.deepEqual(site.reality.places('vm'), [home.name]);
      site.machines.get(dc.id)?.shutDown();
      await run.pass(120_000);
      assert.deepEqual(site.reality.places('vm'), [home.name]);
    },
  },
  'a migration that has failed does not stop the failover from its target after a change of the DC': {
    features: { ...FEATURES, nodes: 5 },
    async play(run) {
      const { site, faults } = run;
      const [dc, target, source] = rolesOf(site);
      await place(run, 'vm', source);
      const { fault } = site;
      site.fault = (_, { action }) => action === 'migrate_to';
      await place(run, 'vm', target);
      site.fault = fault;
      await run.pass(5000);
      faults.rebootsFencedNodes = false;
      faults.crash(source.name);
      await run.pass(60_000);
      site.machines.get(dc.id)?.shutDown();
      await run.pass(60_000);
      void site.change(site.dc, standby(target, true));
      await run.pass(120_000);
      assert.equal(site.reality.places('vm').length, 1, 'vm runs nowhere');
    },
  },
};
