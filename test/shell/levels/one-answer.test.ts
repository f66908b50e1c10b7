import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { bench, SMALL } from '../harness.js';

const withMeta = (name: string, value: string) =>
  SMALL.replace(
    'type="nginx"/>',
    `type="nginx"><meta_attributes id="m"><nvpair id="m-1" name="${name}" value="${value}"/></meta_attributes></primitive>`,
  );
const LEGACY_ROLES = SMALL.replace('interval="10s"', 'interval="10s" role="Slave"').replace(
  'score="100"',
  'score="100" role="Slave"',
);

for (const [name, cib] of Object.entries({
  'no problem': SMALL,
  'a typo': withMeta('taget-role', 'Stopped'),
  'an invalid value': withMeta('target-role', 'Stoped'),
  'legacy roles': LEGACY_ROLES,
}))
  for (const rows of [0, 24])
    t.test(`both verify commands agree on ${name}, with ${rows} rows`, async (t) => {
      const { run, output } = bench(t.testdir(), { cib, rows });
      const seen = async (line: string) => ({ ok: await run(line), output: output() });
      t.same(await seen('verify'), await seen('configure verify'));
    });

t.test('each use of a legacy role is reported once, with its object', async (t) => {
  const { run, output } = bench(t.testdir(), { cib: LEGACY_ROLES });
  await run('verify');
  t.same(
    output()
      .match(/\S+(?=: Support for the Slave role)/g)
      ?.sort(),
    ['vip', 'vip-on-alpha'],
  );
});

t.test('`cib plan` and `cib commit` take the staged edits along', async (t) => {
  const directory = t.testdir();
  const { run, output, saved, session } = bench(directory);
  t.ok(await run('cib new draft', 'configure', 'set vip.params.ip 10.0.0.2', 'cib plan'));
  t.match(output(), '10.0.0.2');
  t.notMatch(readFileSync(join(directory, 'shadow.draft'), 'utf8'), '10.0.0.2', 'a plan writes nothing');
  t.ok(await run('cib commit --dry-run'));
  t.match(output(), '10.0.0.2');
  t.notMatch(saved() + readFileSync(join(directory, 'shadow.draft'), 'utf8'), '10.0.0.2', 'nor does a dry run');
  t.notOk(await run('cib commit --if-plan 0'));
  t.notMatch(saved(), '10.0.0.2');
  t.ok(await run('set vip.params.nic eth1', 'cib commit'));
  t.match(saved(), /10\.0\.0\.2.*eth1/s);
  t.notOk(session.openWorkspace?.isChanged);
  t.ok(await run('set vip.params.nic eth2', 'cib commit'));
  t.match(saved(), /10\.0\.0\.2.*eth2/s, 'a second commit keeps the first');
});

t.test('the commit of a backup asks once, after its diff', async (t) => {
  const { run, output, saved } = bench(t.testdir(), { answers: [true], rows: 24 });
  t.ok(await run('cib new before', 'cib use', 'configure set vip.params.ip 10.0.0.2', 'cib commit before'));
  const text = output();
  t.equal(text.match(/\(y\/n\)/g)?.length, 1);
  t.match(text, /10\.0\.0\.1.*overwrite these newer changes/s);
  t.notMatch(saved(), '10.0.0.2');
});

t.test('a plan says that it ignores injected events', async (t) => {
  const { run, output } = bench(t.testdir());
  await run('cibstatus quorum false', 'configure', 'set vip.params.ip 10.0.0.2', 'plan');
  t.match(output(), 'a plan ignores the events of `cibstatus`');
});
