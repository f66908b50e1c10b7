/** `crm cluster patch` on a lab of two nodes. */
import t from 'tap';
import { startLab } from '../../harness/lab-shell.js';

const { sh } = await startLab(t, 2);

/** Records its node and any daemon that answers there. It fails, or waits, while a file says so. */
const COMMAND = `echo "$METRONOME_NODE" >>$T/ran; cibadmin -Q >>$T/ran 2>/dev/null
  while [ -e $T/hold ]; do sleep 0.1; done; echo patching; [ ! -e $T/fail-$METRONOME_NODE ]`;
const PATCH = `crm cluster patch -y --reboot '${COMMAND}'`;
const ran = async () => (await sh('cat $T/ran; rm $T/ran')).output;
const WEB_ON = 'crm_resource --locate --quiet -r web';

t.test('the plan', async (t) => {
  const resources = 'primitive web ocf:metronome:Dummy meta resource-stickiness=100\nlocation home web 10: node1';
  await sh(`printf 'property stonith-enabled=false\n${resources}\n' | crm -w configure load update -`);
  const { output } = await sh(
    "crm cluster patch --dry-run 'touch $T/ran'; test ! -e $T/ran; crm cluster patch --status",
  );
  t.match(output, /1\. node2: no interruption\n.*2\. node1\n.*web moves from node1 to node2\n.*No patch run/);
  await sh('crm -w configure location pin web -inf: node2');
  t.match(await sh(PATCH), { status: 1, output: 'Cannot patch node1: no other node can take over web' });
  await sh('crm -w configure delete pin');
});

t.test('a failure stops the run, and --abort returns the node', async (t) => {
  await sh('touch $T/fail-node2; crm -w node standby node2 reboot');
  await sh('crm -w node online node2');
  const output = /node2: \| patching\n.*Cannot patch node2: the command failed with exit status 1/s;
  t.match(await sh(PATCH), { status: 1, output });
  t.match((await sh(`${WEB_ON}; crm cluster patch --status`)).output, /^node1\n.*has stopped\n.*node2: in progress/);
  t.notMatch((await sh('cibadmin -Q')).output, 'patching', 'the CIB does not hold the command');
  t.match(await sh('crm cluster patch -y --abort; crm_mon -1'), { status: 0, output: 'Online: [ node1 node2 ]' });
  t.equal(await ran(), 'node2\n');
});

t.test('a killed run resumes on another node, without repeating the command', async (t) => {
  const killed = await sh(`rm $T/fail-node2; touch $T/hold; ${PATCH} >$T/out 2>&1 &
    until [ -e $T/ran ]; do kill -0 $!; sleep 0.1; done; ${PATCH} || kill -KILL $!; wait $! || rm $T/hold`);
  t.match(killed.output, 'Another patch is running on node1');
  t.match(await sh(PATCH, 'node2'), { status: 0, output: /Resuming.*node2: rebooting.*node1: rebooting.*Patched/s });
  t.equal(await ran(), 'node2\nnode1\n');
  t.match((await sh(`${WEB_ON}; crm_mon -1`)).output, /^node2\n.*Online: \[ node1 node2 \]/s);
  t.notMatch((await sh('cibadmin -Q')).output, /"cluster-patch"|name="standby"/);
});

t.test('without --reboot, and with a node in standby until its restart', async (t) => {
  await sh('crm -w resource stop web');
  await sh('crm -w node standby node1 reboot');
  t.match(await sh(`crm cluster patch -y '${COMMAND}'`), { status: 0, output: 'Patched node1, node2' });
  t.equal(await ran(), 'node1\nnode2\n');
  const standby = 'crm_attribute -N node1 -n standby -G -q -d none';
  t.equal((await sh(`${standby} -l reboot; ${standby} -l forever`)).output, 'on\nnone\n');
});
