/** Drafts, moves and diffs of the web UI, on a CIB file. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { openCib } from '../../../lib/clients/cib/open.js';
import { applyChange, plan, stage } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import { discardShadow, whileCommitting } from '../../../web/change/shadow.js';
import { draftSummary } from '../../../web/queries/draft.js';
import { meta, primitive } from '../../harness/cib.js';
import { clusterOf, location, NOW } from '../../harness/histories.js';
import { bench } from '../../shell/harness.js';

const CIB = clusterOf({
  resources: primitive('a', meta('a', { priority: 1 })) + primitive('b'),
  constraints: location('a-off-n2', 'a', 'n2'),
  history: ['n1 a start old', 'n1 b start old'],
});
const DRAFT = { kind: 'draft', lines: [] } as const;
const planner = { previews: new Previews(), now: () => NOW, mayGrant: true };

async function setUp(t: Test) {
  const directory = t.testdir();
  const shell = bench(directory, { cib: CIB, now: NOW });
  const { env } = process;
  process.env = { ...env, CIB_shadow_dir: directory };
  t.teardown(() => {
    process.env = env;
  });
  const file = join(directory, 'cib.xml');
  const open = async () => (await openCib({ CIB_file: file }, 'test')) as LiveClient;
  const ids = async (user?: string) => (await draftSummary(await open(), user, NOW)).changes.map(({ id }) => id);
  return { shell, open, ids, stored: () => readFileSync(file, 'utf8'), shadow: join(directory, 'shadow.web-ui') };
}

t.test('staged changes build on each other, and are committed as one', async (t) => {
  const { open, ids, stored, shadow } = await setUp(t);
  const client = await open();
  await stage(client, { lines: ['resource group add g b'] }, planner);
  await stage(client, { lines: ['constraint order a then g'] }, planner);
  await t.rejects(
    stage(client, { lines: ['resource meta a priority=9', 'resource disable nosuch'] }, planner),
    /nosuch/,
  );
  t.same(await ids(), ['g', 'order-a-g-mandatory']);
  t.same(await ids('ann'), [], "another user's draft is separate");
  t.equal(stored(), CIB, 'the cluster is unchanged');
  const { digest, commands, changes } = await plan(client, DRAFT, planner);
  t.same(commands, ['crm cib commit web-ui']);
  t.match(changes.join('\n'), /^\+ group g b\n\+ order /);
  t.ok((await applyChange(client, DRAFT, { digest }, planner)).revision);
  await client.close();
  t.match(stored(), /<group id="g".*first="a"/s);
  t.notOk(existsSync(shadow));
});

t.test('the shell continues a draft, and only what was reviewed is committed', async (t) => {
  const { shell, open, ids, stored } = await setUp(t);
  await stage(await open(), { lines: ['resource meta a priority=2'] }, planner);
  const { digest } = await plan(await open(), DRAFT, planner);
  for (const line of ['cib use web-ui', 'resource meta b set priority 3']) await shell.run(line);
  t.same(await ids(), ['a', 'b']);
  const { plan: again } = await applyChange(await open(), DRAFT, { digest }, planner);
  t.match(again?.changes.join('\n'), /- meta priority=1\n.*\+ meta priority=2\n.*\+ meta priority=3/s);
  t.equal(stored(), CIB);
  for (const line of ['cib use live', 'cib commit web-ui']) await shell.run(line);
  t.match(stored(), /value="2".*value="3"/s);
  t.same(await ids(), [], 'a draft that the shell has committed is over');
});

t.test('a draft in conflict says so, and can be discarded', async (t) => {
  const { shell, open, ids } = await setUp(t);
  await stage(await open(), { lines: ['resource meta a priority=2'] }, planner);
  await shell.run('resource meta a set priority 3');
  t.match((await draftSummary(await open(), undefined, NOW)).problem, /conflict.*priority.*crm cib rebase web-ui/s);
  t.match((await plan(await open(), DRAFT, planner)).problem, /conflict/);
  await discardShadow(undefined);
  t.same(await ids(), []);
});

t.test('a draft that is being committed is neither discarded nor continued', async (t) => {
  const { open, ids } = await setUp(t);
  await stage(await open(), { lines: ['resource disable a'] }, planner);
  await whileCommitting(undefined, async () => {
    t.ok((await draftSummary(await open(), undefined, NOW)).isCommitting);
    await t.rejects(discardShadow(undefined), /being committed/);
    await t.rejects(stage(await open(), { lines: ['resource disable b'] }, planner), /being committed/);
  });
  t.same(await ids(), ['a']);
});

t.test('a draft changes no ACL without the permission to grant', async (t) => {
  const { open } = await setUp(t);
  const writer = { ...planner, mayGrant: false };
  await t.rejects(stage(await open(), { lines: ['acl enable'] }, writer), /grant permission/);
  await stage(await open(), { lines: ['acl enable'] }, planner);
  const { digest } = await plan(await open(), DRAFT, planner);
  await t.rejects(applyChange(await open(), DRAFT, { digest, force: true }, writer), /grant permission/);
});

t.test('a move that cannot happen names the constraint, and leaves nothing', async (t) => {
  const { open, stored } = await setUp(t);
  const client = await open();
  const reason = /^a would not move to n2: .*a-off-n2/;
  t.match((await plan(client, { kind: 'commands', lines: ['resource move a n2'] }, planner)).problem, reason);
  for (const line of ['resource move-with-constraint a n2', 'resource move-with-constraint a n2 lifetime=PT1H']) {
    const request = { kind: 'commands', lines: [line] } as const;
    const { errors, digest } = await plan(client, request, planner);
    t.match(errors, [reason]);
    await t.rejects(applyChange(client, request, { digest }, planner), /nothing was changed/);
  }
  const possible = await plan(client, { kind: 'commands', lines: ['resource move-with-constraint a n3'] }, planner);
  t.same(possible.errors, []);
  t.match(possible.sections?.[0]?.lines[0], { what: 'Move', subject: 'a', to: 'n3', harm: 'interruption' });
  await client.close();
  t.equal(stored(), CIB);
});

t.test('a lasting constraint is offered only if it would move the resource', async (t) => {
  const { shell, open } = await setUp(t);
  const preview = async (line: string) => plan(await open(), { kind: 'commands', lines: [line] }, planner);
  for (const line of ['configure location a-home a 50: n1', 'configure commit']) await shell.run(line);
  for (const words of ['a n3', 'a'])
    t.match(await preview(`resource move ${words}`), {
      problem: /will stay on the same node/,
      alternative: { lines: [`resource move-with-constraint ${words}`] },
    });
  for (const line of ['configure location a-off-n3 a -inf: n3', 'configure commit']) await shell.run(line);
  t.match(await preview('resource move a'), { problem: /Unable to move/, alternative: undefined });
});

t.test('a preview omits the warnings about what pcs cannot check on a file', async (t) => {
  const { open } = await setUp(t);
  for (const line of ['resource move-with-constraint a n3', 'constraint location b prefers n2', 'resource delete b']) {
    const { problem, remarks } = await plan(await open(), { kind: 'commands', lines: [line] }, planner);
    t.equal(problem, undefined, line);
    t.notMatch(remarks.join('\n'), /may not move|skipped|live cluster/, line);
  }
});

t.test('in maintenance mode, a move and a restart say so, and a group can be pinned', async (t) => {
  const { shell, open } = await setUp(t);
  for (const line of ['configure group g a b', 'configure property maintenance-mode=true', 'configure commit'])
    await shell.run(line);
  const preview = async (line: string) => plan(await open(), { kind: 'commands', lines: [line] }, planner);
  for (const line of ['resource move g n3', 'resource restart g'])
    t.match((await preview(line)).problem, /is in maintenance mode/, line);
  t.match(await preview('resource move-with-constraint g n3'), {
    problem: undefined,
    errors: [/^g would not move to n3/],
  });
});

t.test('the preview of a move names the ban and the pin that it ends', async (t) => {
  const { shell, open } = await setUp(t);
  for (const line of [
    'resource ban b n3',
    'resource move b n1 force',
    'configure rsc_defaults resource-stickiness=100',
    'configure commit',
  ])
    await shell.run(line);
  const { problem, warnings } = await plan(await open(), { kind: 'commands', lines: ['resource move b n3'] }, planner);
  t.equal(problem, undefined);
  t.match(warnings?.join('\n'), /deletes the constraint cli-ban-b-on-n3\n.*deletes the constraint cli-prefer-b/);
});
