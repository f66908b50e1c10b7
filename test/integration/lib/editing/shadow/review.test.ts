/** Every way to commit runs the same checks on the merged result. */
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { cibadmin } from '../../../../../tools/cibadmin/main.js';
import { crmAttribute } from '../../../../../tools/crm_attribute.js';
import { crmShadow } from '../../../../../tools/crm_shadow/main.js';
import { invoke } from '../../../../harness/invoke.js';
import { bench } from '../../../../shell/harness.js';
import { startSite } from './site.js';

const site = await startSite(t);
const { home, crm, copy, show } = site;
const env = { ...site.env, OCF_ROOT: join(home, 'ocf') };

const agent = join(env.OCF_ROOT, 'resource.d', 't', 'Svc');
mkdirSync(join(agent, '..'), { recursive: true });
writeFileSync(
  agent,
  `#!/bin/sh
echo '<resource-agent name="Svc"><parameters><parameter name="ip" unique="1"><content type="string"/></parameter>
</parameters><actions/></resource-agent>'`,
);
chmodSync(agent, 0o755);

/**
 * Run lines in one session with crm's default checks.
 * @returns whether the last succeeded, and all output
 */
async function strictly(
  lines: readonly string[],
  more: { answers?: boolean[]; meanwhile?: () => Promise<unknown> } = {},
) {
  const shell = bench(home, { env, options: { settings: [['core.ignore_missing_metadata', 'no']] }, ...more });
  await shell.run(...lines.slice(0, -1));
  await more.meanwhile?.();
  const ok = await shell.run(...lines.slice(-1));
  await shell.session.disconnect();
  return { ok, output: shell.output() };
}

const force = (statement: string, more = {}): Promise<string> => {
  const shell = bench(home, { env: { ...env, ...more }, options: { force: true } });
  return shell
    .run(`configure ${statement}`)
    .then(() => shell.session.disconnect())
    .then(shell.output);
};

const lastRevision = async (): Promise<string> => /\d+\.\d+\.\d+/.exec(await crm('cib log 1'))?.[0] as string;

await crm('configure property stonith-enabled=false');
for (const id of 'abc') await crm(`configure primitive ${id} ocf:t:Svc`);
await crm('configure order ab a b');
await crm('cib new start');

async function reset(): Promise<void> {
  await crm('cib commit start replace');
  await crm('cib new s force');
}

/** Each commits `mine` after `theirs` was committed, and tells whether that was accepted. */
const FRONT_ENDS: Readonly<
  Record<string, (mine: string, theirs: () => Promise<unknown>) => Promise<{ ok: boolean; output: string }>>
> = {
  'configure commit': (mine, meanwhile) => strictly(['configure', mine, 'commit'], { meanwhile }),
  async 'cib commit'(mine, meanwhile) {
    await force(mine, { CIB_shadow: 's' });
    return strictly(['cib commit s'], { meanwhile });
  },
  async crm_shadow(mine, theirs) {
    await force(mine, { CIB_shadow: 's' });
    await theirs();
    const { code, stderr } = await invoke(crmShadow, ['--commit', 's', '--merge'], { env });
    return { ok: code === 0, output: stderr };
  },
  async 'cib undo'(mine, meanwhile) {
    await force(mine);
    await crm(`cib undo ${await lastRevision()} force`);
    return strictly([`cib undo ${await lastRevision()}`], { meanwhile });
  },
  async 'cib redo'(mine, meanwhile) {
    await force(mine);
    const revision = await lastRevision();
    await crm(`cib undo ${revision} force`);
    return strictly([`cib redo ${revision}`], { meanwhile });
  },
  async apply(mine, theirs) {
    await theirs();
    writeFileSync(
      join(home, 'desired'),
      `${await show()}${mine}\n`
        .replace('stonith-enabled=false', mine.startsWith('property') ? 'stonith-enabled=true' : '$&')
        .replace(/^property stonith.*\n/m, ''),
    );
    return strictly([`configure apply ${join(home, 'desired')}`]);
  },
};

const FAULTS: readonly (readonly [mine: string, theirs: string, message: RegExp])[] = [
  ['order bc b c', 'order ca c a', /ordering cycle: .*\(order ab\).*\(order bc\).*\(order ca\)/],
  ['primitive x ocf:t:Svc params ip=1', 'primitive y ocf:t:Svc params ip=1', /x,y violate uniqueness/],
  ['primitive x ocf:t:Scv', 'primitive y ocf:t:Svc', /ocf:t:Scv: no such resource agent/],
  ['property stonith-enabled=true', 'primitive y ocf:t:Svc', /no STONITH resources|fencing/i],
];

for (const [name, commit] of Object.entries(FRONT_ENDS)) {
  t.test(`${name} verifies the merged configuration`, async (t) => {
    for (const [mine, theirs, message] of FAULTS) {
      await reset();
      let before = '';
      const result = await commit(mine, async () => {
        await force(theirs);
        before = await show();
      });
      t.match(result, { ok: false, output: message }, mine);
      t.equal(await show(), before);
    }
  });

  t.test(`${name} is not blocked by older problems`, async (t) => {
    await reset();
    const result = await commit('order ac a c', async () => {
      for (const statement of ['order ba b a', 'primitive y ocf:t:Scv']) await force(statement);
    });
    t.ok(result.ok, result.output);
    t.match(await show(), 'order ac');
  });
}

t.test('an object with a problem can be changed or renamed, but not copied', async (t) => {
  await reset();
  await force('primitive x ocf:t:Scv params ip=1');
  t.match(await strictly(['configure set x.ip 2']), { ok: true, output: /WARNING: ocf:t:Scv: no such/ });
  t.match(await strictly(['configure rename x y']), { ok: true });
  t.match(await strictly(['configure', 'set y.ip 3', 'primitive z ocf:t:Scv', 'commit']), { ok: false });
});

const ATTEMPTS: Readonly<Record<string, () => Promise<unknown>>> = {
  'a reverted edit': () => copy('configure primitive x ocf:t:Svc').then(() => copy('configure delete x')),
  'a redundant edit': () => copy('configure property stonith-enabled=false'),
  'a failed edit': () => site.refused('resource param nosuch set ip 1', { CIB_shadow: 's' }),
  'a mistyped command': () => site.refused('configure primitve x Svc', { CIB_shadow: 's' }),
  'malformed XML': () => invoke(cibadmin, ['--create', '-X', '<primitive'], { env: { ...env, CIB_shadow: 's' } }),
  'an unknown node': () => invoke(crmAttribute, '-N nosuch -n x -v 1'.split(' '), { env: { ...env, CIB_shadow: 's' } }),
};

for (const [name, attempt] of Object.entries(ATTEMPTS)) {
  t.test(`after ${name}, a copy is no snapshot`, async (t) => {
    await reset();
    await attempt();
    await crm('configure primitive theirs ocf:t:Svc');
    t.match(await crm('cib commit s'), 'no uncommitted edits');
    t.match(await show(), 'theirs');
  });
}

t.test('a snapshot that was only read restores, on a terminal after a question', async (t) => {
  await reset();
  for (const line of ['configure show', 'configure verify', 'resource status']) await copy(line);
  await site.refused('configure show nosuch', { CIB_shadow: 's' });
  await crm('configure property batch-limit=7');
  t.match(await strictly(['cib commit s'], { answers: [false] }), { ok: false, output: /overwrite these newer/ });
  t.match(await show(), 'batch-limit');
  t.match(await strictly(['cib commit s'], { answers: [true] }), { ok: true });
  t.notMatch(await show(), 'batch-limit');
});

t.test('a resolution says what it discards', async (t) => {
  await reset();
  await copy('configure delete c');
  await crm('configure order bc b c');
  t.match(await crm('cib commit s mine'), 'WARNING: discarding a change in the cluster: order bc (created)');
});

t.test('diff and blame follow a rename', async (t) => {
  await reset();
  await crm('resource param a set ip 1');
  const written = await lastRevision();
  t.match((await strictly(['configure', 'rename a z', 'diff'])).output, /^~ primitive z \(renamed from a\)$/m);
  await crm('configure rename a z');
  const renamed = await lastRevision();
  t.match(await crm('configure blame z'), new RegExp(`primitive z +${renamed}.*ip=1 +${written}`, 's'));
  t.notMatch(await crm('configure blame ab'), renamed);
});
