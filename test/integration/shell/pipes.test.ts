/** crm as a process whose input is a pipe, or whose input alone is a terminal. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { gzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import { scriptParts } from '../../../shell/script-input.js';
import { CRM } from '../../harness/crm.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';
import { SMALL } from '../../shell/harness.js';
import { Random } from '../../simulator/random.js';

const [program, ...leading] = CRM;

function siteFor(t: Test) {
  const HOME = t.testdir({ 'cib.xml': SMALL });
  const env = { PATH: process.env['PATH'] ?? '', HOME, CIB_file: join(HOME, 'cib.xml') };
  return { env, cib: () => readFileSync(env.CIB_file, 'utf8') };
}

t.test('the writer of a pipe can wait for each answer', async (t) => {
  const child = spawn(program, [...leading, '-o', 'json'], { env: siteFor(t).env });
  const answers = createInterface(child.stdout)[Symbol.asyncIterator]();
  for (const node of ['alpha', 'beta']) {
    child.stdin.write(`get nodes \\\n  ${node}\n`);
    t.match(JSON.parse(String((await answers.next()).value)), { result: [{ name: node }] });
  }
  child.stdin.write('quit\n');
  t.same(await once(child, 'exit'), [0, null], 'quit does not wait for the end of the input');
  child.stdin.destroy();
});

/** More than one read from a pipe returns. */
const PADDING = `#${'-'.repeat(999)}\n`.repeat(300);

t.test('a command that reads standard input does not consume the script', async (t) => {
  const input = `configure load update -\n${PADDING}get nodes alpha\nget nodes nosuch\n`;
  const { stdout, stderr } = spawnSync(program, leading, { env: siteFor(t).env, input, encoding: 'utf8' });
  t.match(stdout, /^alpha\t/m);
  t.match(stderr, /^ERROR: 303: get: unknown node/m);
});

t.test('a late error in the input commits nothing', async (t) => {
  const { env, cib } = siteFor(t);
  for (const [rest, error] of [
    [Buffer.from([0xff, 0x0a]), /:303: the text is not valid UTF-8; the staged edits were not committed/],
    [Buffer.from('\n'.repeat(500_000)), /limit of 500000 lines; the staged edits were not committed/],
  ] as const) {
    const input = Buffer.concat([Buffer.from(`configure\ndelete vip-on-alpha\n${PADDING}`), rest]);
    t.match(spawnSync(program, leading, { env, input, encoding: 'utf8' }), { status: 2, stderr: error });
    t.equal(cib(), SMALL);
  }
});

async function commandsIn(path: string): Promise<string[]> {
  const commands: string[] = [];
  for await (const { lines, linesBefore } of scriptParts(path))
    commands.push(...lines.map(({ text, place }) => `${linesBefore + place(0).line}: ${text}`));
  return commands;
}

t.test('a pipe gives the commands and line numbers of a file, however it is cut', async (t) => {
  const directory = t.testdir();
  const file = join(directory, 'file');
  const pipe = join(directory, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const pieces = ['a', 'é', ' ', '"', '#', '\\', '\\\n', '\\ \r\n', '\n', '\n', '\r\n', '\r'];
  const encodings = [
    (text: string) => Buffer.from(text),
    (text: string) => Buffer.from(`\ufeff${text}`),
    (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
    (text: string) => gzipSync(text),
  ];
  for (let seed = 0; seed < 300; seed++) {
    const random = new Random(seed);
    const text = Array.from({ length: 25 }, () => random.pick(pieces)).join('');
    const bytes = (encodings[seed % 20] ?? Buffer.from)(text);
    writeFileSync(file, bytes);
    // Opening for writing alone would wait for the reader.
    const writer = await open(pipe, 'r+');
    const fromPipe = commandsIn(pipe);
    for (let at = 0; at < bytes.length; at += 1 + (seed % 5))
      await writer.write(bytes.subarray(at, at + 1 + (seed % 5)));
    await writer.close();
    t.same(await fromPipe, await commandsIn(file), JSON.stringify(text));
  }
});

t.test(
  'with only its input on a terminal, crm prompts and asks',
  { skip: !haveTerminals() && NO_TERMINALS },
  async (t) => {
    const { env, cib } = siteFor(t);
    const terminal = new Terminal(['sh', '-c', '"$@" 2>&1 | cat', 'sh', ...CRM], { env, cwd: env.HOME });
    t.teardown(() => terminal.close());
    await terminal.shows(/crm\(live\/.*\)# $/);
    await terminal.dialogue(
      ['get nodes \\\r', /> $/],
      ['beta\r', /beta +offline.*# $/s],
      ['configure\r', /configure# $/],
      ['delete vip-on-alpha\r', /configure# $/],
      ['\u0004', /commit/i],
    );
    t.equal(cib(), SMALL);
    terminal.type('y\r');
    await terminal.ended;
    t.notMatch(cib(), 'vip-on-alpha');
  },
);
