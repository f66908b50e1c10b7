/**
 * The fixtures were written by commits 5f1d8f8 and 811b68c. The cluster had `web` and `db` when the copies and the draft
 * were made; then `web` got a priority, and the copy `trial` was committed with a confirmation that is still
 * pending. Never edit one; add a directory for a new format.
 */
import { createHash } from 'node:crypto';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { repository } from '../../harness/repository.js';
import { bench } from '../../shell/harness.js';
import { startDaemon } from '../merge/run/daemon.js';

const STORES = join(repository(import.meta.dirname), 'test', 'golden', 'stores');
const TEN_YEARS_MS = 10 * 365 * 24 * 3_600_000;

async function restore(t: Test, fixture: string) {
  const source = join(STORES, fixture);
  const home = mkdtempSync(join(tmpdir(), 'shadows-'));
  const env = { CIB_file: '', METRONOME_DIR: home, CIB_shadow_dir: join(home, 'shadow'), XDG_STATE_HOME: home };
  const hash = createHash('sha256')
    .update(join(home, 'run', 'cib'))
    .digest('hex');
  cpSync(join(source, 'shadow'), env.CIB_shadow_dir, { recursive: true });
  cpSync(join(source, 'draft.json'), join(home, 'crm', 'drafts', `${hash.slice(0, 16)}.json`));
  const stored = readdirSync(join(source, 'cib')).map((name) => [name, readFileSync(join(source, 'cib', name))]);
  const daemon = await startDaemon(home, Object.fromEntries(stored));
  t.teardown(async () => {
    await daemon.stop();
    rmSync(home, { recursive: true });
  });
  const crm = async (...lines: string[]): Promise<string> => {
    const { run, output, session } = bench(home, { env });
    const ok = await run(...lines);
    await session.disconnect();
    if (!ok) throw new Error(`'${lines.join('; ')}' failed: ${output()}`);
    return output();
  };
  const primitives = async () => [...(await crm('configure show')).matchAll(/^primitive (\w+)/gm)].map(([, id]) => id);
  const expire = async () => {
    daemon.advance(TEN_YEARS_MS);
    t.same(await primitives(), ['db', 'web'], 'the trial is rolled back');
  };
  return { crm, primitives, expire };
}

for (const fixture of ['shadow-base-1', 'shadow-base-811b68c']) {
  t.test(`${fixture}: an edited copy merges`, async (t) => {
    const { crm, primitives } = await restore(t, fixture);
    await crm('cib confirm');
    t.match(await crm('cib status edited'), /in the copy:.*queue.*in the cluster:.*tried/s);
    await crm('cib commit edited');
    t.same(await primitives(), ['database', 'queue', 'tried', 'web']);
    t.match(await crm('configure show web'), 'priority=5');
  });

  t.test(`${fixture}: an untouched copy restores its configuration`, async (t) => {
    const { crm, primitives } = await restore(t, fixture);
    await crm('cib confirm');
    await crm('cib commit untouched replace');
    t.same(await primitives(), ['db', 'web']);
    t.notMatch(await crm('configure show web'), 'priority');
  });

  t.test(`${fixture}: the edits of a confirmed trial are not committed twice`, async (t) => {
    const { crm, primitives } = await restore(t, fixture);
    await crm('cib confirm');
    await crm('configure delete tried');
    await crm('cib commit trial');
    t.same(await primitives(), ['db', 'web']);
  });

  t.test(`${fixture}: the edits of a trial that was rolled back commit again`, async (t) => {
    const { crm, primitives, expire } = await restore(t, fixture);
    await expire();
    await crm('cib commit trial');
    t.same(await primitives(), ['db', 'tried', 'web']);
    t.match(await crm('configure show web'), 'priority=5');
  });

  t.test(`${fixture}: a draft resumes and merges`, async (t) => {
    const { crm, primitives } = await restore(t, fixture);
    await crm('cib confirm');
    await crm('configure', 'resume', 'commit');
    t.same(await primitives(), ['db', 'drafted', 'tried', 'web']);
    t.match(await crm('configure show'), /priority=5.*order web-first Mandatory: web drafted/s);
  });
}

t.test('the journal of 811b68c has its comments, and a change in it can be undone', async (t) => {
  const { crm, primitives } = await restore(t, 'shadow-base-811b68c');
  t.match(await crm('cib log'), /# the database\n.*\(shadow copy trial\) +# try it first/s);
  await crm('cib confirm', 'cib undo 0.3.0');
  t.same(await primitives(), ['tried', 'web']);
});
