import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readPage } from '../../harness/examples.js';
import { clusterOf, POWER, service, start } from './cluster.js';

const METADATA = `<resource-agent name="Service"><parameters>
${['x', 'db_password', 'url'].map((name) => `<parameter name="${name}"><content type="string"/></parameter>`).join('')}
</parameters><actions><action name="monitor" timeout="20s"/></actions></resource-agent>`;

const STATEMENTS = [
  `${POWER} password=hunter2 meta provides=unfencing`,
  service('a', 'params db_password=hunter2 url="https://me:hunter2@db/"'),
  service('b', 'params db_password=hunter2 x=1'),
].join('\n');

const unchanged = (ids: string): string =>
  `WARNING: this assumes that the secrets of ${ids} are unchanged: the snapshot masks them, and a new value can restart a resource\nNothing to change.\n`;

t.test('masking hides the secrets and their digests, and changes no decision', async (t) => {
  const directory = t.testdir();
  mkdirSync(join(directory, 'resource.d/test'), { recursive: true });
  writeFileSync(join(directory, 'resource.d/test/Service'), `#!/bin/sh\necho '${METADATA}'`, { mode: 0o755 });
  const node = await clusterOf(directory, STATEMENTS, { env: { OCF_ROOT: directory } });
  start(node);
  await node.run('configure set b.x 2');
  const path = join(directory, 'snapshot.xml');
  t.match(await node.step(`snapshot ${path} configured`), {
    ok: true,
    said: /stonith:fence_power.*agents: 1, masked values: 4/s,
  });
  t.match(await node.step(`snapshot ${node.file}`), { ok: false, said: 'would lose its passwords' });
  const cib = readFileSync(path, 'utf8');
  t.notMatch(cib, 'hunter2');
  const digests = [...node.saved().matchAll(/op-digest="(\w+)"/g)].map(([, digest = '']) => digest);
  t.ok(digests.length > 0 && !digests.some((digest) => cib.includes(digest)));

  const laptop = await clusterOf(directory, '', { cib });
  t.match(await laptop.test('scenario s\nexpect a not restarted\nexpect power not restarted\nexpect b restarted'), {
    ok: true,
  });
  const wanted = laptop.write('wanted.crm', STATEMENTS.replace('x=1', 'x=2'));
  t.same(await laptop.step(`configure apply ${wanted} --plan`), { ok: true, said: unchanged('power, a, b') });
  t.match(await laptop.step(`configure ${service('c', 'params urll=1')}`), { ok: false, said: 'urll' });
});

const MOUNT = service('a', 'params x="password=hunter1,vers=3.0"');
const EMBEDDED = `${POWER}
# password: hunter2
${MOUNT}
bundle box docker image=db options="-e DB_PASSWORD=hunter3"
alert chat /bin/true to "https://chat.example/?token=hunter4" to "https://chat.example/?token=hunter5"`;

t.test('a mask hides no change beside the secret', async (t) => {
  const directory = t.testdir();
  const node = await clusterOf(directory, EMBEDDED);
  start(node);
  await node.run(`snapshot ${directory}/snapshot.xml configured`);
  const cib = readFileSync(`${directory}/snapshot.xml`, 'utf8');
  t.notMatch(cib, 'hunter');
  const plan = async (snapshot: string, text: string) => {
    const laptop = await clusterOf(directory, '', { cib: snapshot });
    return (await laptop.step(`configure apply ${laptop.write('wanted.crm', text)} --plan`)).said;
  };
  t.equal(await plan(cib, EMBEDDED), unchanged('a, box, chat'));
  t.match(await plan(cib, EMBEDDED.replace('3.0', '2.1')), 'password=******,vers=2.1');
  const older = cib.replace('password=******,vers=3.0', '******').replace('PASSWORD=******', 'PASSWORD=hunter3');
  t.equal(await plan(older, EMBEDDED), unchanged('a, chat'), 'older snapshots mask whole values, and no bundles');
});

t.test('masked text that is edited and loaded keeps the stored secrets', async (t) => {
  const node = await clusterOf(t.testdir(), EMBEDDED);
  const { said } = await node.step('configure show');
  t.notMatch(said, 'hunter');
  t.match(await node.step(`configure load replace ${node.write('shown.crm', said.replace('vers=3.0', 'vers=2.1'))}`), {
    ok: true,
  });
  for (const kept of ['password=hunter1,vers=2.1', 'hunter2', 'hunter3', /hunter4.*hunter5/s])
    t.match(node.saved(), kept);
  t.match(await node.step(`configure ${service('c', 'params x="pass=******"')}`), {
    ok: false,
    said: 'a part of x is hidden',
  });
  const changed = node.write('wanted.crm', EMBEDDED.replace('hunter1,vers=3.0', 'hunter9,vers=2.1'));
  t.match((await node.step(`configure apply ${changed} --plan`)).said, /~ primitive a\n.*x has a new value/);
});

t.test('format 1 opens whole', async (t) => {
  const directory = t.testdir();
  const cib = readPage('test/golden/snapshot-1.xml');
  const { step, test } = await clusterOf(directory, '', { cib, options: { settings: [] } });
  t.match(await step('configure verify'), { ok: true });
  t.match((await step('ra list ocf metronome')).said, /^Dummy\s+Stateful\s*$/);
  t.match(await test(readPage('examples/lab.test')), { ok: true });
  const audit = async (text: string) => (await clusterOf(directory, '', { cib: text })).step('audit nodes');
  t.match(await audit(cib.replace('expected&quot;:3', 'expected&quot;:4')), {
    ok: false,
    said: 'the cluster has no quorum',
  });
  t.match(await audit(cib.replace('expected&quot;:3', '')), { ok: false, said: 'invalid votes in the snapshot' });
  t.match(await audit(cib.replace('format="1"', 'format="2"')), { ok: false, said: "unsupported snapshot format '2'" });
});
