/** Real daemons that lose their launcher, or their engine. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { SUBDAEMONS } from '../../../../daemon/launcher/core.js';
import { ping } from '../../../../lib/clients/ping.js';
import { killPrograms, processesOf, runsProgram } from '../../../../lib/lab/processes.js';
import { runBuiltCrm, runCrm } from '../../../harness/crm.js';

const directory = mkdtempSync(join(tmpdir(), 'metronome-launcher-'));
const node = join(directory, 'node1');

const lab = async (line: string, env = {}): Promise<string> =>
  (await runBuiltCrm({ ...env, METRONOME_LAB: directory }, ['lab', ...line.split(' ')])).stdout;

const log = (): string => readFileSync(join(node, 'log', 'pacemaker.log'), 'utf8');
const controllerExit = () =>
  log()
    .match(/.*pacemaker-controld\[\d+\] terminated$/gm)
    ?.at(-1);

t.before(() => lab('up 1', { PCMK_node_start_state: 'standby' }));
t.teardown(async () => {
  await lab('down');
  rmSync(directory, { recursive: true, force: true });
});

t.test('the node joins in its configured start state', async (t) => {
  t.match(await lab('sh node1 crm_mon -1'), 'Node node1: standby');
});

t.test('every daemon answers a ping without logging an error', async (t) => {
  await Promise.all(SUBDAEMONS.map(({ socket }) => ping(socket, { METRONOME_DIR: node })));
  t.notMatch(log(), /unexpected message|internal error/);
});

t.test('the next launcher takes the daemons over, and stops them', async (t) => {
  killPrograms(node, ['pacemakerd']);
  const daemons = processesOf(node);
  // On Node.js, for the coverage of commands.
  await runCrm({ METRONOME_LAB: directory }, ['lab', 'start', 'node1']);
  while (!(await lab('sh node1 crmadmin --pacemakerd').catch(() => '')).includes('running'));
  t.equal(processesOf(node).filter((pid) => !daemons.includes(pid)).length, 1, 'it alone is new');
  await lab('sh node1 pacemakerd --shutdown');
  t.same(
    SUBDAEMONS.filter(({ name }) => runsProgram(node, name)),
    [],
  );
  t.match(controllerExit(), 'info:');
});

t.test('the next launcher detects that the controller failed during the shutdown', async (t) => {
  await lab('up');
  killPrograms(node, ['pacemakerd']);
  await lab('start node1');
  while (!(await lab('sh node1 crmadmin --pacemakerd').catch(() => '')).includes('running'));
  const controller = Number([...log().matchAll(/existing pacemaker-controld process \(pid=(\d+)/g)].at(-1)?.[1]);
  process.kill(controller, 'SIGSTOP');
  const shutdown = lab('sh node1 pacemakerd --shutdown');
  while (!(await lab('sh node1 crmadmin --pacemakerd')).includes('shutting'));
  process.kill(controller, 'SIGKILL');
  await shutdown;
  t.match(controllerExit(), 'error:');
});

t.test('a node of which some daemons are left comes back with the lab', async (t) => {
  await lab('up');
  killPrograms(node, ['corosync', 'pacemakerd']);
  t.ok(runsProgram(node, 'pacemaker-execd'));
  await lab('up');
  t.match(await lab('status'), 'node1: running (S_IDLE)');
});

t.test('a second launcher is refused, and records no start', async (t) => {
  const starts = () => readFileSync(join(node, 'log', 'events.jsonl'), 'utf8').split('"started"').length;
  const before = starts();
  await lab('sh node1 pacemakerd').catch(() => {});
  t.match(log(), 'Pacemaker is already active');
  t.equal(starts(), before);
});

t.test('pacemakerd --standby puts an online node in standby', async (t) => {
  await lab('sh node1 crm node online node1');
  await lab('sh node1 pacemakerd --shutdown');
  const exited = lab('sh node1 pacemakerd --standby');
  while (!(await lab('status').catch(() => '')).includes('S_IDLE'));
  t.match(await lab('sh node1 crm_mon -1'), 'Node node1: standby');
  await lab('sh node1 pacemakerd --shutdown');
  await exited;
  await lab('up');
});

t.test('a node that the watchdog device leaves out needs no SBD', async (t) => {
  await lab('sh node1 crm -F configure primitive watchdog stonith:fence_watchdog params pcmk_host_list=other');
  await lab('sh node1 crm_attribute -n stonith-watchdog-timeout -v 30');
  await lab('sh node1 crm -w node online node1');
  t.match(await lab('sh node1 crm_mon -1'), /watchdog.*Started node1/);
});

t.test('Corosync cannot be shut down under a running node, but stops after a fatal exit', async (t) => {
  await lab('sh node1 corosync-cfgtool -H').catch(() => {});
  t.match(await lab('status'), 'node1: running');
  // Fatal on a node without SBD
  await lab('sh node1 crm_resource -r watchdog -p pcmk_host_list -v NODE1 --override watchdog-unsafe').catch(() => {});
  while (runsProgram(node, 'pacemakerd') || runsProgram(node, 'corosync')) await lab('status').catch(() => {});
  t.match(log(), /staying down.*Asking Corosync to shut down/s);
});
