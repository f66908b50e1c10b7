/** The commands of docs/recipes/gfs2.md, on two virtual machines. */
import t from 'tap';
import { formCluster } from '../harness/debian/cluster.js';
import { followManual } from '../harness/debian/manual.js';
import { assertHealthy, disableThrottling } from '../harness/debian/outages.js';
import { runStagesOn, type Stage } from '../harness/debian/scenario.js';
import { NODES, peerOf, rejoin } from '../harness/vm/cluster.js';
import { holdFencing, isolate } from '../harness/vm/faults.js';
import { startGuests, withGuests } from '../harness/vm/hosts.js';
import { fileWriter, RECORDS_FILE, type Writer } from '../harness/vm/writer.js';

const PAGE = 'recipes/gfs2';
const LOCK = '/srv/data/lock';
const writers = new Map<string, Writer>();
const writerOn = (host: string): Writer => writers.get(host) as Writer;

const recovery =
  (fault: 'crash' | 'cut', victim: string): Stage =>
  async (t, hosts) => {
    const survivor = peerOf(victim);
    void hosts.attempt(victim, `flock ${LOCK} sh -c 'touch /run/locked; sleep infinity'`);
    await hosts.until(victim, 'test -e /run/locked');
    const locking = hosts.attempt(survivor, `flock ${LOCK} true`).then(({ status }) => [status, ...hosts.fenced]);
    const allowFencing = holdFencing(hosts);
    const heal = isolate(hosts, victim);
    if (fault === 'crash') await hosts.crash(victim);
    await hosts.until(survivor, 'dlm_tool ls', /wait fencing/);
    await hosts.until(survivor, 'pgrep -x dlm_stonith; pgrep -x fence_power');
    t.equal(await Promise.race([locking, 'blocked']), 'blocked', 'the lock blocks while fencing is pending');
    allowFencing();
    t.same(await locking, [0, `reboot ${victim}`], 'the lock is granted after fencing');
    await writerOn(survivor).assertNothingLost(t, writers.values());
    heal();
    await rejoin(hosts, victim);
    await writerOn(victim).assertNothingLost(t, writers.values());
    t.same(hosts.fenced.splice(0), [`reboot ${victim}`], 'one fencing serves DLM and the DC');
  };

const STAGES: Record<string, Stage> = {
  async 'both nodes append to one file'(t, hosts) {
    await formCluster(hosts);
    await disableThrottling(hosts);
    await followManual(hosts, PAGE, 'Create the file system');
    await followManual(hosts, PAGE, 'Configure the cluster');
    await hosts.each((host) => hosts.run(host, `mountpoint /srv/data; touch ${RECORDS_FILE}; sync`));
    for (const host of NODES) writers.set(host, fileWriter(hosts, host));
    for (const writer of writers.values()) void writer.start();
    for (const writer of writers.values()) await writer.assertNothingLost(t, writers.values());
  },

  'the health check finds no error': assertHealthy,
  'the holder of a lock crashes': recovery('crash', 'node1'),
  'the holder of a lock is cut off': recovery('cut', 'node2'),

  async 'a clean stop needs no fencing'(t, hosts) {
    await hosts.run('node2', 'crm cluster stop');
    await writerOn('node1').assertNothingLost(t, writers.values());
    t.same(hosts.fenced, []);
  },
};

if (withGuests()) {
  t.test('GFS2 on DLM', async (t) => {
    t.teardown(() => {
      for (const writer of writers.values()) writer.stop();
    });
    await runStagesOn(t, await startGuests({ count: 2, sharedDisk: true }), STAGES);
  });
}
