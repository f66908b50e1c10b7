/** A safeguard judges a whole script before its first write. */
import { execFileSync, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { shop } from './cluster.js';

const FIRST = 'resource meta other set priority 1';

/** A safeguard, the lines after the first, and the refusal. */
const CASES: readonly (readonly [option: string, lines: string, refusal?: RegExp])[] = [
  ['--no-interrupt', 'resource stop web', /would interrupt web \(line 2\); nothing was changed/],
  ['--no-interrupt', 'configure; set db.params.fake 1', /would interrupt db, web \(the end of the script\)/],
  ['--no-interrupt', 'configure save FILE; resource stop web', /would interrupt web \(line 3\)/],
  ['--no-interrupt', 'options pager cat; resource stop web', /would interrupt web \(line 3\); nothing was changed/],
  ['--no-interrupt', 'cluster stop', /line 2: --no-interrupt cannot cover/],
  ['--no-interrupt', 'cib new s; node; fence n2', /line 4: --no-interrupt cannot cover/],
  ['--no-interrupt', 'resource meta web set priority 2'],
  ['--no-interrupt', 'quit; resource stop web'],
  ['--rollback-on-failure', 'node standby n1 reboot', /line 2: --rollback-on-failure cannot cover/],
  ['--rollback-on-failure', 'configure location nowhere db rule -inf: defined #uname', /line 2: .* leave db, web down/],
];

for (const [option, lines, refusal] of CASES)
  t.test(`${option}: ${lines}`, async (t) => {
    const cluster = shop(t);
    const file = join(t.testdirName, 'script');
    writeFileSync(file, [FIRST, ...lines.replace('FILE', `${file}.crm`).split('; ')].join('\n'));
    const before = cluster.configuration;
    const { status, output } = await cluster.run(`crm ${option} -f ${file}`);
    t.equal(status, refusal ? 1 : 0, output);
    if (refusal) t.match(output, refusal);
    t.equal(cluster.configuration === before, refusal !== undefined);
  });

t.test('the dry run leaves what it has read from a pipe to the script', async (t) => {
  const cluster = shop(t);
  const [script, pipe] = ['script', 'pipe'].map((name) => join(t.testdirName, name)) as [string, string];
  execFileSync('mkfifo', [pipe]);
  // A second reader would find the pipe empty.
  const writer = spawn('sh', ['-c', 'echo "location piped other 5: n1" >"$0"; while :; do : >"$0"; done', pipe]);
  t.teardown(() => void writer.kill());
  writeFileSync(script, `configure load update ${pipe}`);
  t.match(await cluster.run(`crm --no-interrupt -f ${script}`), { status: 0 });
  t.match(cluster.configuration, 'id="piped"');
});
