import { join } from 'node:path';
import t from 'tap';
import { processesOf } from '../../../lib/lab/processes.js';
import { startTimeOf } from '../../../lib/os/processes/process.js';
import { startLab } from '../../harness/lab-shell.js';

t.test("all daemons of a node ignore Pacemaker's debugging signals", async (t) => {
  const { env, sh } = await startLab(t, 1);
  await sh('crm_resource --wait');
  const daemons = processesOf(join(env.METRONOME_LAB, 'node1'));
  t.ok(daemons.length >= 8, 'the engine, the launcher and its six daemons');
  for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGTRAP', 'SIGTRAP']) {
    for (const pid of daemons) process.kill(pid, signal);
    t.match(await sh(`attrd_updater -n last -U ${signal}; crm_resource --wait`), { status: 0 });
    t.same(daemons.filter(startTimeOf), daemons, signal);
  }
});
