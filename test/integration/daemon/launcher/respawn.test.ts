import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import { runCrm } from '../../../harness/crm.js';

const directory = mkdtempSync(join(tmpdir(), 'metronome-respawn-'));
const lab = (line: string) => runCrm({ METRONOME_LAB: directory }, ['lab', ...line.split(' ')]);
const log = () => readFileSync(join(directory, 'node1', 'log', 'pacemaker.log'), 'utf8');

async function logged(pattern: RegExp): Promise<RegExpExecArray> {
  for (const end = Date.now() + 60_000; Date.now() < end; await sleep(20)) {
    const match = pattern.exec(log());
    if (match) return match;
  }
  throw new Error(`not logged: ${pattern}`);
}

const pidOf = async (name: string) => Number((await logged(new RegExp(`${name} +\\[(\\d+)\\]`)))[1]);

t.teardown(async () => {
  await lab('down');
  rmSync(directory, { recursive: true, force: true });
});

t.test('a shutdown stops the resources although the respawned controller is still starting', async (t) => {
  await lab('up 1');
  await lab('sh node1 crm_attribute -n stonith-enabled -v false');
  await lab('sh node1 crm -w configure primitive web ocf:pacemaker:Dummy');
  await logged(/Result of start operation for web/);
  // The next controller blocks while it connects to the CIB manager.
  const cibManager = await pidOf('pacemaker-based');
  process.kill(cibManager, 'SIGSTOP');
  try {
    process.kill(await pidOf('pacemaker-controld'), 'SIGKILL');
    await logged(/Connecting to the cluster layer.*Connecting to the cluster layer/s);
    process.kill(await pidOf('pacemakerd'), 'SIGTERM');
    await logged(/Shutting down Pacemaker/);
  } finally {
    process.kill(cibManager, 'SIGCONT');
  }
  await logged(/pacemakerd.*Shutdown complete/);
  t.match(log(), 'Result of stop operation for web');
});
