import t from 'tap';
import { runTool } from '../../../../shell/tool.js';
import { cibWith } from '../../../harness/cib.js';
import { bench, CONFIGURE } from '../../harness.js';

const directory = t.testdir();

const START = [
  'property stonith-enabled=false',
  'node 1: n1',
  'node 2: n2',
  'primitive a ocf:test:Dummy params x=1 y=1 meta target-role=Started',
  'location home a 100: n1',
];
const B = 'primitive b ocf:test:Dummy';
const PROMOTABLE = `${B}; clone k b meta promotable=true; location boss k role=Promoted 100: n1`;

/** The plan for some edits of a cluster that has settled, without its headings and the warnings that follow it. */
async function planFor(configured: string, edits: string): Promise<string[]> {
  const { run, output, session, file } = bench(directory, {
    cib: cibWith({}),
    now: Date.UTC(2026, 0, 1),
    options: { force: true },
  });
  const must = async (...lines: string[]) => {
    if (!(await run(...lines))) throw new Error(output());
  };
  session.stack.push(CONFIGURE);
  await must(...START, ...configured.split('; ').filter(Boolean), 'commit');
  const settled = ['--xml-file', file, '--quorum', 'true', '-u', 'n1', '-u', 'n2', '--simulate', '--save-output'];
  const { status, errorOutput } = await runTool(session, 'crm_simulate', [...settled, file]);
  if (status !== 0) throw new Error(errorOutput);
  await session.useShadow(undefined);
  await must(...edits.split('; '));
  output();
  await must('impact');
  return output()
    .replace(/^(?:Lasting outage|WARNING: new single point of failure): .*\n/gm, '')
    .replace(/ +/g, ' ')
    .replaceAll(' * ', '')
    .trimEnd()
    .split('\n')
    .slice(1);
}

const CASES: readonly (readonly [configured: string, edits: string, ...actions: string[]])[] = [
  ['', 'delete a', 'Stop a on n1 (deleted)'],
  ['', B, 'Start b on n2 (created)'],
  ['', 'rename a z', 'Stop a on n1 (renamed to z)', 'Start z on n1 (renamed from a)'],
  [
    'primitive g-b ocf:test:Dummy; group g g-b; order a-after-g Mandatory: g a',
    'rename --recursive g h',
    'Restart a on n1 (group g renamed to h; order constraint a-after-g renamed to a-after-h)',
    'Stop g-b on n2 (renamed to h-b)',
    'Start h-b on n2 (renamed from g-b)',
  ],
  ['', 'set a.x 2', 'Restart a on n1 (parameter x changed)'],
  ['', 'set a.target-role Stopped', 'Stop a on n1 (target-role is Stopped)'],
  [`${B} meta target-role=Stopped`, 'set b.target-role Started', 'Start b on n2 (target-role is Started)'],
  ['', 'property stop-all-resources=true', 'Stop a on n1 (stop-all-resources is true)'],
  ['', 'node n1 attributes standby=on', 'Move a from n1 to n2 (standby of n1 is on)'],
  ['node n1 attributes standby=on', 'node n1 attributes standby=off', 'Move a from n2 to n1 (standby of n1 is off)'],
  ['', 'location ban a -inf: n1', 'Move a from n1 to n2 (location constraint ban added)'],
  ['', 'location ban a rule -inf: #uname eq n1', 'Move a from n1 to n2 (location constraint ban added)'],
  ['', 'location better a 200: n2', 'Move a from n1 to n2 (location constraint better added)'],
  ['location ban a -inf: n1', 'delete ban', 'Move a from n2 to n1 (location constraint ban deleted)'],
  [B, 'colocation near inf: b a', 'Move b from n2 to n1 (colocation constraint near added)'],
  [
    `${B}; order after a b`,
    'set a.x 2',
    'Restart a on n1 (parameter x changed)',
    'Restart b on n2 (parameter x of a changed)',
  ],
  [
    `${B}; order after a b`,
    'set a.target-role Stopped',
    'Stop a on n1 (target-role is Stopped)',
    'Stop b on n2 (target-role of a is Stopped)',
  ],
  [
    PROMOTABLE,
    'location better k role=Promoted 200: n2',
    'Demote b:0 on n1 (location constraint better added)',
    'Promote b:1 on n2 (location constraint better added)',
  ],
  [
    `${PROMOTABLE}; location deputy k role=Promoted 50: n2; colocation together inf: a k:Promoted`,
    'location keep-off a -inf: n1',
    'Move a from n1 to n2 (location constraint keep-off added)',
    'Demote b:0 on n1 (location constraint keep-off added)',
    'Promote b:1 on n2 (location constraint keep-off added)',
  ],
  // An edit beside the point is not named, also if it concerns the same resource.
  ['', 'location weak a 1: n2; set a.x 2; node n2 attributes rack=7', 'Restart a on n1 (parameter x changed)'],
  // Each is sufficient.
  [
    '',
    'location ban a -inf: n1; node n1 attributes standby=on',
    'Move a from n1 to n2 (standby of n1 is on; location constraint ban added)',
  ],
  // Both are necessary.
  [
    '',
    'location one a 60: n2; location two a 60: n2; tag unrelated: a',
    'Move a from n1 to n2 (location constraint one added; location constraint two added)',
  ],
  [
    'location ban a rule -inf: key eq 1234',
    'node n1 attributes key=1234',
    'Move a from n1 to n2 (attribute key of n1 changed)',
  ],
  [B, 'group g a b', 'Move b from n2 to n1 (the group or clone of a, b changed)'],
];

for (const [configured, edits, ...actions] of CASES) {
  t.test(`the plan for '${edits}' gives its causes`, async (t) => {
    t.same((await planFor(configured, edits)).slice(0, -1), actions);
  });
}

t.test('a plan ends with a count', async (t) => {
  const edits = 'delete b; location ban a -inf: n1; primitive c ocf:test:Dummy; primitive d ocf:test:Dummy';
  t.equal((await planFor(B, edits)).at(-1), 'Total: 2 started, 1 stopped, 1 moved, 0 restarted');
  const clone = await planFor(`${B}; clone k b`, 'delete k b');
  t.equal(clone.at(-1), 'Total: 0 started, 2 stopped, 0 moved, 0 restarted', 'each instance counts');
});
