/** `changed`, against the text of the CIB before and after. */
import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { documentClient } from '../../../lib/clients/cib/document.js';
import { unansweredError } from '../../../lib/clients/cib/unstored.js';
import { type Bench, bench, SMALL } from '../harness.js';
import { shop } from '../outcome/cluster.js';

const options = { format: 'json' } as const;
const contentOf = (text: string): string => text.replace(/ (epoch|num_updates)="\d+"/g, '').replace(/>\s+/g, '>');

async function documentOf({ run, stdout }: Bench, line: string) {
  stdout();
  await run(line);
  return JSON.parse(stdout());
}

/** In this order, each changes something. */
const EDITS = `resource stop web | resource start web | resource unmanage web | resource manage web
  | resource maintenance web on | resource maintenance web off | resource move vip beta | resource clear vip
  | resource ban vip beta | resource param vip set ip 10.0.0.2 | resource meta vip set priority 1
  | resource meta vip delete priority | resource utilization vip set cpu 1 | resource trace vip | resource untrace vip
  | node standby beta | node online beta | node standby beta reboot | node maintenance beta | node ready beta
  | node attribute beta set a 1 | node attribute beta delete a | node status-attr beta set a 1
  | maintenance on | maintenance off | configure property no-quorum-policy=freeze | configure rsc_defaults priority=1
  | configure primitive p systemd:p | configure set p.meta.priority 2 | configure unset p.meta.priority
  | configure rename p q | configure delete q | configure xpath set //op timeout=30s
  | configure load update DIR/a.crm | configure apply DIR/a.crm`.split(/\s*\|\s*/);

const FILES = { 'a.crm': 'node 1: alpha\nnode 2: beta\nprimitive a systemd:a\nproperty stonith-enabled=false\n' };

t.test('each edit, twice', async (t) => {
  const directory = t.testdir(FILES);
  const cib = SMALL.replace('<status/>', '<status><node_state id="2" uname="beta"/></status>');
  const shell = bench(directory, { options, cib });
  for (const line of EDITS) {
    for (const isFirst of [true, false]) {
      const before = contentOf(shell.saved());
      const { changed } = await documentOf(shell, line.replace('DIR', directory));
      t.equal(changed, contentOf(shell.saved()) !== before, line);
      if (isFirst) t.ok(changed, `${line} has an effect`);
    }
  }
});

t.test('staged edits, shadow copies, dry runs and queries', async (t) => {
  const directory = t.testdir(FILES);
  const shell = bench(directory, { options });
  const check = async (line: string, ...answers: (boolean | undefined)[]) => {
    for (const answer of answers) t.equal((await documentOf(shell, line)).changed, answer, line);
  };
  await check('resource stop web --dry-run', false);
  await check('resource stop', false);
  await check('configure show', undefined);
  await shell.run('cib new a');
  await check('resource stop web', true, false);
  await check('cib commit', true, false);
  await shell.run('cib use', 'configure');
  await check('set vip.ip 10.0.0.2 --dry-run', false);
  await check('set vip.ip 10.0.0.2', true, false);
  for (const line of ['undo', 'redo', 'refresh', 'property no-quorum-policy=freeze', 'rsc_defaults priority=1'])
    await check(line, true, false);
  for (const line of ['delete web', 'xpath set //op timeout=30s', `load update ${directory}/a.crm`, 'commit'])
    await check(line, true, false);
});

t.test('a query has no such field, but a plan has', async (t) => {
  const directory = t.testdir(FILES);
  const shell = bench(directory, { options });
  const changed = async (line: string) => (await documentOf(shell, line)).changed;
  for (const line of [
    'resource param vip show ip',
    'resource meta vip show priority',
    'resource failcount vip show alpha',
    'node attribute alpha show a',
    'configure xpath show //op',
    'configure schema',
    'configure property',
    'site ticket show t',
  ])
    t.equal(await changed(line), undefined, line);
  t.equal(await changed(`configure apply --plan ${directory}/a.crm`), false);
});

t.test('a refused edit', async (t) => {
  const document = await documentOf(bench(t.testdir(), { options }), 'configure set stonith-enabled true');
  t.has(document, { changed: false, result: { changed: 0 }, status: { code: 1 } });
});

t.test("other clients' changes do not count", async (t) => {
  const cluster = shop(t);
  let count = 0;
  const step = async () => void (await cluster.run(`crm_attribute -N n2 -n counter -v ${count++}`));
  for (const line of ['resource stop web', 'resource meta db set priority 1', 'node attribute n1 set a 1']) {
    t.equal(JSON.parse((await cluster.run(`crm -o json ${line}`)).output).changed, true, line);
    t.has(
      JSON.parse((await cluster.run(`crm -o json ${line}`, { step })).output),
      { changed: false, status: { code: 0 } },
      line,
    );
  }
});

t.test('a write counts if its result is unknown', async (t) => {
  for (const [error, changed, code] of [
    [new CibError('ENOTCONN'), true, 1],
    [unansweredError(new CibError('ENOTCONN')), true, 3],
    [new CibError('ECOMM'), true, 3],
    [new CibError('no_quorum', 'the change was applied but may be rolled back: too few nodes have stored it'), true, 3],
    [new CibError('no_quorum'), false, 1],
    [new CibError('EACCES'), false, 1],
  ] as const) {
    const client = documentClient(parseXml(SMALL), 0);
    const call: CibClient['call'] = (request) =>
      request.operation === 'patch' ? Promise.reject(error) : client.call(request);
    const outside = { cib: async () => ({ ...client, call }) };
    const shell = bench(t.testdir(), { options, outside, env: { CIB_file: '' } });
    t.has(await documentOf(shell, 'resource stop web'), { changed, status: { code } }, error.message);
  }
});
