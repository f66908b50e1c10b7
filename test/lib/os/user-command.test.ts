import { execFileSync } from 'node:child_process';
import t from 'tap';
import { editorOf, userCommand } from '../../../lib/os/processes/user-command.js';

t.test('the command is expanded, and its arguments are not', async (t) => {
  const command = userCommand(`printf '<%s>' 'a b' "$WORD"`, '$WORD; x', "it's");
  t.equal(execFileSync(...command, { env: { WORD: 'c d' }, encoding: 'utf8' }), "<a b><c d><$WORD; x><it's>");
});

t.test('VISUAL applies without EDITOR', async (t) => {
  t.equal(editorOf({ EDITOR: 'ed', VISUAL: 'vi' }), 'ed');
  t.equal(editorOf({ EDITOR: '', VISUAL: 'vi' }), 'vi');
});
