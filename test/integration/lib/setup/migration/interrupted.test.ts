/**
 * A migration that is interrupted after any of its changes ends as if it had not been, or leads back.
 * UPDATE_GOLDEN=1 rewrites the expected messages and commands; review the diff.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import type { CibError } from '../../../../../cib/result/error.js';
import { migrate } from '../../../../../lib/setup/migration/migrate.js';
import { migrationStatus } from '../../../../../lib/setup/migration/status.js';
import { cibadmin } from '../../../../../tools/cibadmin/main.js';
import { crmAttribute } from '../../../../../tools/crm_attribute.js';
import { repository } from '../../../../harness/repository.js';
import { FakeStacks, Interrupted, isExpected, METRONOME, PACEMAKER } from './fake-stacks.js';

const BOTH = [METRONOME, PACEMAKER];

/** A migration that is already complete reports that as an error. */
const done = (task: Promise<void>): Promise<void> =>
  task.catch((error) => {
    if (!isExpected(error)) throw error;
  });

const golden = join(repository(dirname(fileURLToPath(import.meta.url))), 'test', 'golden', 'migration.txt');

t.test('the messages, and the commands on each node', async (t) => {
  const stacks = new FakeStacks(null);
  await migrate(stacks.setup, PACEMAKER, METRONOME, false);
  stacks.refuse('beta');
  const refused = await migrate(stacks.setup, PACEMAKER, METRONOME, true).catch((error: CibError) => error);
  const errors = refused ? [refused.message, ...refused.details] : [];
  const found = `${[...stacks.messages, ...errors, '', ...stacks.log.toSorted(byNode)].join('\n')}\n`;
  if (process.env['UPDATE_GOLDEN']) writeFileSync(golden, found);
  t.equal(found, readFileSync(golden, 'utf8'));
  stacks.cib.remove();
});

const byNode = (a: string, b: string): number => (a.split(':')[0] ?? '').localeCompare(b.split(':')[0] ?? '');

t.test('a manual change of maintenance-mode ends the migration', async (t) => {
  const stacks = new FakeStacks(null);
  stacks.changesLeft = 4;
  await t.rejects(migrate(stacks.setup, PACEMAKER, METRONOME, false));
  stacks.changesLeft = Number.POSITIVE_INFINITY;
  t.match((await migrationStatus(stacks.setup, BOTH)).at(-1), /Resume with/);
  for (const value of ['false', 'true']) {
    await stacks.cib.run(crmAttribute, `--name maintenance-mode --update ${value}`);
    t.equal((await migrationStatus(stacks.setup, BOTH)).at(-1), 'No migration is in progress');
  }
  stacks.cib.remove();
});

t.test('the next stack judges the CIB with its own feature set, and its reason is shown', async (t) => {
  const stacks = new FakeStacks(null);
  t.teardown(() => stacks.cib.remove());
  await stacks.cib.run(cibadmin, ['--modify', '--xml-text', '<cib crm_feature_set="3.20.5"/>']);
  stacks.simulate = (cib) => ({ status: 1, stdout: '', stderr: `got ${/crm_feature_set="[^"]*"/.exec(cib)}\n` });
  const refusal = await migrate(stacks.setup, PACEMAKER, METRONOME, false).catch((error: CibError) => error);
  t.match(refusal, { message: /rejects this configuration/, details: ['got crm_feature_set="3.19.0"'] });
});

t.test('going back is refused while Pacemaker would ignore a fencing property', async (t) => {
  const stacks = new FakeStacks(null);
  t.teardown(() => stacks.cib.remove());
  await migrate(stacks.setup, PACEMAKER, METRONOME, false);
  for (const [name, value] of [
    ['fencing-timeout', 90],
    ['stonith-timeout', 30],
  ]) {
    // Without an id, the value would be set under both names.
    await stacks.cib.run(crmAttribute, `--id ${name} --name ${name} --update ${value}`);
    await t.rejects(migrate(stacks.setup, PACEMAKER, METRONOME, true), {
      message: /ignores fencing-timeout: use stonith-timeout/,
    });
    t.same([stacks.runs.get('beta'), await stacks.option('maintenance-mode')], [METRONOME.directory, undefined]);
  }
  await stacks.cib.run(crmAttribute, '--name stonith-timeout --update 90');
  await migrate(stacks.setup, PACEMAKER, METRONOME, true);
  t.equal(stacks.runs.get('beta'), PACEMAKER.directory);
});

t.test('a migration overrides only the programs, and going back leaves no file', async (t) => {
  const stacks = new FakeStacks(null);
  t.teardown(() => stacks.cib.remove());
  await migrate(stacks.setup, PACEMAKER, METRONOME, false);
  t.match(stacks.files.join(), 'ExecStart=/opt/metronome/sbin/pacemakerd');
  t.notMatch(stacks.files.join(), 'Environment');
  await migrate(stacks.setup, PACEMAKER, METRONOME, true);
  t.same(stacks.files, []);
});

t.test('going back is judged against what ran before the first attempt', async (t) => {
  const stacks = new FakeStacks(null);
  t.teardown(() => stacks.cib.remove());
  const lost = { message: /did not find .* database Started on beta/ };
  stacks.blind = [METRONOME.directory];
  await t.rejects(migrate(stacks.setup, PACEMAKER, METRONOME, false), lost);
  stacks.blind = [METRONOME.directory, PACEMAKER.directory];
  await t.rejects(migrate(stacks.setup, PACEMAKER, METRONOME, true), lost);
  t.equal(await stacks.option('maintenance-mode'), 'yes');
  stacks.blind = [];
  await migrate(stacks.setup, PACEMAKER, METRONOME, true);
  t.equal(stacks.messages.at(-1), 'Pacemaker runs the cluster; 2 resources kept running');
});

t.test('a node fails together with the migrate command', async (t) => {
  const stacks = new FakeStacks(null);
  stacks.changesLeft = 6;
  await t.rejects(migrate(stacks.setup, PACEMAKER, METRONOME, false));
  stacks.changesLeft = Number.POSITIVE_INFINITY;
  stacks.lose('beta');
  await t.rejects(migrate(stacks.setup, PACEMAKER, METRONOME, false), /without beta/);
  t.ok(stacks.messages.includes('Nodes lost during the restart: beta'));
  stacks.cib.remove();
});

for (const [maintenance, direction, restarts] of [
  [null, 'on', false],
  ['true', 'back', false],
  ['false', 'on', true],
  [null, 'back', true],
] as const)
  t.test(`maintenance-mode ${maintenance}, then ${direction}${restarts ? ', a node restarts' : ''}`, async (t) => {
    for (let changes = 1, isOver = false; !isOver; changes++) {
      const stacks = new FakeStacks(maintenance);
      const { scores } = stacks;
      stacks.changesLeft = changes;
      isOver = await migrate(stacks.setup, PACEMAKER, METRONOME, false).then(
        () => true,
        (error) => {
          if (error instanceof Interrupted) return false;
          throw error;
        },
      );
      stacks.changesLeft = Number.POSITIVE_INFINITY;
      if (restarts) stacks.restart('beta');
      const to = direction === 'on' ? METRONOME : PACEMAKER;
      await done(migrate(stacks.setup, PACEMAKER, METRONOME, direction === 'back'));
      const after = {
        runs: [...new Set(stacks.runs.values())],
        maintenance: (await stacks.option('maintenance-mode')) ?? 'false',
        scores: [scores.get('host'), scores.get('beta')],
        last: (await migrationStatus(stacks.setup, BOTH)).at(-1),
      };
      const expected = {
        runs: [to.directory],
        maintenance: maintenance ?? 'false',
        scores: ['score of host', restarts ? undefined : 'score of beta'],
        last: 'No migration is in progress',
      };
      t.same(after, expected, `after ${changes} changes`);
      if (!restarts) t.notOk(stacks.hasMixed, 'stacks never meet');
      stacks.cib.remove();
    }
  });
