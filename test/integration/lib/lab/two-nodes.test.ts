/** The defaults and refusals that keep a cluster of two nodes safe. Each step continues from the last. */

import { setTimeout as pause } from 'node:timers/promises';
import t from 'tap';
import { startLab } from '../../../harness/lab-shell.js';
import { runExercises } from '../../exercises/exercise.js';

const WAIT_TIMEOUT_MS = 120_000;

t.test('a lab of two nodes', async (t) => {
  const { sh, lab } = await startLab(t, 2);
  const check = async (script: string, status: number, output: RegExp = /^/): Promise<boolean> =>
    t.match(await sh(script), { status, output }, script);
  const eventually = async (script: string, output: RegExp, node?: string): Promise<void> => {
    const deadline = performance.now() + WAIT_TIMEOUT_MS;
    while (!output.test((await sh(script, node)).output) && performance.now() < deadline) await pause(200);
    t.match(await sh(script, node), { output }, script);
  };
  const SITE = 'crm configure primitive site ocf:metronome:Dummy op monitor interval=10s';

  await check(SITE, 1, /fence device.*SBD.*fencing-enabled=false/);
  await check('crm configure primitive power stonith:fence_lab params plug=3', 0, /WARNING.*power.*pcmk_host_list/);
  await check(SITE, 1, /no fence device has a target/);
  await check('crm configure location power-elsewhere power -inf: node2', 0);
  await check(SITE, 0);
  await check('crm configure delete power-elsewhere', 1, /no fence device has a target/);

  await check('stonith_admin --confirm node2 --force', 1, /node2 is down: it is online.*--override second-copy/);
  await check('stonith_admin --confirm nod2', 105, /unknown node 'nod2' \(did you mean node2/);
  await check('pcs stonith confirm node2 --yes', 1, /it is online/);
  await check('pcs stonith confirm node2 --yes --force', 1, /it is online/);
  await check('pcs stonith confirm nod2 --force', 1, /unknown node.*both --yes and --force/s);
  await check('crm cib new draft', 0);
  await check('CIB_shadow=draft stonith_admin --reboot node2', 1, /shadow copy draft is in use.*--force/);
  await check('CIB_shadow=draft pcs stonith fence node2', 1, /shadow copy draft is in use.*--force/);
  await check('CIB_shadow=draft stonith_admin --force --confirm absent', 0);
  await check('stonith_admin --history node2 --verbose', 0, /^0 events/);

  await check('crm -w configure property stonith-enabled=false load-threshold=0%', 0);
  for (const tool of ['crm', 'pcs']) await check(`${tool} status`, 0, /Fencing is disabled/);
  await lab('cut', 'node2');
  for (const node of ['node1', 'node2'])
    await eventually('crm_mon -1', new RegExp(`OFFLINE.*site.*Started ${node}`, 's'), node);
  await lab('heal');
  const twice = /site was active on 2 nodes at once: node1, node2/;
  await eventually('crm status', twice);
  await check('crm_resource --wait; crm resource cleanup power; pcs status', 0, twice);
  await eventually('crm history incidents', twice);
  await check('crm resource cleanup site >/dev/null; crm status', 0, /^(?!.*at once)/s);

  await check('crm configure property stonith-enabled=true', 0);
  await lab('down');
  await lab('start', 'node1');
  await eventually('crm status', /wait_for_all: crm cluster unblock/);
  await check('crm cluster unblock', 1, /powered off: node2.*--yes/);
  // In this process, where the command is recorded.
  const variables = (await sh('env')).output.matchAll(/^(\w+)=(.*)$/gm);
  const env = Object.fromEntries([...variables].map(([, name, value]) => [name, value]));
  await runExercises(t, [['crm cluster unblock --yes', /node2 confirmed fenced/]], { env, isLive: true });
  await eventually('crm_mon -1', /with quorum.*site.*Started node1/s);
});
