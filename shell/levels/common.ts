import { CibError } from '../../cib/result/error.js';
import { list, text } from '../../lib/shape/shape.js';
import { HELP_OUTPUT } from '../answer/help.js';
import type { Grammar } from '../grammar/argument.js';
import { many, nothing, optional, word } from '../grammar/argument.js';
import { foreign, free } from '../grammar/expectation.js';
import { type Command, command, isLevel } from '../level.js';
import { findEntry, visibleIn } from '../lookup.js';
import { goDown, goUp } from '../navigate.js';
import type { Session } from '../session.js';

/** The subject can be an option. */
const SUBJECT: Grammar<string[]> = {
  usage: '[<subject> ...]',
  read: (reader, session) => many(word((reader.done ? foreign : free)('<subject>'))).read(reader, session),
};

const HELP = command({
  name: 'help',
  aliases: ['?', '-h', '--help'],
  summary: 'Show help for a command, level or topic',
  help:
    'Without an argument, lists the commands of the current level. The argument can be a command, a level, a level ' +
    'and its command, or a topic. `help topics` lists the topics. Any other word, such as rollback or postgres, is searched for in all levels and among the installed agents.',
  examples: ['help', 'help primitive', 'help configure show', 'help why', 'help topics'],
  effect: 'reads',
  grammar: SUBJECT,
  argumentCompletion: 'topics',
  output: HELP_OUTPUT,
  async run(subject, session) {
    const { helpAbout, helpText, terminalHelpText } = await import('../help.js');
    const found = await helpAbout(session.stack, subject, session.env);
    if (found === undefined) throw new CibError('EINVAL', `no help for '${subject.join(' ')}'`);
    return {
      value: session.options.format === 'text' ? helpText(found, session.console.paint) : found,
      onTerminal: () => terminalHelpText(found, session.console.paint),
    };
  },
});

export const CD = command({
  name: 'cd',
  summary: 'Go to another level',
  help:
    'Levels are addressed like directories, with slashes: `..` is the parent level, and `/` or no argument is the ' +
    'top level.',
  examples: ['cd ..', 'cd ../cib', 'cd /configure'],
  effect: 'session',
  grammar: optional(word({ title: '<path>' })),
  async run(path = '/', session) {
    let ok = true;
    if (path.startsWith('/')) while (session.stack.length > 1) ok = (await goUp(session, false)) && ok;
    for (const step of path.split('/')) {
      if (step === '' || step === '.') continue;
      if (step === '..') ok = (await goUp(session, false)) && ok;
      else await enter(session, step);
    }
    return { changedLevel: true, failed: !ok };
  },
});

async function enter(session: Session, name: string): Promise<void> {
  const entry = findEntry(session.level, name);
  if (!isLevel(entry)) throw new CibError('EINVAL', `${name} is not a level`);
  await goDown(session, entry);
}

const LS = command({
  name: 'ls',
  summary: 'List the sublevels and commands of the current level',
  effect: 'reads',
  grammar: nothing,
  run: (_, session) => ({
    value: visibleIn(session.level)
      .map(({ name }) => name)
      .sort(),
  }),
  output: list('name', text()),
  render: { text: (names: readonly string[]) => columns(names) },
});

/** Three columns, filled from top to bottom. */
function columns(names: readonly string[]): string {
  const rows = Math.ceil(names.length / 3);
  let text = '';
  for (let row = 0; row < rows; row++) {
    const cells = [0, 1, 2].flatMap((column) => names[row + column * rows] ?? []);
    text += `${cells
      .map((name) => name.padEnd(19))
      .join('')
      .trimEnd()}\n`;
  }
  return text;
}

const QUIT = command({
  name: 'quit',
  aliases: ['bye', 'exit'],
  summary: 'Exit the shell',
  help: 'On a terminal, asks what to do with uncommitted edits; a script commits them.',
  effect: 'session',
  grammar: nothing,
  async run(_, session) {
    let ok = true;
    // Each level may have uncommitted changes.
    while (session.stack.length > 1) ok = (await goUp(session, false)) && ok;
    return { quits: true, status: ok ? 0 : 1 };
  },
});

/** Available at every level. */
export const COMMON: readonly Command[] = [HELP, CD, LS, QUIT];

/** Available at every level but the top one. */
export const UP: Command = command({
  name: 'up',
  aliases: ['end', 'back'],
  summary: 'Go to the parent level',
  effect: 'session',
  grammar: nothing,
  async run(_, session) {
    const ok = await goUp(session, false);
    return { changedLevel: true, failed: !ok };
  },
});
