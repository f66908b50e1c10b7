import { chmodSync, copyFileSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Element } from '../../../../../cib/xml/element.js';
import type { CibClient, LiveClient } from '../../../../../lib/clients/cib/client.js';
import { openCib } from '../../../../../lib/clients/cib/open.js';
import { defaultChecks } from '../../../../../lib/editing/checks/verify.js';
import { Branch } from '../../../../../lib/editing/shadow/branch.js';
import { ShadowStore } from '../../../../../lib/editing/shadow/store.js';
import { rebaseShadow } from '../../../../../lib/editing/shadow/transfer.js';
import { mergeOf } from '../../../../../lib/editing/shadow.js';
import { Transaction } from '../../../../../lib/editing/transaction.js';
import { cibadmin } from '../../../../../tools/cibadmin/main.js';
import { crmShadow } from '../../../../../tools/crm_shadow/main.js';
import { invoke } from '../../../../harness/invoke.js';
import { bench } from '../../../../shell/harness.js';
import { startSite } from './site.js';

const { home, env, crm, copy, refused, show } = await startSite(t);
const file = (name: string): string => join(env.CIB_shadow_dir, name);
const shadowTool = (line: string) => invoke(crmShadow, line.split(' '), { env });
const client = (await openCib(env, 'test')) as LiveClient;
t.teardown(() => client.close());
const branchOn = async (cib: CibClient) => Branch.require(await new ShadowStore('s', env).read(), cib);

for (const line of [
  'property stonith-enabled=false',
  'node 1: alpha',
  ...['a', 'b', 'c', 'd'].map((id) => `primitive ${id} Dummy params fake=0 passwd=old`),
  'group g b c',
]) {
  await crm(`configure ${line}`);
}
await crm('cib new start');

/** Start from the same configuration, with a new copy `s`. */
function scenario(name: string, play: (t: Test) => Promise<void>): void {
  t.test(name, async (t) => {
    await crm('cib commit start replace');
    rmSync(file('.base.s'), { force: true });
    await crm('cib new s force');
    await play(t);
  });
}

scenario('a commit keeps the changes of others, however often it is repeated', async (t) => {
  await copy('configure primitive mine Dummy');
  await crm('configure primitive theirs Dummy');
  await crm('node standby alpha');
  t.match(await crm('cib status s'), /copy:\n\+ primitive mine.*cluster:\n~ node \w+.*\+ primitive theirs/s);
  await crm('cib commit s');
  t.match(await show(), /standby=on.*primitive mine.*primitive theirs/s);
  t.match(await crm('cib commit s'), 'no uncommitted edits');
  await crm('configure delete mine');
  const before = await show();
  t.match(await refused('cib commit s'), 'primitive mine: theirs is deleted');
  await crm('cib rebase s theirs');
  t.match(await crm('cib commit s'), 'no uncommitted edits');
  t.equal(await show(), before);
  for (const value of ['1', '2', '0']) {
    await copy(`configure set a.fake ${value}`);
    await crm('cib commit s');
    t.equal(await show(), before.replace('fake=0', `fake=${value}`));
  }
});

/** `crm_shadow` has no crm syntax, so it describes elements on one line. */
const CONFLICTS: readonly (readonly [mine: string, theirs: string, message: RegExp, oneLine?: RegExp])[] = [
  ['set a.fake 1', 'set a.fake 2', /primitive a: .*was 0, mine is 1, theirs is 2/],
  ['set a.passwd new1', 'set a.passwd new2', /mine is \*+, theirs is \*+/],
  [
    'delete a',
    'set a.fake 2',
    /primitive a: mine is deleted.*mine +\(deleted\).*theirs .*fake=2 passwd="\*/s,
    /primitive a: .*mine is deleted, theirs is .*fake=2 passwd=\*/,
  ],
  [
    'set b.fake 1',
    'delete g b c',
    /group g: theirs is deleted.*mine +group g b c\n.*primitive b .*fake=1.*theirs +\(deleted\)/s,
    /group g: .*fake=1.*theirs is deleted/,
  ],
  ['location l a 5: alpha', 'delete a', /location l now refers to it/],
  ['delete a', 'order o a d', /order o now refers to it/],
  ['rename a z', 'delete a', /primitive z: .*theirs is deleted/],
  [
    'primitive x Dummy params fake=1',
    'primitive x Dummy params state=2',
    /primitive x: created on both sides.*fake=1.*state=2/s,
    /primitive x: was not set/,
  ],
  ['primitive x Dummy', 'group x a', /mine +primitive x Dummy\n.*theirs +group x a/, /primitive x: was not set/],
  ['modgroup g add a', 'delete g', /group g: /],
  ['group h a', 'clone k a', /mine is in group h, theirs is in clone k/],
  ['delete b', 'delete c', /group g: was b c, mine is c, theirs is b/],
  ['property one: batch-limit=1', 'property batch-limit=2', /mine .*batch-limit=1.*theirs .*batch-limit=2/s],
  ['monitor a 10:20', 'monitor a 10s:30', /timeout=20.*timeout=30/s],
];

for (const [mine, theirs, message, oneLine = message] of CONFLICTS) {
  scenario(`'${mine}' conflicts with '${theirs}'`, async (t) => {
    await copy(`configure ${mine}`);
    await crm(`configure ${theirs}`);
    const myText = await copy('configure show');
    const theirText = await show();
    const output = await refused('cib commit s');
    t.match(output, message);
    t.match(output, /\(\S+ by 'crm.*' on \d{4}-/);
    t.match(await refused('cib rebase s'), message);
    t.match(await shadowTool('--commit s --merge --force'), { code: 103, stderr: oneLine });
    t.same([await copy('configure show'), await show()], [myText, theirText], 'nothing changed');
    for (const prefix of ['shadow', '.base']) copyFileSync(file(`${prefix}.s`), file(`${prefix}.twin`));
    await crm('cib rebase twin theirs');
    if (!mine.startsWith('rename')) t.equal(await crm('configure show', { CIB_shadow: 'twin' }), theirText);
    await crm('cib commit s mine');
    t.equal(await show(), myText);
  });
}

scenario('a changed parameter follows a rename', async (t) => {
  await copy('configure rename a z');
  await crm('configure set a.fake 2');
  await crm('cib commit s');
  t.match(await show('z'), 'fake=2');
});

scenario('members that both sides append to a group keep the running one first', async (t) => {
  await copy('configure modgroup g add a');
  await crm('configure modgroup g add d');
  await crm('cib commit s');
  t.equal(await show('g'), 'group g b c d a\n');
});

scenario('an insertion between members that were swapped is a conflict', async (t) => {
  await copy('configure modgroup g add a after b');
  await crm('configure modgroup g remove b');
  await crm('configure modgroup g add b');
  t.match(await refused('cib commit s'), 'group g: was b c, mine is b a c, theirs is c b');
});

scenario('the merged configuration is verified', async (t) => {
  const input = '<nvpair id="cib-bootstrap-options-stonith-enabled" value="true"/>';
  await invoke(cibadmin, ['-M', '-X', input], { env: { ...env, CIB_shadow: 's' } });
  t.match(await refused('cib commit s'), 'verification failed');
  t.match(await shadowTool('--commit s --merge'), { code: 78 });
  await crm('cib commit s force');
  t.match(await show(), 'stonith-enabled=true');
});

const REPLACEMENTS: Readonly<Record<string, (t: Test) => Promise<string>>> = {
  'a snapshot': () => crm('cib commit s replace'),
  'commit replace': () => copy('configure delete a').then(() => crm('cib commit s replace')),
  'crm_shadow --force': async () => (await shadowTool('-C s -f')).stderr,
  'an import over a copy': async (t) => {
    await copy('configure delete a');
    await crm(`cib import ${file('shadow.s')} s`);
    t.match(await shadowTool('-C s --merge'), { stderr: /has no base/ });
    return crm('cib commit s replace');
  },
  'a copy of an older release': async () => {
    await copy('configure delete a');
    rmSync(file('.base.s'));
    return crm('cib commit s replace');
  },
};

for (const [name, commit] of Object.entries(REPLACEMENTS)) {
  scenario(`${name} replaces, and says how to revert that`, async (t) => {
    await crm('configure primitive theirs Dummy');
    const before = await show();
    const output = await commit(t);
    t.match(output, /overwrote .*primitive theirs/);
    t.equal(await show(), await copy('configure show'));
    await crm(/cib undo \S+/.exec(output)?.[0] ?? 'no revision');
    t.equal(await show(), before);
  });
}

scenario('crm_shadow --force merges a copy that has edits', async (t) => {
  await crm('configure primitive theirs Dummy');
  await copy('configure primitive mine Dummy');
  t.match(await shadowTool('-C s -f'), { code: 0 });
  t.match(await show(), /primitive mine.*primitive theirs/s);
});

scenario('a snapshot is not restored by merge, or while edits are staged', async (t) => {
  await crm('configure primitive theirs Dummy');
  await crm('cib commit s merge');
  t.match(await shadowTool('-C s --merge'), { code: 0 });
  await bench(home, { env }).run('cib use s', 'configure', 'delete a', 'cib commit');
  t.match(await show(), 'theirs');
});

scenario('rebase and reset move the base; delete leaves no file', async (t) => {
  chmodSync(file('shadow.s'), 0o600);
  await copy('configure set a.fake 1');
  await crm('configure set d.fake 2');
  await crm('cib rebase s');
  t.match(await copy('configure show'), /fake=1.*fake=2/s);
  t.match(await crm('cib status s'), /copy:\n~ primitive a\n.*\n.*\nChanges in the cluster: none\n$/);
  for (const name of ['shadow.s', '.base.s']) t.equal(statSync(file(name)).mode & 0o777, 0o600);
  await crm('cib reset s');
  t.match(await crm('cib status s'), /none\n.*none\nThe copy is a backup/);
  await crm('cib delete s');
  t.same(
    readdirSync(env.CIB_shadow_dir).filter((name) => name.endsWith('.s')),
    [],
  );
});

scenario('a rebase does not overwrite an edit that another tool makes meanwhile', async (t) => {
  const branch = await branchOn(client);
  await copy('configure primitive late Dummy');
  await t.rejects(rebaseShadow(branch, {}), /changed by another process/);
  t.match(await copy('configure show'), 'late');
});

scenario('edits that were rolled back can be committed again; confirmed ones are done', async (t) => {
  await copy('configure primitive mine Dummy');
  let onRollback = (): void => {};
  const rolledBack = new Promise<void>((resolve) => {
    onRollback = resolve;
  });
  t.teardown(await client.subscribe((change) => change.client === 'rollback' && onRollback()));
  await crm('cib commit s confirm 0.001');
  await rolledBack;
  t.notMatch(await show(), 'mine');
  await copy('cib commit confirm');
  await copy('cib confirm');
  t.match(await crm('cib commit s'), 'no uncommitted edits');
  await crm('configure delete mine');
  t.match(await refused('cib commit s'), 'theirs is deleted');
});

scenario('changes during the review and just before the write survive, under constant status updates', async (t) => {
  await copy('configure primitive mine Dummy');
  const late = ['late1', 'late2', 'late3'];
  let updates = 0;
  let reviews = 0;
  const busy: CibClient = Object.assign(Object.create(client), {
    async call(request: Parameters<CibClient['call']>[0]) {
      if (reviews === 1 && late.length === 3 && request.operation !== 'query') {
        await crm('configure primitive during Dummy');
        await copy('configure primitive next Dummy');
      }
      if (request.operation !== 'query' && late.length > 0) await crm(`configure primitive ${late.shift()} Dummy`);
      const input = new Element('node_state', { id: '1', uname: 'alpha', 'crm-debug-origin': String(updates++) });
      await client.call({ operation: 'modify', section: 'status', input, options: { canCreate: true } });
      return client.call(request);
    },
  });
  const checks = { ...defaultChecks(env), frequency: 'never' } as const;
  const transaction = new Transaction(busy, mergeOf(await branchOn(busy)), {
    checks,
    now: () => new Date(),
    acceptsErrors: true,
  });
  await transaction.commit({ merged: () => void reviews++ });
  t.ok(reviews > 1, 'what is written was reviewed');
  t.match(await show(), /during.*late1.*late2.*late3.*mine/s);
  t.match(await crm('cib status s'), /copy:\n\+ primitive next Dummy\nChanges in the cluster/);
});

for (const step of [1, 2, 3]) {
  scenario(`a rebase that crashes after step ${step} leaves a copy with its own base`, async (t) => {
    await crm('configure primitive theirs Dummy');
    await crm('configure set d.fake 1');
    await crm('cib new twin force');
    copyFileSync(file('shadow.twin'), file(step < 3 ? '.next-copy.s' : 'shadow.s'));
    if (step > 1) copyFileSync(file('.base.twin'), file('.next-base.s'));
    await crm('configure set d.fake 2');
    await copy('configure primitive mine Dummy');
    await crm('cib commit s');
    t.match(await show(), /fake=2.*mine.*theirs/s);
    t.notMatch(readdirSync(env.CIB_shadow_dir).join(), '.next');
  });
}

scenario('a base of a newer format is refused untouched; a damaged one never causes a replacement', async (t) => {
  const newer = '<shadow-base format="2"><unknown/></shadow-base>';
  writeFileSync(file('.base.s'), newer);
  for (const line of ['commit s', 'commit s replace', 'status s', 'rebase s', 'reset s', 'delete s', 'new s force']) {
    t.match(await refused(`cib ${line}`), 'format 2 is newer', line);
  }
  t.equal(readFileSync(file('.base.s'), 'utf8'), newer);
  writeFileSync(file('.base.s'), '<shadow-base format="1"><ci');
  t.match(await refused('cib commit s'), 'is damaged');
  await crm('cib commit s replace');
  await crm('cib reset s');
});

scenario('an ACL user commits what the ACL allows, and keeps what it hides', async (t) => {
  const user = { CIB_user: 'nobody' };
  await crm(`configure role limited read xpath:/cib write ref:a deny xpath:"//primitive[@id='d']"`);
  await crm('configure acl_target nobody limited');
  await crm('configure property enable-acl=true');
  await crm('cib reset s', user);
  t.notMatch(readFileSync(file('.base.s'), 'utf8'), 'id="d"');
  await copy('configure set a.fake 1', user);
  await crm('configure set a.fake 2');
  t.match(await refused('cib commit s', user), /mine is 1, theirs is 2\n/);
  await crm('cib commit s mine', user);
  t.match(await show(), /fake=1.*primitive d/s);
  writeFileSync(file('shadow.s'), readFileSync(file('shadow.s'), 'utf8').replace('value="0"', 'value="9"'));
  t.match(await refused('cib commit s', user), 'Permission denied');
});
