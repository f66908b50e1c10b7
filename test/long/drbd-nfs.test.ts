/** The commands of docs/recipes/drbd-nfs.md, on two virtual machines. */

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import t from 'tap';
import { formCluster, resetFencingCounts } from '../harness/debian/cluster.js';
import type { DebianHosts } from '../harness/debian/hosts.js';
import { followManual } from '../harness/debian/manual.js';
import { assertHealthy, disableThrottling } from '../harness/debian/outages.js';
import { runStagesOn, type Stage } from '../harness/debian/scenario.js';
import { locate, peerOf, rejoin } from '../harness/vm/cluster.js';
import { dropPackets, isolate } from '../harness/vm/faults.js';
import { startGuests, withGuests } from '../harness/vm/hosts.js';
import { Writer } from '../harness/vm/writer.js';

const PAGE = 'recipes/drbd-nfs';
const SHARE = 'nfs://192.168.1.100/srv/data/export';
const CONSTRAINT = 'drbd-fence-by-handler-data-mirror';

const run = async (timeout: number, program: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(program, args, { timeout })).stdout;

/** An NFS client in user space, with a file for each record. */
const writer = new Writer('client', {
  write(record) {
    writeFileSync('/run/record', record);
    return run(10_000, 'nfs-cp', '/run/record', `${SHARE}/${record}`);
  },
  async read() {
    const records: string[] = [];
    for (const name of (await run(120_000, 'nfs-ls', SHARE)).match(/client-\d+/g) ?? [])
      records.push(await run(120_000, 'nfs-cat', `${SHARE}/${name}`));
    return records;
  },
});

/** The exit status of the handler's last call, from the kernel's log. */
const HANDLER_RESULT = "dmesg | grep -o 'fence-peer helper returned .*' | tail -n 1";

async function resynchronise(hosts: DebianHosts, host: string): Promise<void> {
  await rejoin(hosts, host);
  await hosts.until(host, 'cat /proc/drbd', /UpToDate\/UpToDate/);
  await hosts.until(host, `cibadmin -Q -o constraints | grep -c ${CONSTRAINT}`, /^0$/m);
  await hosts.run(host, 'crm_resource --wait');
  await writer.progress();
}

const failover =
  (fault: 'crash' | 'cut'): Stage =>
  async (t, hosts) => {
    const primary = await locate(hosts, 'fs');
    const survivor = peerOf(primary);
    const heal = isolate(hosts, primary);
    if (fault === 'crash') await hosts.crash(primary);
    await hosts.poweredOff(primary);
    await writer.assertNothingLost(t);
    t.match(await hosts.run(survivor, HANDLER_RESULT), 'returned 7', 'the handler saw that the peer was fenced');
    t.match(await hosts.run(survivor, 'crm configure show'), CONSTRAINT);
    heal();
    await resynchronise(hosts, primary);
    t.same(hosts.fenced.splice(0), [`reboot ${primary}`]);
  };

const STAGES: Record<string, Stage> = {
  async 'the recipe serves NFS'(t, hosts) {
    await formCluster(hosts);
    await disableThrottling(hosts);
    await followManual(hosts, PAGE, 'Mirror the disk');
    await followManual(hosts, PAGE, 'Configure the cluster');
    await hosts.each((host) => hosts.run(host, 'sync'));
    void writer.start();
    await writer.assertNothingLost(t);
  },

  'the health check finds no error': assertHealthy,
  'the primary crashes': failover('crash'),
  'the primary is cut off': failover('cut'),

  async 'an outdated peer is not promoted'(t, hosts) {
    const primary = await locate(hosts, 'fs');
    const outdated = peerOf(primary);
    const heal = dropPackets('tcp dport 7788');
    await hosts.until(primary, HANDLER_RESULT, /returned 4/);
    await writer.progress();
    await resetFencingCounts(hosts, primary);
    await hosts.crash(primary);
    await hosts.until(outdated, 'crm_mon -1', /OFFLINE/);
    const state = await hosts.run(outdated, 'crm_resource --wait; cat /proc/drbd; crm_mon -1');
    t.match(state, 'ro:Secondary/Unknown ds:UpToDate/', 'only the cluster knows that this copy is outdated');
    t.notMatch(state, /Promoted:|Failed Resource Actions/);
    heal();
    await resynchronise(hosts, primary);
    await writer.assertNothingLost(t);
    t.same(hosts.fenced, [`reboot ${primary}`]);
  },
};

if (withGuests(['nfs-cp'])) {
  t.test('NFS on DRBD', async (t) => {
    t.teardown(() => writer.stop());
    await runStagesOn(t, await startGuests({ count: 2 }), STAGES);
  });
}
