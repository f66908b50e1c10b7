/** pcs on the nodes of a lab, following guides for real hosts. It needs no login and does not change the host. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { built, MAIN, runBuiltCrm } from '../../harness/crm.js';

const directory = mkdtempSync(join(tmpdir(), 'metronome-lab-pcs-'));

/** @returns stdout and stderr, even if the command fails */
async function lab(...words: readonly string[]): Promise<string> {
  const { stdout, stderr } = await runBuiltCrm({ METRONOME_LAB: directory }, ['lab', ...words]).catch(
    (error: { readonly stdout: string; readonly stderr: string }) => error,
  );
  return `${stdout}${stderr}`;
}

/** These run on Node.js, because the coverage of commands depends on them. */
const RECORDED = /^host auth|^cluster (?:node remove|uidgid|rename)/;

function runOn(node: string, program: string, line: string): Promise<string> {
  const command = RECORDED.test(line) ? [process.execPath, MAIN, program] : built(program);
  return lab('sh', node, ...command, ...line.split(' '));
}

t.before(() => lab('up', '3'));
t.teardown(async () => {
  await lab('down');
  rmSync(directory, { recursive: true, force: true });
});

/** Run in sequence on node2. */
const STEPS: readonly (readonly [line: string, prints: RegExp])[] = [
  ['host auth node1 node2 node3 -u hacluster -p secret', /already authenticated/],
  ['cluster setup web node1 node2 node3', /Error: .*'crm lab up'/s],
  ['pcsd status', /node1: Online\n {2}node2: Online\n {2}node3: Online\n/],
  ['cluster enable --all', /node3: Cluster Enabled/],
  ['cluster stop', /node2: Stopping Cluster \(pacemaker\)\.\.\.\nnode2: Stopping Cluster \(corosync\)/],
  ['status', /is pacemaker running\?/],
  ['cluster start --wait', /node2: Started/],
  ['cluster stop node1 node3', /Error: .*loss of the quorum/s],
  ['cluster node remove node3', /node1: Corosync configuration reloaded.*node3: Successfully destroyed cluster/s],
  ['status nodes corosync', /Online: node1 node2\n/],
  ['cluster cib', /^(?!.*uname="node3").*uname="node2"/s],
  ['cluster node add node3 --start --wait', /using '127\.0\.0\.3'.*node3: Started/s],
  ['cluster node add node9', /Error: 'node9' is not in this lab: 'crm lab add' adds a node/],
  ['cluster kill', /^$/],
  ['stonith sbd watchdog list', /Error: .*sbd is not available in this lab/s],
];

t.test('cluster commands work on a lab node', async (t) => {
  for (const [line, prints] of STEPS) {
    t.match(await runOn('node2', 'pcs', line), prints, line);
  }
  t.match(await lab('status'), /node1: running.*node2: down\nnode3: running/s, 'one node alone was killed');
});

t.test('lab up restores a destroyed node', async (t) => {
  await lab('up');
  const destroyed = await runOn('node1', 'pcs', 'cluster destroy --yes');
  t.match(destroyed, /node1: Successfully destroyed cluster/);
  t.match(await lab('status'), /node1: down/);
  t.match(await lab('up'), /node1, node2, node3: online/);
});

t.test('an added node joins the running cluster', async (t) => {
  t.match(await lab('add'), 'node4 has been added');
  t.equal((await lab('sh', 'node1', 'crm_node', '--partition')).trim(), 'node1 node2 node3 node4');
});

t.test("a node that is removed from a stopped node's CIB stays removed", async (t) => {
  await lab('sh', 'node1', `cibadmin -C -o nodes -X '<node id="9" uname="gone"/>'`);
  t.match(await runOn('node1', 'pcs', 'cluster cib'), /uname="gone"/);
  await runOn('node1', 'pcs', 'cluster stop --all');
  for (const node of ['node1', 'node2', 'node3', 'node4'])
    t.equal(await runOn(node, 'pcs', 'cluster remove_nodes_from_cib gone'), '');
  await lab('up');
  t.match(await runOn('node1', 'pcs', 'cluster cib'), /^(?!.*uname="gone").*uname="node1"/s);
});

t.test('tool behaviour that agents depend on', async (t) => {
  const query = 'attrd_updater -n gtid -U 1 --wait=cluster && attrd_updater -n gtid -Q -N node2';
  t.equal(await lab('sh', 'node1', query), 'name="gtid" host="node2" value=""\n', 'a value that only others have');
  const file = join(directory, 'monitor.pid');
  const monitor = `crm_mon -p ${file} -d -h ${file}.html && cat /proc/$(cat ${file})/cmdline && kill $(cat ${file})`;
  t.match(await lab('sh', 'node1', monitor), /crm_mon\0-p/, 'ClusterMon finds its process');
});

t.test('a node writes its files in its own directory', async (t) => {
  const files: Readonly<Record<string, string>> = {
    'client cert-key-gen': 'var/lib/pcsd/pcsd.key',
    'cluster uidgid add uid=postgres': 'etc/corosync/uidgid.d/pcs-uidgid-postgres-',
    'booth setup sites 10.0.0.1 10.0.0.2 arbitrators 10.0.0.3': 'etc/booth/booth.conf',
  };
  for (const [line, file] of Object.entries(files)) {
    await runOn('node1', 'pcs', line);
    t.ok(existsSync(join(directory, 'node1', file)), file);
  }
});

t.test('a line in quotes is read by a shell on the node', async (t) => {
  t.equal(await lab('sh', 'node1', 'echo "$METRONOME_NODE" | tr n N'), 'Node1\n');
});

/** Commands that would affect the host, or all nodes at once. */
const WITH_CRM: Readonly<Record<string, RegExp>> = {
  'cluster remove -y node2': /ERROR: .*not available in this lab/,
  'cluster crash_test --kill-corosync': /ERROR: .*'crm lab kill'/,
  'cluster rename web': /restart the cluster/,
};

t.test('crm does not change the host either', async (t) => {
  for (const [line, prints] of Object.entries(WITH_CRM)) {
    t.match(await runOn('node1', 'crm', line), prints, line);
  }
});
