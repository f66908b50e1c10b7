import { writeFileSync } from 'node:fs';
import t from 'tap';
import { runScript } from '../../shell/batch.js';
import type { ShellOptions } from '../../shell/session.js';
import { bench, SMALL } from './harness.js';

for (const [script, prints] of [
  ['cib use typo; cib use --help; resource stop vip', /3: script stopped/],
  ['cib use typo; cib use "--help"; resource stop vip', /3: script stopped/],
  ['cib use -x typo; resource stop vip', /2: script stopped/],
  ['cib use typo; resource stop vip', /2: script stopped/],
  ['cib new old; # comment; ; configure; configure delete web; commit', /5: script stopped/],
  ['configure; cib import missing.xml; delete web', /3: script stopped/],
  ['cib new old; cib reset old; cib use old; resource stop vip; configure show vip', /target-role=Stopped/],
  ['cib use typo; ls; help up; options sort-elements no; resource stop vip', /5: script stopped/],
] as const) {
  t.test(`with --keep-going, a failed switch protects the live CIB: ${script}`, async (t) => {
    const directory = t.testdir();
    const { run, session, output, saved } = bench(directory, { options: { keepGoing: true } });
    t.ok(await run('cib new old', 'cib use live'));
    writeFileSync(`${directory}/script`, script.replaceAll('; ', '\n'));
    t.equal(await runScript(session, `${directory}/script`), 1);
    t.match(output(), prints);
    t.equal(saved(), SMALL);
  });
}

async function runText(directory: string, script: string, options: Partial<ShellOptions> = {}) {
  const { session, output, saved } = bench(directory, { options });
  writeFileSync(`${directory}/script`, script.replaceAll('; ', '\n'));
  return { status: await runScript(session, `${directory}/script`), output: output(), saved: saved() };
}

for (const fault of ['colocation c inf a vip', 'nonsense', 'resource stop nothing', 'commit x', 'show nothing'])
  t.test(`a script discards its staged edits at: ${fault}`, async (t) => {
    const script = `configure; primitive a Dummy; ${fault}; primitive b Dummy; commit`;
    const { status, output, saved } = await runText(t.testdir(), script);
    t.same([status, saved], [1, SMALL]);
    t.match(output, '3: the script has stopped; its staged edits were discarded');
  });

t.test('the commits before an error stay, and no later line runs', async (t) => {
  const { status, saved } = await runText(t.testdir(), 'resource stop vip; resource stop nothing; node standby beta');
  t.same([status, saved.includes('Stopped'), saved.includes('standby')], [1, true, false]);
});

t.test('deleting what is absent is no error, and spares nothing else', async (t) => {
  const script = 'cib delete old; configure; delete nothing web; primitive a Dummy';
  const { status, output, saved } = await runText(t.testdir(), script);
  t.same([status, saved.includes('"web"'), saved.includes('"a"')], [0, false, true]);
  t.match(output, 'WARNING: 3: object nothing does not exist');
});

t.test('--if-plan refuses a script with two commits before the first', async (t) => {
  const directory = t.testdir();
  const preview = bench(directory);
  await preview.run('--dry-run resource stop vip');
  const ifPlan = /Plan id: (\w+)/.exec(preview.output())?.[1];
  for (const second of ['resource stop web', 'configure; delete web']) {
    const { status, output, saved } = await runText(directory, `resource stop vip; ${second}`, { ifPlan });
    t.same([status, saved], [1, SMALL]);
    t.match(output, 'the script has 2');
  }
  t.match(await runText(directory, 'status; resource stop vip; configure show', { ifPlan }), {
    status: 0,
    saved: /Stopped/,
  });
});

t.test("verify fails a script only for a problem of the script's own edits", async (t) => {
  const typo = '<meta_attributes id="m"><nvpair id="s" name="resource_stickiness" value="1"/></meta_attributes>';
  const cib = SMALL.replace('<operations>', `${typo}<operations>`);
  for (const [script, status, prints] of [
    ['configure; primitive a Dummy; verify; commit', 0, /WARNING: .*resource_stickiness/],
    ['configure; primitive a Dummy meta is_managed=false; verify; commit', 1, /ERROR: .*is_managed/],
    ['configure; verify', 1, /ERROR: .*resource_stickiness/],
  ] as const) {
    const directory = t.testdir();
    const { session, output, saved } = bench(directory, { cib });
    writeFileSync(`${directory}/script`, script.replaceAll('; ', '\n'));
    t.equal(await runScript(session, `${directory}/script`), status, script);
    t.match(output(), prints);
    t.equal(saved().includes('id="a"'), status === 0);
  }
});
