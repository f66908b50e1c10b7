import t from 'tap';
import { cibadmin } from '../../../../../tools/cibadmin/main.js';
import { crmAttribute } from '../../../../../tools/crm_attribute.js';
import { invoke } from '../../../../harness/invoke.js';
import { bench } from '../../../../shell/harness.js';
import { startSite } from './site.js';

const { home, env, crm, show, refused } = await startSite(t);
const xml = async () => (await invoke(cibadmin, ['--query', '--scope', 'configuration'], { env })).stdout;
const last = async () => /\d+\.\d+\.\d+/.exec(await crm('cib log 1'))?.[0] as string;

const EDITS = [
  'configure property stonith-enabled=false',
  'configure primitive b ocf:heartbeat:Dummy params password=first',
  'configure primitive a ocf:heartbeat:Dummy op monitor interval=10s',
  'configure group g a b',
  'configure location l g 5: n1',
  'node attribute n1 set rack 4',
  'configure rename a c',
  'resource param b set password second',
  'resource stop g',
  'configure delete g',
  'configure rsc_defaults resource-stickiness=1',
];

await crm('configure node 1: n1');
const revisions: { revision: string; text: string }[] = [];
for (const line of EDITS) {
  await crm(line);
  revisions.push({ revision: await last(), text: await xml() });
}

t.test('each revision comes back exactly, and the restore can be undone', async (t) => {
  const newest = await xml();
  for (const { revision, text } of revisions.slice(0, -1)) {
    const output = await crm(`cib restore ${revision}`);
    t.notMatch(output, /first|second/);
    t.equal(await xml(), text, revision);
    await crm(/crm (cib undo \S+)/.exec(output)?.[1] as string);
    t.equal(await show(), await crm(`cib show ${revisions.at(-1)?.revision}`));
    await crm(`cib restore ${revisions.at(-1)?.revision}`);
    t.equal(await xml(), newest);
  }
});

t.test('a revision is accepted as the CIB shows it, or as its epoch', async (t) => {
  const { revision = '' } = revisions[2] ?? {};
  const epoch = revision.split('.')[1];
  for (const form of [`0.${epoch}.17`, `0.${epoch}`, `${epoch}`])
    t.equal(await crm(`cib show ${form}`), await crm(`cib show ${revision}`), form);
  t.match(await crm(`cib diff ${revision} ${revisions[3]?.revision}`), '+ group g a b\n');
  t.match(await refused('cib restore 0.999.0'), /not found in the history/);
  t.match(await refused('cib restore soon'), /neither a revision/);
});

t.test('blame and log take the path of a value', async (t) => {
  t.match(await crm('configure blame b.password'), /^password=\*{6} +0\.\d+\.0 .*\n$/);
  t.match(await crm('configure blame stonith-enabled'), /^stonith-enabled=false .*\n$/);
  t.equal(await crm('cib log c.monitor.interval'), await crm('cib log c'));
});

t.test('a time stands for the revision that was current', async (t) => {
  const at = async (now: number, line: string, answers?: boolean[]) => {
    const { run, output, session } = bench(home, { env, now, ...(answers && { answers }) });
    await run(line);
    await session.close();
    return output();
  };
  const inTwoHours = Date.now() + 2 * 3_600_000;
  for (const time of ['"1 hour ago"', '1 hour ago', '30m', '1h'])
    t.match(await at(inTwoHours, `cib restore ${time}`), `already that of revision ${await last()}`, time);
  t.match(await at(inTwoHours, 'cib restore "3 hours ago"'), /does not reach back to .* it begins at/);
  t.match(await at(inTwoHours, 'cib restore 2999-01-01'), /in the future/);
  const before = await xml();
  t.match(await at(inTwoHours, `cib restore ${revisions[3]?.revision}`, [false]), /restore it[\s\S]*cancelled/);
  t.equal(await xml(), before);
});

t.test("nodes and agents' state stay", async (t) => {
  const attribute = (...args: string[]) => invoke(crmAttribute, args, { env });
  await crm('configure node 2: n2');
  await attribute('--node', 'n1', '--name', 'master-b', '--update', '5');
  await crm('configure primitive far ocf:pacemaker:remote');
  const revision = await last();
  await attribute('--node', 'far', '--name', 'pgsql-data-status', '--update', 'DISCONNECT');
  await crm('configure rename c d');
  await crm('configure location drbd-fence-by-handler-r1-d d -inf: n1');
  await attribute('--node', 'n1', '--name', 'master-b', '--update', '-1');
  await attribute('--node', 'n1', '--name', 'b-generation', '--update', '7');
  await attribute('--name', 'b_REPL_INFO', '--set-name', 'mysql_replication', '--update', 'n1|log|4');
  await crm('node attribute n1 set site east');
  await crm('configure location drbd-fence-by-handler-r0-b b -inf: n1');
  await invoke(cibadmin, ['--delete', '--xml-text', '<node id="2"/>'], { env });
  await crm('configure node 3: n3');
  t.match(await crm(`cib restore ${revision}`), /not restored.*: the list of nodes, drbd-fence-by.*master-b/);
  const text = await show();
  for (const kept of ['master-b=-1', 'b-generation=7', 'b_REPL_INFO', 'r0-b b', 'r1-d c', 'n3', 'DISCONNECT'])
    t.match(text, kept);
  t.notMatch(text, /site=east|n2/);
});
