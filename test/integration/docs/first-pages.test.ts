/** The guide's first pages in one lab, typed on terminals, where a question that a page does not announce blocks. */
import t from 'tap';
import { CRM } from '../../harness/crm.js';
import { examplesOf, outputPattern } from '../../harness/examples.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';
import { maskOf, startTutorialLab } from './tutorials.js';

const PAGES = ['docs/shell.md', 'docs/concepts.md', 'docs/shadow-copies.md'];
const CRM_PROMPT = /(?<=\n)(?:\[.*\] )?crm\(.*# $/;
const UNIX_PROMPT = /(?<=^|\n)(\d+)\$ $/;
const QUESTION = /\(y\/n\)\? $/;

/** @returns the command's line, its output and the next prompt */
async function type(terminal: Terminal, command: string, prompt: RegExp): Promise<string> {
  if (command !== 'cib undo') return terminal.dialogue([`${command}\r`, prompt]);
  const asked = await terminal.dialogue([`${command}\r`, QUESTION]);
  return asked.replace(/.*$/, '') + (await terminal.dialogue(['y\r', prompt]));
}

t.test('the first pages of the guide', { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
  const { directory, env, sh } = await startTutorialLab(t);
  const open = (...program: readonly string[]): Terminal => {
    const options = { env: { ...env, PAGER: 'cat' }, cwd: directory, columns: 160, rows: 100 };
    const terminal = new Terminal([...CRM, 'lab', 'sh', 'node1', ...program], options);
    t.teardown(() => terminal.close());
    return terminal;
  };
  const crm = open('crm');
  const unix = open('env', 'PS1=$?$ ', 'sh', '-i');
  await crm.shows(/crm\(.*# $/);
  await unix.shows(UNIX_PROMPT);

  for (const page of PAGES) {
    const mask = maskOf(page);
    for (const example of examplesOf(page)) {
      const [terminal, prompt] = example.prompt === '$' ? [unix, UNIX_PROMPT] : [crm, CRM_PROMPT];
      const shown = await type(terminal, example.command, prompt);
      // A line of progress is erased with spaces.
      const output = shown.replace(prompt, '').replace(/^.*\n/, '').replace(/ +$/gm, '');
      t.match(mask(output), outputPattern(example, mask), example.command);
      // The second terminal's commands must wait by themselves, so that a block can be pasted.
      if (terminal === crm) t.match(await sh('crm_resource --wait --timeout=60'), { status: 0 });
      else t.equal(UNIX_PROMPT.exec(shown)?.[1] !== '0', example.output.includes('ERROR'), 'exit status');
    }
  }
});
