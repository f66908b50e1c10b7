/** A lab imports the files that 0.8.0 or Pacemaker has left on its nodes. */
import t from 'tap';
import { eventually } from '../../../harness/eventually.js';
import { daemonsOf, startSecretLab } from '../../../harness/secret-lab.js';

const NODES = ['node1', 'node2', 'node3'];
const RECORD = '<outdated_secret id="db:node3" resource="db" node="node3"/>';
const BAN = '<rsc_location id="cibsecret-outdated-db-on-node3" rsc="db" node="node3" score="-INFINITY"/>';
const SECRETS = '$METRONOME_DIR/var/lib/pacemaker/lrm/secrets';

/** Commands that write a secret's files. */
const store = (resource: string, value: string): string =>
  `mkdir -p ${SECRETS}/${resource}; cd ${SECRETS}/${resource}; echo ${value} >key
  printf %s ${value} | md5sum | cut -c1-32 >key.sign;`;

t.test('equal files are imported without a command', { timeout: 0 }, async (t) => {
  const lab = await startSecretLab(t, 1);
  await lab.must('crm -w configure property fencing-enabled=false');
  await daemonsOf(t, lab, ['node1']).restart('node1', store('db', 'MadeUp1'));
  await eventually('the import', async () => (await lab.sh('ls $METRONOME_DIR/cib/secrets-*')).status === 0);
  t.equal(await lab.must('cibsecret -C get db key'), 'MadeUp1\n');
});

t.test('files that differ wait for the operator', { timeout: 0 }, async (t) => {
  const lab = await startSecretLab(t, 3);
  const { sh, must, actions, forget } = lab;
  const { stop, start } = daemonsOf(t, lab, NODES);
  await must(`crm configure property fencing-enabled=false; cibadmin -C -o status -X '${RECORD}'`);
  await must('crm -F configure primitive db ocf:test:Login key=lrm:// meta target-role=Stopped');
  await must(`cibadmin -C -o constraints -X '${BAN}'; crm -w configure location home db 9: node1`);
  // Otherwise the files of the first node would be imported before the others have any.
  for (const node of ['node1', 'node2']) await stop(node);
  await stop('node3');
  await must(store('db', 'Stale'), 'node3');
  await Promise.all([
    start('node1', store('db', 'MadeUp1') + store('app', 'One')),
    start('node2', store('db', 'MadeUp1') + store('app', 'Two')),
    start('node3'),
  ]);
  await must('crm -w resource start db');
  t.match(actions(), 'start db node1 MadeUp1', 'each node uses its own files');
  t.match(await sh('cibsecret set db key Refused'), {
    output: /key of app has one value on node1, and another on node2/,
  });

  await must('crm -w maintenance on');
  await stop('node1');
  // Neither 0.8.0 nor Pacemaker records what it has started.
  await start('node1', `rm -r ${SECRETS}/db $METRONOME_DIR/run/started;`);
  forget();
  t.match(await sh('crm --follow maintenance off'), { status: 0, output: /db was found failed .*secrets unavailable/ });
  await must('crm_resource --wait');
  t.match(
    actions(),
    /stop db node1.*start db node2/s,
    'it may run on a node without the file, so it stops there first',
  );

  forget();
  t.match(await must('cibsecret sync --from node2', 'node3'), 'Imported');
  t.equal(await must('cibsecret get db key; cibsecret -C get app key', 'node3'), 'MadeUp1\nTwo\n');
  t.notMatch(await must('crm_resource --wait; cibadmin --query'), 'outdated');
  t.notMatch(actions(), /Stale/);
});
