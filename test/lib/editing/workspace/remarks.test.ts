/** Edits that affect more than they name, or less: what they say, and what they leave. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { cibWith } from '../../../harness/cib.js';
import { matchGolden } from '../../../harness/golden.js';
import { bench } from '../../../shell/harness.js';

const START = cibWith({ nodes: '<node id="1" uname="n1"/>' });
const [A, B, C] = [...'abc'].map((id) => `primitive ${id} lsb:${id}`);
const TEMPLATE = 'rsc_template t lsb:t op monitor interval=10 timeout=30';
const RULES = 'rule 1: #uname eq n1 rule 2: #uname eq n2';
const SETS = ['rsc_defaults one: priority=1', 'rsc_defaults two: priority=2'];
const OPERATIONS = 'primitive a lsb:a operations $id=ops op monitor interval=10';
const SHARED = 'primitive a lsb:a meta $id=set $shared:priority=1';
const GROUP = 'xml <group id="g"><primitive id="a" class="lsb" type="a"/></group>';

/** Statements to begin with, and commands. In `load METHOD`, the statements follow after colons. */
const CASES: readonly (readonly [start: readonly (string | undefined)[], ...commands: string[]])[] = [
  [[TEMPLATE, 'primitive a @t', 'primitive b @t', C, 'order o a c'], 'delete t b'],
  [[A, B, C, 'tag t a', 'order o t b c'], 'delete a'],
  [[A], 'set a.meta.max-fail-ignore 2', 'verify'],
  [[], 'primitive a lsb:a op monitor interval=5 op_meta max-fail-ignore=2', 'verify'],
  [[], 'op_defaults max-fail-ignore=some', 'verify'],
  [[], 'primitive a lsb:a op monitor interval=5 op_params max-fail-ignore=2', 'verify'],
  [[], 'primitive a lsb:a op monitor interval=5 timeuot=9', 'verify'],
  [[A, 'primitive far ocf:pacemaker:remote'], 'group g a far', 'verify'],
  [[A, B, 'group g a b', 'tag t g', 'role r read ref:g'], `load replace :: node 1: n1 :: ${A} :: ${B}`],
  [[TEMPLATE, 'primitive a @t', B, 'order o t b', 'tag k a', 'role r read ref:a'], 'group g a', 'clone c g'],
  [[], 'primitive a lsb:a meta priority=1 priority=2 is-managed=true is-managed=true', 'verify'],
  [[TEMPLATE, 'primitive a @t'], 'monitor a 20', 'primitive b @t', 'monitor b:Promoted 5'],
  [[OPERATIONS, 'primitive b lsb:b operations $id-ref=ops op start timeout=9'], 'monitor b 20'],
  [[TEMPLATE, 'primitive a @t'], 'monitor a 20', 'undo'],
  [[SHARED, 'primitive b lsb:b meta @shared'], 'unset b.meta.priority'],
  [[], 'node n1 attributes $id=one x=1', 'node n1 attributes $id=two x=2', 'node n1 attributes $id=two x=3'],
  [[], `load update :: ${GROUP.replace('/>', '><meta_attributes id="m"/></primitive>')} :: ${A} meta priority=1`],
  [[A, 'primitive far ocf:pacemaker:remote params port=1'], 'rename far near'],
  [[A], 'location l /a(/ 1: n1', 'verify'],
  [[], 'property remove-after-stop=true batch-limit=1'],
  [['rsc_defaults priority=1'], 'rsc_defaults rule date gt 2020-01-01 is-managed=true'],
  [['rsc_defaults rule date gt 2020-01-01 priority=1'], 'rsc_defaults is-managed=true'],
  [['rsc_defaults rule date gt 2020-01-01 priority=1'], 'rsc_defaults rule date gt 2021-01-01 is-managed=true'],
  [
    ['rsc_defaults priority=1'],
    'load update :: # why :: rsc_defaults priority=2',
    'load update :: # why :: rsc_defaults priority=3',
  ],
  [['rsc_defaults priority=1'], 'rsc_defaults $own:priority=2', 'show xml type:rsc_defaults'],
  [[], 'node 1: other'],
  [[], 'node n1 description=first'],
  [
    ['node 1: n1 attributes rule date gt 2020-01-01 x=1'],
    'node n1 attributes rule date gt 2020-01-01 x=2',
    'node n1 attributes x=3',
  ],
  [
    [A, `location l a ${RULES}`],
    `load update :: location l a ${RULES} rule 3: #uname eq n3`,
    `load update :: location l a ${RULES}`,
  ],
  [[A, `location l a ${RULES}`], 'load update :: location l a 1: n1'],
  [[A, 'location l-1 a rule 1: #uname eq n1'], `location l a ${RULES}`],
  [[A, B, 'location l-1 b rule 1: #uname eq n1'], `location l a ${RULES}`],
  [SETS, `load update :: ${SETS.toReversed().join(' :: ')}`],
  [SETS, `load replace :: node 1: n1 :: ${SETS.toReversed().join(' :: ')}`],
  [[A, B, 'group x a b'], `load replace :: node 1: n1 :: ${A} :: ${B} :: clone x a`],
  [[], `load update :: ${GROUP} :: primitive a lsb:other`],
  [[], `load update :: ${GROUP} :: ${A}`],
  [[TEMPLATE, 'primitive a @t'], 'set a.monitor.timeout 40'],
  [[OPERATIONS, 'primitive b lsb:b operations $id-ref=ops'], 'set b.monitor.timeout 40'],
  [[OPERATIONS], 'primitive b lsb:b operations $id-ref=ops op start timeout=9', 'verify'],
  [[SHARED, 'primitive b lsb:b meta @shared'], 'set b.meta.priority 2'],
  [[SHARED, 'primitive b lsb:b meta @shared:migration-threshold'], 'unset a.meta.priority'],
  [[SHARED, 'role r read ref:shared read cib'], 'unset a.meta.priority'],
  [[A, 'primitive far ocf:pacemaker:remote'], 'rename far near'],
  [[A, 'primitive far ocf:pacemaker:remote params server=host'], 'rename far near'],
];

async function transcript(directory: string, start: readonly unknown[], commands: readonly string[]): Promise<string> {
  const { run, output } = bench(directory, { cib: START });
  const file = join(directory, 'statements');
  const perform = async (command: string) => {
    const [line = '', ...statements] = command.split(' :: ');
    writeFileSync(file, statements.join('\n'));
    const ok = await run(line.startsWith('load ') ? `${line} ${file}` : line);
    return output().replaceAll(directory, '.') + (ok ? '' : '(failed)\n');
  };
  await run('configure');
  await perform(['load update', 'property stonith-enabled=false', ...start].join(' :: '));
  const lines = [`# ${start.join('; ') || 'empty'}\n`];
  for (const command of commands) lines.push(`> ${command}\n`, await perform(command));
  const shown = (await perform('show')).replaceAll(/ \\\n\s*/g, ' ');
  return [...lines, shown.replaceAll(/^(?:node 1: n1|property .*: stonith-enabled=false)\n/gm, '')].join('');
}

t.test('remarks', async (t) => {
  const directory = t.testdir();
  const sections: string[] = [];
  for (const [start, ...commands] of CASES) sections.push(await transcript(directory, start, commands));
  matchGolden(t, 'edit-remarks.txt', sections.join('\n'));
});
