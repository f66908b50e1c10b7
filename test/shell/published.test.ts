import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runScript } from '../../shell/batch.js';
import { bench, SMALL } from './harness.js';
import { PUBLISHED } from './published.js';

const up = (id: number, name: string) =>
  `<node_state id="${id}" uname="${name}" in_ccm="1" crmd="1" join="member" expected="member"><lrm id="${id}"><lrm_resources/></lrm></node_state>`;

/** Two nodes that are up, and nothing configured but that fencing can wait. */
const EMPTY = SMALL.replace(/<resources>[\s\S]*<\/resources>/, '<resources/>')
  .replace(/<constraints>[\s\S]*<\/constraints>/, '<constraints/>')
  .replace('<cib ', '<cib have-quorum="1" dc-uuid="1" ')
  .replace('<status/>', `<status>${up(1, 'alpha')}${up(2, 'beta')}</status>`);

/** Of Pacemaker 2, and of Pacemaker 3, which no longer knows some of what people type. */
const SCHEMAS = ['pacemaker-3.9', 'pacemaker-4.0'];
const CASES = SCHEMAS.flatMap((schema) => PUBLISHED.map((published) => ({ schema, ...published })));

for (const { schema, name, lines, runs } of CASES) {
  t.test(`${name}, ${schema}`, async (t) => {
    const directory = t.testdir({ typed: `configure\n${lines}\nverify\ncommit\n` });
    const made = bench(directory, { cib: EMPTY.replace('pacemaker-3.9', schema), now: 1_000_000 });
    t.equal(await runScript(made.session, join(directory, 'typed')), 0, made.output());
    made.output();
    t.ok(await made.run('configure show'));
    writeFileSync(join(directory, 'saved'), made.stdout());
    const before = made.saved();
    t.ok(await made.run(`configure load replace ${join(directory, 'saved')}`), 'what is shown can be loaded');
    t.equal(made.saved(), before, 'and is the same');
    const { output } = await made.session.runTool('crm_simulate', ['-LS']);
    const after = output.slice(output.indexOf('Revised Cluster Status'));
    const active = [...after.matchAll(/\* (\S+)\s+\(\S+\):\s+(?:Started|Promoted|Unpromoted)/g)].map(([, id]) => id);
    const cloned = [...after.matchAll(/Clone Set: \S+ \[(\S+)\][^\n]*\n\s+\* (?:Started|Unpromoted): \[ ([^\]]+) \]/g)];
    const instances = cloned.flatMap(([, id, nodes = '']) =>
      nodes
        .trim()
        .split(' ')
        .map(() => id),
    );
    t.same([...active, ...instances].sort(), [...runs].sort(), after);
  });
}
