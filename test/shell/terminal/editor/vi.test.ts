import { PassThrough } from 'node:stream';
import t from 'tap';
import { PLAIN } from '../../../../shell/syntax/paint.js';
import { Editor } from '../../../../shell/terminal/editor/editor.js';

const history = ['status', 'resource stop web', 'node standby n1', 'resource start db'];

/** @param keys `␛` is Escape */
async function typed(HOME: string, keys: string, isAtOnce = true): Promise<unknown> {
  const input = new PassThrough();
  const editor = new Editor(input, new PassThrough().resume(), { HOME });
  const help = { history, paint: PLAIN, complete: async () => ({ common: '' }), explain: () => undefined };
  const answer = editor.read('crm# ', help);
  const all = `${keys.replaceAll('␛', '\u001b')}\r`;
  for (const chunk of isAtOnce ? [all] : all) input.emit('data', chunk);
  const result = await answer;
  editor.close();
  return typeof result === 'string' ? result : result.line;
}

t.test('the keys of vi', async (t) => {
  const home = t.testdir({ '.inputrc': '# keys\nset editing-mode vi\n' });
  for (const [keys, expected] of [
    ['one two', 'one two'],
    ['one two␛bix', 'one xtwo'],
    ['one two␛0x$x', 'ne tw'],
    ['a b c d␛02dw', 'c d'],
    ['a b c d␛0d2w', 'c d'],
    ['a.b c␛0cwx', 'x.b c'],
    ['a.b c␛0cWx', 'x c'],
    ['one two three␛2bD', 'one '],
    ['one two␛0de', ' two'],
    ['ip=1 port=2␛0f=;lC3', 'ip=1 port=3'],
    ['ip=1 port=2␛0dt=', '=1 port=2'],
    ['ip=1 port=2␛dF ', 'ip=12'],
    ['one␛0dfz', 'one'],
    ['one␛Ix␛Ay␛0az', 'xzoney'],
    ['one␛03~', 'ONE'],
    ['one␛02rx', 'xxe'],
    ['ab␛0xp', 'ba'],
    ['one ␛0ywP', 'one one '],
    ['one␛ddu', 'one'],
    ['one␛Stwo', 'two'],
    ['one two␛bcwsix␛u', 'one two'],
    ['a b c␛0dw.', 'c'],
    ['a b c␛0cwx␛w.', 'x x c'],
    ['語😀␛x', '語'],
    ['␛k', 'status'],
    ['␛2kx', 'esource stop web'],
    ['␛kkj', 'status'],
    ['␛/resource\rAx', 'resource stop webx'],
    ['␛/resource\rn', 'resource start db'],
    ['␛/resource\rnN', 'resource stop web'],
  ] as const)
    for (const isAtOnce of [true, false]) t.equal(await typed(home, keys, isAtOnce), expected, keys);
});

t.test('the setting counts only if it is for all programs', async (t) => {
  for (const text of ['$if Bash\nset editing-mode vi\n$endif\n', 'set editing-mode vi\nset editing-mode emacs\n'])
    t.equal(await typed(t.testdir({ '.inputrc': text }), 'one two␛bx'), 'one xtwo');
});
