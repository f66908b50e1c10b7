/** A service is stopped by hand in maintenance mode, and then refreshed or managed again. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { startLab } from '../../../harness/lab-shell.js';

const { directory, sh } = await startLab(t, 1);

/** Its state file has the monitor's exit status. */
const FRAIL = `#!/bin/sh
case $1 in
  meta-data) echo '<resource-agent name="Frail"><version>1.0</version><parameters/><actions/></resource-agent>';;
  start) echo 0 >${directory}/frail;;
  stop) rm -f ${directory}/frail;;
  monitor) exit "$(cat ${directory}/frail || echo 7)";;
esac
`;

const service = (id: string): string =>
  `crm configure primitive ${id} ocf:pacemaker:Dummy params state=$T/${id} op monitor interval=10s`;
t.match(
  await sh(`crm configure property fencing-enabled=false; ${service('db')}; ${service('web')}
    crm -w configure order db-first Mandatory: db web`),
  { status: 0 },
);

for (const [begin, end] of [
  ['resource maintenance web on', 'resource maintenance web off'],
  ['maintenance on', 'maintenance off'],
  ['node maintenance node1', 'node ready node1'],
])
  t.test(`after ${begin}, a refresh may find the service stopped`, async (t) => {
    const refresh = (option: string): string => `crm -w ${begin}; rm $T/web; crm ${option} resource refresh web`;
    const resume = `crm -w ${end}; test -e $T/web`;
    t.match(await sh(refresh('-w')), { status: 0 });
    t.match(await sh(resume), { status: 0 });
    t.match(await sh(refresh('--follow')), { status: 0, output: /web was found stopped on node1/ });
    t.match(await sh(resume), { status: 0 });
  });

for (const [begin, end] of [
  ['resource unmanage web', 'resource manage web'],
  ['node maintenance node1', 'node ready node1'],
])
  t.test(`${end} finds the service stopped, and starts it without a failure`, async (t) => {
    const { status, output } = await sh(`crm -w ${begin}; rm $T/web; crm --follow ${end}`);
    t.equal(status, 0, output);
    t.match(output, /web was found stopped on node1/);
    t.notMatch(output, /FAILED|cib undo|refresh/);
    t.match(await sh('test -e $T/web'), { status: 0 });
  });

t.test('so it does if a dependant must restart for that', async (t) => {
  const { status, output } = await sh('crm -w maintenance on; rm $T/db; crm --follow maintenance off');
  t.equal(status, 0, output);
  t.match(output, /db was found stopped on node1/);
  t.notMatch(output, /FAILED|cib undo|did not foresee/);
});

t.test('a service that has failed meanwhile is recovered, which is no failure of the change', async (t) => {
  writeFileSync(join(directory, 'Frail'), FRAIL, { mode: 0o755 });
  const setUp = `mkdir $OCF_ROOT/resource.d/own; cp $T/Frail $OCF_ROOT/resource.d/own
    crm -w configure primitive frail ocf:own:Frail; crm -w maintenance on`;
  t.match(await sh(setUp), { status: 0 });
  const { status, output } = await sh('echo 1 >$T/frail; crm --follow maintenance off');
  t.equal(status, 0, output);
  t.match(output, /frail was found failed on node1/);
  t.notMatch(output, /cib undo|did not foresee/);
  t.match(await sh('crm -w resource cleanup frail; grep 0 $T/frail'), { status: 0 });
});

t.test('a refresh fails if the cluster then stops a managed dependant', async (t) => {
  const refresh = 'crm -o core.idle_timeout=50 --follow resource refresh';
  const { status, output } = await sh(`crm -w resource maintenance db on; rm $T/db; ${refresh}`);
  t.equal(status, 3, output);
  t.match(output, /db was found stopped on node1.*not running: web /s);
  t.notMatch(output, /time ran out/, 'it awaits no start');
});
