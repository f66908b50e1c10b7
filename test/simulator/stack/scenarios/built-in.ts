/** The resource classes that the executor implements itself, and the launcher's service for sbd. */
import assert from 'node:assert/strict';
import { UNWATCHED_ATTRIBUTE } from '../../../../cib/options/self-fencing.js';
import type { FakeSystemd } from '../../systemd.js';
import { merge, move, standby, targetRole } from '../operator.js';
import type { Run } from '../run.js';
import { logOf, nodeOf, place, rolesOf, type Scenario } from './steps.js';

const UNITS = { hasUnit: true };
const DEVICES = { runsDevices: true };
const systemdOf = ({ site }: Run, node: string) => site.reality.systemd.get(node) as FakeSystemd;

async function query(run: Run): Promise<string> {
  let cib = '';
  void run.site.query(run.site.dc).then((text = '') => (cib = text));
  await run.pass(2000);
  return cib;
}

/** @returns the node on which the fence device runs, with a monitor */
async function monitorDevice(run: Run): Promise<string> {
  const monitor = '<operations><op id="fence-m" name="monitor" interval="5s" timeout="10s"/></operations>';
  void run.site.change(run.site.dc, merge('resources', `<primitive id="fence">${monitor}</primitive>`));
  const [, node = ''] = /Result of monitor operation for fence on (\w+): OK/.exec(await logOf(run, 10_000)) ?? [];
  assert(node, 'the device is monitored');
  return node;
}

export const BUILT_IN: Readonly<Record<string, Scenario>> = {
  'a systemd job that outlives its executor starts no second copy': {
    features: UNITS,
    async play(run) {
      const { site, faults } = run;
      const [dc, idle, busy] = rolesOf(site);
      await place(run, 's', dc);
      systemdOf(run, busy.name).jobMs = 15_000;
      void site.change(site.dc, move('s', busy));
      await run.until('the start is queued', () => systemdOf(run, busy.name).isBusy);
      void site.change(site.dc, move('s', dc));
      // While the DC waits for the idle node, the busy one rejoins unfenced.
      site.machines.get(idle.id)?.hangLauncher(true);
      for (const { name } of [idle, busy]) {
        faults.killExecutor(name);
        await run.pass(1500);
      }
      site.machines.get(idle.id)?.hangLauncher(false);
      await run.pass(100_000);
      assert.deepEqual(site.power.switched, []);
      assert.deepEqual(site.reality.places('s'), [dc.name]);
    },
  },
  'a unit stops although systemd re-executes itself, and its signal is lost': {
    features: UNITS,
    async play(run) {
      const { site } = run;
      const systemd = systemdOf(run, site.reality.places('s')[0] as string);
      systemd.jobMs = 1000;
      void site.change(site.dc, targetRole('s', 'Stopped'));
      await run.until('the stop is queued', () => systemd.isBusy);
      systemd.reexecute(5000);
      assert.match(await logOf(run, 10_000), /Result of stop operation for s on \w+: OK/);
    },
  },
  'the crash of a unit is noticed before its next monitor': {
    features: UNITS,
    async play(run) {
      await run.pass(5000);
      systemdOf(run, run.site.reality.places('s')[0] as string).crash('s');
      assert.match(await logOf(run, 100), /Result of monitor operation for s on \w+: Not running/);
      await run.recover();
    },
  },
  'a fence device is recovered after the crash of its fencer': {
    features: DEVICES,
    async play(run) {
      run.faults.kill(nodeOf(run.site, await monitorDevice(run)), 'fencer', 0);
      await run.pass(30_000);
      assert.equal(run.site.reality.places('fence').length, 1);
      run.faults.crash(rolesOf(run.site)[2].name);
      await run.recover();
    },
  },
  "a fence device moves off a node whose fencer hangs, without that node's fencing": {
    features: DEVICES,
    async play(run) {
      const { site } = run;
      const node = nodeOf(site, await monitorDevice(run));
      run.faults.hangUntilKilled(node, 'fencer');
      assert.match(await logOf(run, 60_000), /error: Result of monitor operation for fence/);
      void site.change(site.dc, standby(node, true));
      await run.pass(30_000);
      assert.equal(site.reality.places('fence').filter((name) => name !== node.name).length, 1);
      assert.deepEqual(site.power.switched, []);
    },
  },
  'a node without a working sbd watcher is marked in the CIB': {
    features: { fencing: 'watchdog' },
    async play(run) {
      await run.pass(40_000);
      assert(!(await query(run)).includes(UNWATCHED_ATTRIBUTE));
      run.site.unwatched.add(rolesOf(run.site)[2].name);
      await run.pass(40_000);
      assert((await query(run)).includes(UNWATCHED_ATTRIBUTE));
    },
  },
};
