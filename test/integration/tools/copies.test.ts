/** A command on a shadow copy or a file leaves the cluster as it is, or warns that it does not. */
import t from 'tap';
import { startLab } from '../../harness/lab-shell.js';
import { fc } from '../../harness/property.js';

const CONFINED = [
  ...[
    'cleanup',
    'cleanup a',
    'refresh',
    'refresh a node1',
    'stop a',
    'start a',
    'restart a',
    'ban a node1',
    'unmanage a',
  ].map((words) => `crm -w resource ${words}`),
  ...['delete node1', 'set node1 9 monitor 5'].map((words) => `crm resource failcount a ${words}`),
  ...[
    'standby node1 reboot',
    'online node1',
    'status-attr node1 set k 1',
    'clearstate node1',
    'clearstate gone',
    'fence node1',
    'delete gone',
  ].map((words) => `crm -F node ${words}`),
  ...['cleanup a', 'refresh', 'restart a', 'disable a', 'delete b'].map((words) => `pcs resource ${words}`),
  'crm -F site ticket grant T',
  'crm configure rename b c',
  'crm resource secret a set key value',
  'crm_resource --fail -r a -N node1',
  'crm_failcount -D -r a -N node1',
  'crm_attribute -N node1 -l reboot -n k -v 2',
  'crm_standby -N node1 -l reboot -v on',
  'pcs node standby node1',
];
const REFUSED = [
  'crm cluster stop',
  'crm cluster restart',
  'crm -F cluster crash_test --fence-node node1',
  'pcs cluster stop',
  'pcs cluster kill',
  'pcs stonith fence node1',
  'pcs stonith confirm node1 --force',
  'stonith_admin --reboot node1',
  'attrd_updater -n standby -U on',
  'crm_resource --force-stop -r a',
  'pcs resource debug-stop a',
  'crm maintenance action a stop',
];
const ANNOUNCED = [
  'attrd_updater -n k -U 3 --private',
  'OCF_RESOURCE_INSTANCE=a attrd_updater -n j -U 3',
  'stonith_admin --history node1 --cleanup',
  'crm_node --force -R other',
  'crm_resource --force-start -r a',
  'crm -F maintenance action a start',
  'crm cluster stop --dry-run',
  'pcs resource debug-start a',
  'pcs stonith history cleanup',
];

const { sh } = await startLab(t, 1);
const FAIL_COUNT = 'crm_failcount -q -G -r a -N node1';
const liveState = async () =>
  (await sh("crm_resource --wait; attrd_updater -n sync -U 1 --wait=cluster; cibadmin -Q; stonith_admin -H '*'"))
    .output;

t.test('work on a copy', async (t) => {
  t.match(
    await sh(`crm configure property stonith-enabled=false; crm configure node 9: gone
for id in a b; do crm -w configure primitive $id ocf:metronome:Dummy; done
attrd_updater -n sync -U 1; crm resource failcount a set node1 2 monitor 5
timeout 60 sh -c 'until [ $(${FAIL_COUNT}) = 2 ]; do :; done'; crm cib new s; cibadmin -Q > $T/file`),
    { status: 0 },
  );
  const before = await liveState();

  t.match(
    await sh(`export CIB_shadow=s; crm resource cleanup b; ${FAIL_COUNT}; crm resource cleanup a; ${FAIL_COUNT}`),
    {
      output: /\n2\nCleaned up a on all nodes in shadow copy s only.*\n0\n$/,
    },
  );

  const COPIES = ['CIB_shadow=s', 'CIB_file=$T/file'];
  const orders = fc.sample(fc.shuffledSubarray(CONFINED, { minLength: CONFINED.length }), COPIES.length);
  for (const [at, copy] of COPIES.entries()) {
    const { output } = await sh(`set +e -x; export ${copy}; ${orders[at]?.join('; ')}`);
    t.equal(await liveState(), before, copy, { output });
  }
  for (const copy of COPIES) {
    for (const line of REFUSED)
      t.match(await sh(`${copy} ${line}`), { status: /[1-9]/, output: /is in use, but this would/ }, `${copy} ${line}`);
    t.equal(await liveState(), before, copy);
  }
  for (const copy of COPIES) {
    for (const line of ANNOUNCED) {
      t.match(
        (await sh(`${copy} ${line}`)).output,
        /is in use, but this command acts on the live cluster/,
        `${copy} ${line}`,
      );
    }
  }
});
