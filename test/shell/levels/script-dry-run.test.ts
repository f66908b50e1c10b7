import t from 'tap';
import { SNAPSHOT_ELEMENT } from '../../../cib/document/snapshot.js';
import { reportDryRun } from '../../../shell/dry-run/report.js';
import { primitive } from '../../harness/cib.js';
import { cibOf } from '../../lib/scheduler/placed.js';
import { type BenchOptions, bench } from '../harness.js';

const directory = t.testdir();
const cib = cibOf({ nodes: ['n1'], resources: primitive('web') + primitive('db'), active: { web: 'n1', db: 'n1' } });

async function dryRun(lines: readonly string[], options: BenchOptions['options'] = {}, text = cib) {
  const { run, session, output } = bench(directory, {
    cib: text,
    now: Date.UTC(2026, 0, 1),
    options: { ...options, dryRun: true },
  });
  for (const [at, line] of lines.entries()) {
    session.messages.line = at + 1;
    await run(line);
  }
  const { status } = await reportDryRun(session, { ok: true, status: 0 });
  await session.close();
  return { status, output: output() };
}

const STOP_AND_START = ['resource stop web', 'resource start web'];

t.test('an interruption between two commits is reported, and fails --no-interrupt', async (t) => {
  t.match(await dryRun(STOP_AND_START), { status: 0, output: /line 1 also causes an interruption: Stop web on n1/ });
  const refused = { status: 1, output: /would be refused: --no-interrupt: the change would interrupt web \(line 1\)/ };
  t.match(await dryRun(STOP_AND_START, { noInterrupt: true }), refused);
  t.match(await dryRun(['resource stop web --no-interrupt']), refused);
});

t.test('a commit finds the resources that an earlier one has started', async (t) => {
  const lines = ['configure primitive new ocf:pacemaker:Dummy', 'resource param new set state /x'];
  t.match(await dryRun(lines), { status: 0, output: /line 2 also causes an interruption: Restart new on n1/ });
});

t.test('commits that interrupt no more than their sum get no warning', async (t) => {
  t.notMatch((await dryRun(['resource stop web', 'resource stop db'])).output, 'WARNING');
  const lines = ['resource meta web set priority 1', 'resource meta db set priority 2'];
  t.equal((await dryRun(lines, { noInterrupt: true })).status, 0);
});

t.test('--if-plan does not admit several commits by the id of their sum', async (t) => {
  const last = 'resource meta web set priority 2';
  const { output } = await dryRun([last], { ifPlan: '0123456789ab' });
  const [, ifPlan = ''] = /the plan is now (\w+)/.exec(output) ?? [];
  t.equal((await dryRun([last], { ifPlan })).status, 0);
  t.match(await dryRun(['resource meta web set priority 1', last], { ifPlan }), {
    status: 1,
    output: /--if-plan admits one commit, but the script has 2/,
  });
});

t.test('an edit of the status finds the resources that an earlier commit has started', async (t) => {
  const lines = [
    'configure primitive new ocf:pacemaker:Dummy',
    'configure location drained new rule -inf: drain eq 1',
    'node status-attr n1 set drain 1',
  ];
  t.match(await dryRun(lines, { noInterrupt: true }), { status: 1, output: /would interrupt new \(line 3\)/ });
  const restored = [...lines, 'node status-attr n1 delete drain', 'resource stop new'];
  t.match((await dryRun(restored)).output, /line 3 also .* Stop new.*\n.*line 5 also .* Stop new/);
});

t.test('a rename belongs to its own commit only', async (t) => {
  const lines = [
    'configure rename web www',
    'configure primitive web ocf:pacemaker:Dummy',
    'resource meta db set priority 1 --no-interrupt',
  ];
  t.equal((await dryRun(lines)).status, 0);
});

t.test("a line's own --if-plan is checked, or named as not checked", async (t) => {
  const line = 'resource meta web set priority 2 --if-plan';
  const { status, output } = await dryRun([`${line} 0123456789ab`]);
  t.equal(status, 1);
  const [, id = ''] = /the plan is now (\w+)/.exec(output) ?? [];
  t.equal((await dryRun([`${line} ${id}`])).status, 0);
  t.match(await dryRun(['resource stop db', `${line} ${id}`]), {
    status: 0,
    output: /line 2: --if-plan is not checked/,
  });
});

t.test("a line's own --no-interrupt refuses a prediction from a partial CIB", async (t) => {
  const partial = cib.replace('</status>', `<${SNAPSHOT_ELEMENT} format="1" partial="true"/>$&`);
  const refused = { status: 1, output: /might interrupt resources, because .*ACLs/ };
  t.match(await dryRun(['resource meta web set priority 1 --no-interrupt'], {}, partial), refused);
});
