/** The daemons of a lab replicate a secret. The oracle is what the agents get, and what the files hold. */
import t from 'tap';
import { blocksOf } from '../../../harness/debian/manual.js';
import { eventually } from '../../../harness/eventually.js';
import { freePort, startSecretLab } from '../../../harness/secret-lab.js';

const copiesOn = (node: string, resource: string): string[] => [
  `lab/${node}/cib/secrets-ID 600`,
  `lab/${node}/var/lib/pacemaker/lrm/secrets/${resource}/key 600`,
];

t.test('the life of a secret', { timeout: 0 }, async (t) => {
  const { lab, sh, must, actions, forget, filesWith } = await startSecretLab(t, 3);
  const got = (line: RegExp): Promise<unknown> => eventually(`${line}`, () => line.test(actions()));
  await must('crm -w configure primitive power stonith:fence_login pcmk_host_list="node1 node2 node3"');
  await must('crm -w configure property fencing-enabled=true');

  t.match(await sh('crm configure primitive db ocf:test:Login key=lrm://'), { output: /no secret is stored for key/ });
  await must('cibsecret --no-cib set power key MadeUp3');
  const forced = await sh('crm -F -w configure primitive db ocf:test:Login key=lrm:// op monitor interval=1s');
  t.match(forced, { status: 3, output: /Unable to load CIB secrets/ });
  t.match(await must('crm resource why db || true'), 'cibsecret set db', 'a forced placeholder without a value');
  t.equal(actions().match(/ db /), null, 'its agent has not run');
  await lab('stop', 'node3');
  await must('cibsecret set db key MadeUp1 && crm_resource --wait');
  await got(/start db node\d MadeUp1/);
  const log = await must('crm cib log');
  t.match(await sh('crm resource secret db set kye MadeUp0'), { status: 1, output: /kye/ });
  t.equal(await must('crm cib log'), log, 'a refused secret makes no revision');
  t.not((await sh('cibsecret --no-cib get db kye')).status, 0, 'a refused secret is not kept');

  forget();
  t.match(await must('cibsecret set db key MadeUp2', 'node2'), 'is not restarted');
  await got(/monitor db node\d MadeUp2/);
  await must('crm -w resource param power set key lrm://');
  await must('crm_resource --wait; cibsecret set power key MadeUp4');
  t.notMatch(actions(), /(?:start|stop) db/, 'a new value restarts nothing');
  await must('stonith_admin --query power; pcs cluster cib $T/old.xml');
  await got(/monitor power node\d MadeUp4/);

  forget();
  await lab('start', 'node3');
  await got(/probe db node3 MadeUp2/);
  t.match(await must('cibsecret sync', 'node3'), 'Nothing to do');
  t.equal(await must('cibsecret get power key', 'node3'), 'MadeUp4\n', 'the node that was down');
  t.notMatch(actions(), 'MadeUp1');

  await must(
    'crm_resource --wait; cibadmin --query --scope configuration | cibadmin --replace --scope configuration -p',
  );
  await must('crm -F -w configure rename db main');
  await got(/start main node\d MadeUp2/);
  const undone = await must(
    `crm -F -w configure delete main; crm -F -w cib undo $(crm cib log | tail -1 | cut -d' ' -f1)`,
  );
  t.match(undone, 'secret of a former resource');
  t.equal(await must('cibsecret get main key'), 'MadeUp2\n', 'renamed, deleted and restored');
  await must('cibsecret delete db key');
  t.match(await sh('CIB_user=nobody cibsecret get main key'), { status: 4, output: /Only root and hacluster/ });

  await must('crm cib new copy; crm snapshot $T/snapshot.xml; crm report -S -Q -d $T/report; crm cib log >$T/log');
  const expected = ['node1', 'node2', 'node3'].flatMap((node) => copiesOn(node, 'main'));
  await eventually('the older sets are deleted', async () => (await filesWith('MadeUp2')).length <= expected.length);
  t.same(await filesWith('MadeUp2'), expected);
  t.same(await filesWith('MadeUp1'), []);

  await must('pcs config backup $T/backup; cibsecret set main key MadeUp5');
  await lab('down');
  for (const node of ['node1', 'node2', 'node3']) await must('pcs config restore --local $T/backup.tar.bz2', node);
  forget();
  await lab('up');
  await got(/start main node\d MadeUp2/);
  t.equal(await must('cibsecret sync >/dev/null; cibsecret get power key', 'node2'), 'MadeUp4\n');

  await must('crm_resource --wait');
  await lab('stop', 'node3');
  await lab('stop', 'node2');
  t.match(await sh('cibsecret set main key MadeUp6'), { output: /no quorum/ });
  await must('cibsecret --force set main key MadeUp6');
  t.match(await sh(`crm cib undo $(crm cib log | tail -1 | cut -d' ' -f1)`), { output: /changed only a secret/ });
});

t.test('a deletion also deletes the value that a restore has replaced', { timeout: 0 }, async (t) => {
  const { lab, sh, must, filesWith } = await startSecretLab(t, 3);
  const nodes = ['node1', 'node2', 'node3'];
  const isGone = (value: string): Promise<unknown> =>
    eventually(`no file has ${value}`, async () => (await filesWith(value)).length === 0);
  await must(`crm configure property fencing-enabled=false; crm configure primitive db ocf:test:Login
    cibsecret set db key MadeUp1; cibsecret -C set db pin MadeUp1
    pcs config backup $T/backup; cibsecret set db key MadeUp2; cibsecret -C set db pin MadeUp3
    cibsecret -C set later key MadeUp4; cibsecret -C set other key MadeUp5`);
  await lab('down');
  for (const node of nodes) t.match(await must('pcs config restore --local $T/backup.tar.bz2', node), '/.replaced');
  await lab('up');
  await must('crm_resource --wait; cibsecret sync; cibsecret delete db key');
  await isGone('MadeUp2');
  await must('cibsecret --no-cib delete later key');
  await isGone('MadeUp4');

  await lab('stop', 'node3');
  await must('cibsecret --no-cib delete db pin');
  await lab('start', 'node3');
  await isGone('MadeUp3');

  await must('crm_resource --wait; cibsecret -C set other key MadeUp6; crm configure primitive other ocf:test:Login');
  await must('cibsecret unstash other key; crm_resource --wait');
  await must('cibsecret -C set other key MadeUp7');
  await lab('stop', 'node3');
  await lab('stop', 'node2');
  t.match(await sh('cibsecret --no-cib delete other key'), { output: /no quorum/ });
  await lab('down');
  const kept = nodes.map((node) => `lab/${node}/var/lib/pacemaker/lrm/secrets/.replaced/other/key 600`);
  t.same(await filesWith('MadeUp5'), kept, 'a value that nobody has deleted');
});

t.test("the manual's restore of a text backup needs the secrets", { timeout: 0 }, async (t) => {
  const { sh, must } = await startSecretLab(t, 1);
  const restore = blocksOf('upgrade-and-backup', 'Restore')[0].script.replace('/root', '$T');
  await must(`crm configure property fencing-enabled=false; crm configure primitive db ocf:test:Login
    cibsecret set db key MadeUp1; crm configure save $T/cluster.crm
    cibsecret delete db key; crm -w configure primitive extra ocf:test:Login`);
  t.match(await sh(restore), { status: 1, output: 'no secret is stored for key' });
  await must(`cibsecret --no-cib set db key MadeUp1; ${restore}`);
  t.notMatch(await must('crm configure show'), 'extra', 'it deletes a running resource without force');
});

t.test('a remote node gets a value with its action, and stores none', { timeout: 0 }, async (t) => {
  const { sh, must, actions, filesWith } = await startSecretLab(t, 1);
  const got = (line: RegExp): Promise<unknown> => eventually(`${line}`, () => line.test(actions()));
  await must('crm configure property fencing-enabled=false; head -c 64 /dev/urandom >$PCMK_authkey_location');
  const remote = 'env METRONOME_DIR=$T/remote PCMK_remote_address=127.0.0.1';
  const port = await freePort();
  await must(`mkdir -p $T/remote/run; ${remote} pacemaker-remoted --port ${port} >/dev/null 2>&1 & echo $! >$T/pid`);
  t.teardown(() => sh('kill $(cat $T/pid)'));
  await must(`crm -w configure primitive far ocf:pacemaker:remote server=127.0.0.1 port=${port}`);
  await must('cibsecret -C set db key MadeUp1; cibsecret -C set other key MadeUp2');
  await must(
    `printf '%s\\n' 'primitive db ocf:test:Login key=lrm:// op monitor interval=1s' 'location l db inf: far' commit | crm configure`,
  );
  await got(/start db far MadeUp1/);
  await must('cibsecret set db key MadeUp3');
  await got(/monitor db far MadeUp3/);
  t.same(await filesWith('MadeUp3'), copiesOn('node1', 'db'));
  t.match(await sh(`${remote} cibsecret -C get other key`), { status: 4, output: /has had no action of other/ });
});

t.test('no writer stores a mask, or replaces a secret in silence', { timeout: 0 }, async (t) => {
  const { sh, must } = await startSecretLab(t, 1);
  await must('crm configure property fencing-enabled=false');
  const pair = '<instance_attributes id="a"><nvpair id="p" name="passwd" value="******"/></instance_attributes>';
  const create = `cibadmin -C -o resources -X '<primitive id="db" class="ocf" provider="pacemaker" type="Dummy">${pair}</primitive>'`;
  for (const script of [create, "pcs resource create db ocf:pacemaker:Dummy 'passwd=******'"])
    t.match(await sh(script), { status: /[1-9]/, output: /the value of passwd is a mask/ });
  await must(`pcs cluster cib $T/file.xml; CIB_file=$T/file.xml ${create}`);

  await must('pcs resource create main ocf:pacemaker:Dummy passwd=MadeUp1');
  await must('pcs resource update main fake=pg://host/db');
  for (const script of [
    "pcs resource update main 'fake=pg://me:******@host/db'",
    "crm_resource -r main -p fake -v 'ro,password=******'",
    "pcs resource update main 'passwd=*****'",
    "pcs alert create path=/bin/true id=a; pcs alert recipient add a 'value=https://host/******'",
  ])
    t.match(await sh(script), { status: /[1-9]/, output: /is a mask/ }, script);
  t.match(await sh('cibsecret set main passwd MadeUp2'), { output: /cibsecret stash main passwd/ });
  t.notMatch(await must('for verb in stash unstash; do crm resource secret main $verb passwd; done'), 'clear text');
  for (const script of ['pcs resource update main passwd=MadeUp2', 'crm resource param main set passwd MadeUp3']) {
    const output = await must(`cibsecret stash main passwd; ${script}`);
    t.match(output, /clear text.*cibsecret set main passwd/);
    t.notMatch(output, 'MadeUp');
  }
});
