import { PassThrough } from 'node:stream';
import xterm from '@xterm/headless';
import t, { type Test } from 'tap';
import { paintFor, wantsColor } from '../../../shell/terminal/colors.js';
import { runRepl } from '../../../shell/terminal/repl.js';
import { bench } from '../harness.js';

const PROMPT = 'crm(live/host)# ';
const RIGHT = '\u001b[C';
const LEFT = '\u001b[D';
const UP = '\u001b[A';
const END = '\u001b[F';
const CTRL_C = '\u0003';
const CTRL_E = '\u0005';
const CTRL_F = '\u0006';
const ALT_F = '\u001bf';
const HISTORY = ['resource param vip set password hunter2', 'resource param vip show ip', 'resource status'];

/** A shell on an emulated terminal. */
function open(t: Test, env: Record<string, string> = {}, cols = 80) {
  const { session } = bench(t.testdir(), { env });
  session.console.paint = paintFor(wantsColor(true, env));
  const screen = new xterm.Terminal({ cols, rows: 24, allowProposedApi: true });
  const input = new PassThrough();
  const output = Object.assign(new PassThrough(), { columns: cols });
  let check = () => {};
  let raw = '';
  output.on('data', (chunk) => {
    raw += chunk;
    screen.write(chunk, () => check());
  });
  const entered: string[] = [];
  const ended = runRepl(session, { input, output }, { lines: [...HISTORY], add: (line) => entered.push(line) });
  t.teardown(async () => {
    input.end();
    await ended;
  });
  /** A row with dim text in braces and underlined text in angle brackets. */
  const row = (at: number): string => {
    const line = screen.buffer.active.getLine(at);
    const cells = Array.from({ length: cols }, (_, x) => {
      const cell = line?.getCell(x);
      const text = cell?.getChars() || ' ';
      return cell?.isDim() ? `{${text}}` : cell?.isUnderline() ? `<${text}>` : text;
    });
    return cells
      .join('')
      .replace(/\}\{|></g, '')
      .trimEnd();
  };
  /** Type, and wait until a row shows this after the prompt. */
  const type = (keys: string, wanted: string, at = 0) =>
    new Promise<void>((resolve) => {
      check = () => row(at) === (PROMPT + wanted).trimEnd() && resolve();
      input.write(keys);
    }).then(() => t.pass(wanted));
  return { type, row, entered, raw: () => raw };
}

for (const [name, key] of Object.entries({ RIGHT, END, CTRL_E, CTRL_F })) {
  t.test(`${name} accepts the suggestion`, async (t) => {
    const { type, entered } = open(t);
    await type('resource s', 'resource s{tatus}');
    await type(`${key}\r`, '', 1);
    t.same(entered, ['resource status']);
  });
}

t.test('a line with a secret is never suggested, and Alt-F accepts one word', async (t) => {
  const { type, raw } = open(t);
  await type('resource p', 'resource p{aram vip show ip}');
  await type(ALT_F, 'resource param{ vip show ip}');
  await type(' vip se', 'resource param vip se');
  t.notMatch(raw(), 'hunter2');
});

t.test('Enter and Ctrl-C erase the suggestion', async (t) => {
  const { type, row, entered } = open(t);
  await type('resource p', 'resource p{aram vip show ip}');
  await type(CTRL_C, '', 1);
  await type('resource stat', 'resource stat{us}', 1);
  await type('\r', '', 2);
  t.same([row(0), row(1), entered], [`${PROMPT}resource p^C`, `${PROMPT}resource stat`, ['resource stat']]);
});

t.test('after a cursor key or a recalled line, End only moves the cursor', async (t) => {
  const { type, entered } = open(t);
  await type('resource s', 'resource s{tatus}');
  await type(LEFT, 'resource s');
  await type(`${END}${UP}${END}\r`, '', 1);
  t.same(entered, ['resource status']);
});

t.test('a suggestion stays on its row', async (t) => {
  const { type } = open(t, { LANG: 'C.UTF-8' }, 34);
  await type('resource p', 'resource p{aram v…}');
});

t.test('an unknown id is marked until it is corrected', async (t) => {
  const { type } = open(t);
  await type('resource stop vix', 'resource stop <vix>');
  await type('\u007fp', 'resource stop vip');
});

for (const env of [{ NO_COLOR: '1' }, { TERM: 'dumb' }]) {
  t.test(`${Object.keys(env)} turns colours and suggestions off`, async (t) => {
    const { type, entered, raw } = open(t, env);
    await type('resource stat', 'resource stat');
    await type(`${RIGHT}\r`, '', 1);
    t.same(entered, ['resource stat']);
    t.notMatch(raw(), /\u001b\[[\d;]*m/);
  });
}
