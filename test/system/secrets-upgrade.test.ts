/** The daemons of a lab change between the previous release and this build, node by node, as by a plain package upgrade. */
import { join } from 'node:path';
import t from 'tap';
import { previousBuild } from '../harness/debian/releases.js';
import { eventually } from '../harness/eventually.js';
import { daemonsOf, freePort, startSecretLab } from '../harness/secret-lab.js';

const NODES = ['node1', 'node2', 'node3'];

const old = `PATH=${join(previousBuild(), 'bin')}:$PATH;`;

t.test('either release changes a secret, during the upgrade and the way back', { timeout: 0 }, async (t) => {
  const lab = await startSecretLab(t, 3);
  const { must, actions, forget } = lab;
  const { stop, start, restart } = daemonsOf(t, lab, NODES);
  const valuesOn = (...builds: string[]): Promise<string[]> =>
    Promise.all(NODES.map((node, index) => must(`${builds[index]} cibsecret get db key`, node)));
  await must('crm -w configure property fencing-enabled=false');
  for (const node of NODES) await restart(node, old);
  await must(`${old} cibsecret -C set db key MadeUp1; crm -w configure primitive db ocf:test:Login key=lrm://`);
  await must(`${old} crm -w maintenance on`);
  forget();

  await restart('node3');
  t.match(actions(), 'probe db node3 MadeUp1');
  await must('cibsecret set db key MadeUp2', 'node3');
  t.same(await valuesOn(old, old, ''), Array(3).fill('MadeUp2\n'), 'the previous release takes a change of this one');

  await stop('node2');
  await must(`${old} cibsecret set db key MadeUp3`);
  await start('node2');
  t.match(actions(), 'probe db node2 MadeUp3', 'a node upgrades after it has missed a change');
  await restart('node1');
  t.same(await valuesOn('', '', ''), Array(3).fill('MadeUp3\n'));

  await stop('node3');
  await must('cibsecret set db key MadeUp4');
  await start('node3', old);
  t.match(actions(), 'probe db node3 MadeUp4', 'a node goes back after it has missed a change');
  for (const node of ['node1', 'node2']) await restart(node, old);
  t.same(await valuesOn(old, old, old), Array(3).fill('MadeUp4\n'));
  await must(`${old} crm -w maintenance off`);
  t.notMatch(actions(), /start|stop/);
});

t.test('a remote node that runs the previous release gets a secret', { timeout: 0 }, async (t) => {
  const { sh, must, actions } = await startSecretLab(t, 1);
  await must('crm configure property fencing-enabled=false; head -c 64 /dev/urandom >$PCMK_authkey_location');
  const remote = 'env METRONOME_DIR=$T/remote PCMK_remote_address=127.0.0.1';
  const port = await freePort();
  await must(`${old} mkdir -p $T/remote/run; ${remote} pacemaker-remoted -p ${port} >/dev/null 2>&1 & echo $! >$T/pid`);
  t.teardown(() => sh('kill $(cat $T/pid)'));
  await must(`crm -w configure primitive far ocf:pacemaker:remote server=127.0.0.1 port=${port}`);
  await must('cibsecret -C set db key MadeUp1; crm configure primitive db ocf:test:Login key=lrm://');
  await must('crm -w configure location there db inf: far');
  await t.resolves(eventually('the start', () => actions().includes('start db far MadeUp1')));
});
