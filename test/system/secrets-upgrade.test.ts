/** The daemons of a lab change between 0.8.0 and this build, node by node, as by a plain package upgrade. */
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { previousBuild } from '../harness/debian/releases.js';
import { eventually } from '../harness/eventually.js';
import { freePort, startSecretLab } from '../harness/secret-lab.js';

const NODES = ['node1', 'node2', 'node3'];
const RECORD = '<outdated_secret id="db:node3" resource="db" node="node3"/>';
const BAN = '<rsc_location id="cibsecret-outdated-db-on-node3" rsc="db" node="node3" score="-INFINITY"/>';

const old = `PATH=${join(previousBuild(), 'bin')}:$PATH;`;

async function startOldLab(t: Test) {
  const lab = await startSecretLab(t, 3);
  const { sh, must } = lab;
  const holds = (script: string, node?: string): Promise<unknown> =>
    eventually(script, async () => (await sh(script, node)).status === 0);
  const stop = (node: string) =>
    must('pacemakerd --shutdown; while crmadmin -P -t 1s >/dev/null 2>&1; do sleep 0.1; done', node);
  const start = async (node: string, build = ''): Promise<void> => {
    await must(`${build} setsid pacemakerd >/dev/null 2>&1 </dev/null &`, node);
    await holds(`crm_mon -1 | grep -q ' Online:.*${node}'; crm_resource --wait`, node);
  };
  // The lab does not know the daemons that `start` has started.
  t.teardown(() => Promise.all(NODES.map((node) => sh('pacemakerd --shutdown', node))));
  const restart = (node: string, build = '') => stop(node).then(() => start(node, build));
  await must('crm -w configure property fencing-enabled=false');
  for (const node of NODES) await restart(node, old);
  return { ...lab, holds, stop, start, restart };
}

t.test('the secrets survive the upgrade and the way back', { timeout: 0 }, async (t) => {
  const { sh, must, actions, forget, holds, stop, start, restart } = await startOldLab(t);
  const fileOn = (node: string, id: string) => must(`${old} cibsecret --no-cib get ${id} key`, node);
  for (const node of NODES)
    await must(`${old} cibsecret -C set db key ${node === 'node3' ? 'Stale' : 'MadeUp1'}`, node);
  await must(`${old} cibsecret -C set app key One`, 'node1');
  await must(`${old} cibsecret -C set app key Two`, 'node2');
  await must(
    `${old} cibadmin -C -o status -X '${RECORD}'; crm configure primitive db ocf:test:Login key=lrm:// meta target-role=Stopped`,
  );
  await must(`${old} cibadmin -C -o constraints -X '${BAN}'; crm -w resource start db; crm -w maintenance on`);
  forget();

  await restart('node3');
  await restart('node2');
  t.match(await sh('cibsecret set db key Refused', 'node2'), { output: /while a node runs 0\.8\.0/ });
  await restart('node1');
  t.match(await sh('cibsecret set db key Refused'), {
    output: /key of app has one value on node1, and another on node2/,
  });
  t.match(await must('cibsecret sync --from node2', 'node3'), 'Imported');
  t.equal(await must('cibsecret get db key; cibsecret -C get app key', 'node3'), 'MadeUp1\nTwo\n');
  t.notMatch(await must('crm -w maintenance off; cibadmin --query'), 'outdated');
  t.notMatch(actions(), /start|stop|Stale/, 'nothing has restarted, or used the outdated value');

  await must('crm -w maintenance on');
  await stop('node3');
  await must('cibsecret set db key MadeUp2');
  await restart('node1', old);
  forget();
  await start('node3');
  t.match(actions(), 'probe db node3 MadeUp2', 'a node that has missed a change returns to a mixed cluster');
  for (const node of ['node2', 'node3']) await restart(node, old);
  for (const node of NODES) t.equal(await fileOn(node, 'db'), 'MadeUp2\n');
  t.notMatch(actions(), /start|stop|MadeUp1/);

  for (const node of NODES) await must(`${old} cibsecret -C set db key MadeUp3`, node);
  for (const node of NODES) await restart(node);
  await holds('ls $METRONOME_DIR/cib/secrets-*');
  t.equal(await must('cibsecret get db key'), 'MadeUp3\n', 'the cluster imports by itself what 0.8.0 has changed');
  await must('crm -w maintenance off');
  t.notMatch(actions(), /start|stop/);
});

t.test('a node lacks its file while the releases are mixed', { timeout: 0 }, async (t) => {
  const { must, actions, forget, stop, start, restart } = await startOldLab(t);
  for (const node of ['node1', 'node2']) await must(`${old} cibsecret -C set db key MadeUp1`, node);
  const lines = ['primitive db ocf:test:Login key=lrm://', 'primitive web ocf:test:Login', 'group g db web'];
  await must(`${old} printf '%s\\n' '${lines.join("' '")}' 'location l g 9: node1' commit | crm -F -w configure`);
  await must(`${old} crm -w maintenance on; rm -r $METRONOME_DIR/var/lib/pacemaker/lrm/secrets/db`);
  await restart('node1');
  forget();
  await must('crm -w maintenance off');
  t.match(actions(), /stop db node1.*start db node2/s, '0.8.0 has started it, so it stops before it starts elsewhere');

  await stop('node3');
  forget();
  await must('crm -w maintenance on');
  await restart('node2');
  await must('crm -w maintenance off');
  await start('node3', old);
  t.match(await must('crmadmin --dc_lookup'), /node[12]/);
  t.notMatch(actions(), /(?:start|stop) \w+ node2/, 'an upgraded DC restarts nothing for the probe of 0.8.0');
});

t.test('a secret cannot change while a remote node runs 0.8.0', { timeout: 0 }, async (t) => {
  const { sh, must } = await startSecretLab(t, 1);
  await must('crm configure property fencing-enabled=false; head -c 64 /dev/urandom >$PCMK_authkey_location');
  const remote = 'env METRONOME_DIR=$T/remote PCMK_remote_address=127.0.0.1';
  const port = await freePort();
  await must(`${old} mkdir -p $T/remote/run; ${remote} pacemaker-remoted -p ${port} >/dev/null 2>&1 & echo $! >$T/pid`);
  t.teardown(() => sh('kill $(cat $T/pid)'));
  await must(`crm -w configure primitive far ocf:pacemaker:remote server=127.0.0.1 port=${port}`);
  t.match(await sh('cibsecret -C set db key MadeUp1'), { output: /while 0\.8\.0 runs on far/ });
  t.equal(await must('cibsecret --force -C set db key MadeUp1; cibsecret -C get db key'), 'MadeUp1\n');
});
