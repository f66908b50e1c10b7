/** Builds the line editor's menus for Tab completion and `?` help. */
import { printable } from '../../lib/os/logging/printable.js';
import { type Completion, complete } from '../complete/complete.js';
import { described } from '../complete/descriptions.js';
import type { Candidate } from '../grammar/expectation.js';
import { scanWords } from '../grammar/words.js';
import type { Session } from '../session.js';
import type { Assistance } from './editor/editor.js';
import type { Choice, Menu } from './editor/menu.js';
import { pipelineOf } from './pipeline.js';

/** @param before the earlier lines of a continued command */
export function assist(session: Session, before: string, history: readonly string[]): Assistance {
  return {
    history,
    paint: session.console.paint,
    async complete(line) {
      const choices = choicesOf(session, before + line, await completionOf(session, before + line));
      const [only, ...more] = choices;
      if (!only) return { common: '' };
      if (more.length === 0) return { common: only.rest + (only.open ? '' : ' ') };
      const common = commonPrefix(choices);
      const rests = choices.map((choice) => ({ ...choice, rest: choice.rest.slice(common.length) }));
      return { common, menu: { heading: [], choices: rests } };
    },
    explain(line, isPasted) {
      const whole = before + line;
      const requestsHelp = /(^|\s)$/.test(whole) || (!isPasted && /(^|\s)[\w-]+=$/.test(whole));
      return requestsHelp && !scanWords(whole).at(-1)?.open ? explanation(session, whole) : undefined;
    },
  };
}

/** Completes a line with the same routing as execution: `watch` and `crm` prefixes, and commands of other levels. */
async function completionOf(session: Session, typed: string): Promise<Completion> {
  const line = typed.replace(/^\s*watch\s+/, '');
  const top = session.stack[0];
  if (/^\s*crm\s+\S*$/.test(line)) return complete(session, line.replace(/^\s*crm\s+/, ''), top);
  if (/^\s*\S*$/.test(line)) {
    const here = await complete(session, line);
    return here.candidates.length > 0 ? here : complete(session, line, top);
  }
  // The placeholder stands for the word being typed, so that the line does not seem to end before it.
  const { route, program } = await pipelineOf(session, `${line}_`);
  if (program !== undefined) return { candidates: [], word: '', expected: ['<program>'] };
  return complete(session, route.line.slice(0, -1), route.level);
}

const GROUPS = ['required', undefined, 'rare', 'keyword'];

function choicesOf(session: Session, line: string, { candidates, word, command }: Completion): Choice[] {
  const quote = scanWords(line).at(-1)?.open;
  const choiceOf = (candidate: Candidate): Choice => {
    const { text, open = false, about = '', detail = '', rank } = described(candidate, session.openWorkspace);
    const rest = text.slice(word.length);
    return {
      label: text,
      // A command that splits its own arguments also quotes its own candidates.
      rest: command?.split ? rest : escaped(rest, quote) + (quote && !open ? quote : ''),
      open,
      about: printable(about).trim(),
      detail: printable(detail).trim(),
      group: GROUPS.indexOf(rank),
    };
  };
  return candidates.map(choiceOf).sort((a, b) => a.group - b.group);
}

/** Names are untrusted and must stay one word: an unescaped bar would start a program. */
function escaped(text: string, quote: string | undefined): string {
  if (quote === "'") return text.replaceAll("'", "'\\''");
  return text.replace(quote ? /["\\]/g : /[\s"'\\|]/g, '\\$&');
}

function commonPrefix(choices: readonly Choice[]): string {
  let prefix = choices[0]?.rest ?? '';
  for (const { rest } of choices) while (!rest.startsWith(prefix)) prefix = prefix.slice(0, -1);
  return prefix;
}

/** The `?` menu. Its heading describes the attribute being set, or else the command's usage. */
async function explanation(session: Session, line: string): Promise<Menu> {
  const completion = await completionOf(session, line);
  const { command, expected, word } = completion;
  const choices = choicesOf(session, line, completion);
  if (word !== '') {
    const { candidates } = await completionOf(session, line.slice(0, -1));
    const { about = 'no description', detail = '' } = candidates.find(({ text }) => text === word) ?? {};
    return { heading: [`${word} ${about}`, detail].filter(Boolean).map((text) => printable(text)), choices };
  }
  const values = expected.filter((title) => !choices.some(({ label }) => label === title));
  const heading = values.length > 0 ? [`Expected here: ${values.join(' or ')}`] : [];
  if (expected.length === 0) heading.push(command ? 'Nothing more is expected here' : 'No such command');
  if (command) heading.push(...`Usage: ${command.name} ${command.grammar.usage}`.split('\n'));
  return { heading, choices };
}
