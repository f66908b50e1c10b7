/** Real processes on this host: what only they can show. */

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { chownSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { Lab } from '../../../../lib/lab/lab.js';
import { LabLayout } from '../../../../lib/lab/layout.js';
import { MAIN, runBuiltCrm, runCrm } from '../../../harness/crm.js';

const directory = mkdtempSync(join(tmpdir(), 'metronome-lab-'));

const crm = async (settings: Readonly<Record<string, string>>, ...words: readonly string[]): Promise<string> =>
  (await runBuiltCrm(settings, words)).stdout;

const lab = (...words: readonly string[]) => crm({ METRONOME_LAB: directory }, 'lab', ...words);
/** On Node.js, for the commands that no other test runs there. */
const recorded = (...words: readonly string[]) => runCrm({ METRONOME_LAB: directory }, ['lab', ...words]);

t.teardown(async () => {
  await lab('down');
  rmSync(directory, { recursive: true, force: true });
});

t.test("another user's lab is not started", { skip: process.getuid?.() !== 0 && 'needs root' }, async (t) => {
  const folder = t.testdir({ lab: {} });
  chownSync(`${folder}/lab`, 65534, 65534);
  t.throws(() => new LabLayout(`${folder}/lab`), { code: 'EACCES' });
  t.doesNotThrow(() => new LabLayout(`${folder}/none`));
});

t.test('the error of a lab that does not start quotes its logs', async (t) => {
  const stuck = new Lab(t.testdir({ node1: { log: { 'output.log': 'bind: address in use\n' } } }), {});
  stuck.layout.write({ nodes: ['node1'], port: 1, netns: false, engine: 'embedded' });
  await t.rejects(stuck.waitForIdle(0), {
    message: /node1: down/,
    details: [/output\.log:$/, '  bind: address in use'],
  });
});

t.test('a cluster of real processes starts, and survives the loss of its DC', async (t) => {
  await lab('up', '3');
  const status = await lab('status');
  t.equal(status.match(/running/g)?.length, 3);
  t.equal(status.match(/S_IDLE/g)?.length, 1, 'one coordinates');
  const coordinator = /(node\d): running \(S_IDLE\)/.exec(status)?.[1] ?? '';
  await recorded('kill', coordinator);
  t.match(await lab('status'), `${coordinator}: down`);
  // Back at once, it would not have been missed.
  while (!(await lab('status')).includes('S_IDLE'));
  await lab('up');
  t.equal((await lab('status')).match(/running/g)?.length, 3, 'it is back');
  t.equal(
    await lab('sh', 'node1', 'printf', 'a\\n"%s"\\n', 'b'),
    'a\n"b"\n',
    'programs get their arguments as they are',
  );
  await t.rejects(
    crm({ XDG_STATE_HOME: '/nonexistent' }, 'lab', 'status'),
    new RegExp(`export METRONOME_LAB=${directory}`),
    'who does not say which lab is told',
  );
  const past = await lab('sh', 'node1', process.execPath, MAIN, 'crm', 'history', 'events');
  const turns = [`${coordinator} is elected DC`, `${coordinator} is lost`, 'is elected DC', 'services are starting'];
  t.match(past, new RegExp(turns.join('[^]*')), 'all nodes tell of it, in order');
  await recorded('stop', 'node1');
  t.match(await lab('status'), 'node1: down');
});

t.test('an isolated node loses quorum, and rejoins', async (t) => {
  await lab('up');
  const quorum = async (node: string) => (await lab('sh', node, 'crm_node', '-q')).trim();
  const until = async (node: string, wanted: string) => {
    while ((await quorum(node)) !== wanted);
  };
  await t.rejects(lab('cut', 'node9', 'node3'), /no node node9/);
  await recorded('cut', 'node1', 'node3');
  await until('node3', '0');
  t.equal(await quorum('node1'), '1', 'the others stay together');
  await lab('heal');
  await until('node3', '1');
});

t.test('the status ends although a node is frozen', async (t) => {
  const single = mkdtempSync(join(tmpdir(), 'metronome-lab-'));
  const other = (...words: readonly string[]) => crm({ METRONOME_LAB: single }, 'lab', ...words);
  t.teardown(() => other('down', '--delete'));
  await other('up', '1');
  await other('freeze', 'node1');
  t.match(await other('status'), 'node1: frozen');
});

t.test('a node that is started several times at once boots once', async (t) => {
  await lab('kill', 'node2');
  await Promise.all([1, 2, 3, 4].map(() => lab('start', 'node2')));
  await lab('up');
  const output = readFileSync(join(new LabLayout(directory).nodeDirectory('node2'), 'log', 'output.log'), 'utf8');
  t.notMatch(output, /in use|already/i);
  t.equal((await lab('status')).match(/running/g)?.length, 3);
});

t.test('a lab whose port was taken while it was down finds another', async (t) => {
  await lab('down');
  const other = createSocket('udp4').bind(new LabLayout(directory).settings.port, '127.0.0.2');
  t.teardown(() => void other.close());
  await once(other, 'listening');
  await lab('up');
  t.equal((await lab('status')).match(/running/g)?.length, 3);
});
