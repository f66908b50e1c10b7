/** `crm test --lab` must not pass because of the way a lab works. */
import { execFileSync } from 'node:child_process';
import t from 'tap';
import { built } from '../../../../harness/crm.js';
import { checkVerdicts, prepare } from './bench.js';

const SINGLE = `node 1: n1
property stonith-enabled=false
primitive a ocf:acme:app
primitive b ocf:acme:app
primitive c ocf:acme:app
order b-first Mandatory: b c
`;

t.test('waiting for one operation is not waiting for another', (t) =>
  checkVerdicts(
    t,
    SINGLE,
    `standby n1
    online n1
    # false
    expect start of c after start of a
    expect start of c after start of b
    # false
    expect start of a after start of b`,
  ),
);

t.test('a device that is only queried fences no node', (t) =>
  checkVerdicts(
    t,
    'node 1: n1\nnode 2: n2\nprimitive power stonith:fence_acme params pcmk_reboot_action=metadata\n',
    'fail n1\n# false\nexpect n1 fenced',
  ),
);

t.test('a scenario is skipped if the copy has other pending actions', async (t) => {
  const pair = `${SINGLE}node 2: n2\nlocation home a 10: n1\n`;
  const { crm, env, file } = await prepare(t, pair, 'scenario pending\nexpect a restarted\n');
  const [program, ...args] = built('crm_simulate');
  // Only the history keeps the resource from n1, so the copy would try to move it there.
  const events = '-q 1 -u n1 -u n2 -i a_monitor_0@n1=4'.split(' ');
  execFileSync(program, [...args, '-x', env.CIB_file, ...events, '-S', '-O', env.CIB_file], { stdio: 'ignore' });
  t.match((await crm('test', '--lab', file)).stdout, /^SKIP pending\n.*prevents the stop of a on n2/);
});

t.test('two nodes stay together when the nodes before and between them are down', (t) =>
  checkVerdicts(
    t,
    `node 2: n2\nnode 3: n3\nnode 4: n4\nproperty no-quorum-policy=ignore\n${SINGLE}`,
    `shutdown n1
    shutdown n3
    expect no resource active twice`,
  ),
);

t.test('a blocked instance may still be active', (t) =>
  checkVerdicts(
    t,
    `node 2: n2\n${SINGLE}primitive d ocf:acme:app op stop on-fail=block\nclone ds d\n`,
    `fail stop of d on n1
    ban ds from n1
    expect ds started on n2
    # false
    expect ds started not on n1
    # false
    expect ds started instances 1`,
  ),
);

t.test('of two equal replicas, the first in the status is promoted', async (t) => {
  const configuration = `${[1, 2, 3].map((id) => `node ${id}: n${id} attributes master-db=${id === 1 ? 10 : 5}`).join('\n')}
property stonith-enabled=false
primitive db ocf:acme:db
clone dbs db meta promotable=true\n`;
  const { crm, env, file } = await prepare(t, configuration, 'scenario tie\nstandby n1\nexpect db promoted on n3\n');
  const [program, ...args] = built('crm_simulate');
  const events = '-q 1 -u n1 -u n3 -u n2'.split(' ');
  execFileSync(program, [...args, '-x', env.CIB_file, ...events, '-S', '-O', env.CIB_file], { stdio: 'ignore' });
  t.match((await crm('test', file)).stdout, /^PASS/);
  t.match((await crm('test', '--lab', file)).stdout, /^PASS/);
});

t.test('later starts, failed starts, node health and bans of replicas', (t) =>
  checkVerdicts(
    t,
    `node 2: n2\n${SINGLE}property node-health-strategy=migrate-on-red
location home a 10: n1
primitive d ocf:acme:app
clone ds d meta promotable=true
`,
    `stop a
    attribute n1 "#health-disk=red"
    start a
    # false
    expect a not restarted on n2
    shutdown n1
    return n1
    expect a started on n2
    stop b
    fail start of c
    start b
    # false
    expect start of c after start of b
    # false
    ban ds:Unpromoted from n2
    expect d stopped`,
  ),
);
