import t from 'tap';
import { reportDryRun } from '../../../shell/dry-run/report.js';
import { primitive } from '../../harness/cib.js';
import { cibOf } from '../../lib/scheduler/placed.js';
import { type BenchOptions, bench } from '../harness.js';

const directory = t.testdir();
const cib = cibOf({ nodes: ['n1'], resources: primitive('web') + primitive('db'), active: { web: 'n1', db: 'n1' } });

async function dryRun(lines: readonly string[], options: BenchOptions['options'] = {}) {
  const { run, session, output } = bench(directory, {
    cib,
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
