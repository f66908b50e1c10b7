/** Ordinary commands whose object or value is a little unusual. */

import t from 'tap';
import { openHistory } from '../../../shell/terminal/history.js';
import { bench } from '../harness.js';
import { DUMMY, deployed } from '../outcome/cluster.js';

const A = `primitive a ${DUMMY} op monitor interval=10s`;
const B = `primitive b ${DUMMY}`;

/** The statements, commands that must succeed, and what the last of them prints. */
const CASES: Record<string, [string[], string[], RegExp]> = {
  'utilization with a slash in its name': [
    [A],
    ['crm resource utilization a set gpu/large 1', 'crm configure show a'],
    /gpu\/large"?=1/,
  ],
  "utilization of a clone's primitive": [
    [A, 'clone c a'],
    ['crm resource utilization a set memory 6', 'crm configure show a'],
    /memory=6/,
  ],
  'utilization of a clone': [
    [A, 'clone c a'],
    ['crm resource utilization c set memory 6', 'crm configure show a'],
    /memory=6/,
  ],
  "a guest's present name": [
    [`${A} meta remote-node=vm1`],
    ['pcs resource meta a remote-node=vm1', 'crm configure show a'],
    /remote-node=vm1/,
  ],
  'a resource without operations': [[A], ['cibadmin --delete --xpath //op', 'crm configure show a'], /^primitive a/],
  'the only operation in a tag': [
    [A, 'xml <tag id="t"><obj_ref id="a-monitor-10s"/></tag>'],
    ['crm configure unset a.monitor'],
    /hanging tag:t deleted/,
  ],
  'a description that begins with a hyphen': [
    [`${B} description="--- keep"`],
    ['pcs resource config b --output-format=cmd'],
    /description -- b '--- keep'/,
  ],
  'a count in the status': [[A], ['crm configure xpath show count(//node_state)'], /^2$/m],
  'a search that names no element of the status': [
    [A],
    ["crm configure xpath show count(//*[@id='a'][@status|@id])"],
    /^1$/m,
  ],
};

for (const [name, [statements, lines, printed]] of Object.entries(CASES))
  t.test(name, async (t) => {
    const { cluster } = await deployed(t, statements);
    let output = '';
    for (const line of lines) {
      const result = await cluster.run(line);
      t.match(result, { status: 0 }, line);
      output = result.output;
    }
    t.match(output, printed);
  });

t.test('an empty XDG_DATA_HOME leaves the history in the home directory', async (t) => {
  const HOME = t.testdir();
  openHistory({ HOME, XDG_DATA_HOME: '' }).add('status');
  t.same(openHistory({ HOME }).lines, ['status']);
});

t.test('the patchset for a member has the deletion of its group', async (t) => {
  const { run, output } = bench(t.testdir(), { options: { force: true } });
  for (const line of ['primitive x Dummy', 'primitive y Dummy', 'group pair x y']) await run(`configure ${line}`);
  await run('cib new draft');
  await run('configure delete x y');
  output();
  t.ok(await run('cib diff xml live draft x'));
  t.match(output(), "group[@id='pair']");
});
