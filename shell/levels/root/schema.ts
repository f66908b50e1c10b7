import { CibError } from '../../../cib/result/error.js';
import { anything, either, list, object, text } from '../../../lib/shape/shape.js';
import { many, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { type Command, type CommandResult, command, isLevel, type Level, mayEdit } from '../../level.js';
import { allEntries } from '../../lookup.js';
import type { Session } from '../../session.js';
import { loadTables, table } from '../../terminal/table.js';

/** A command with its full path. */
interface QualifiedCommand {
  readonly name: string;
  readonly command: Command;
}

/** The commands of a level and its sublevels, each listed once under its shortest path. */
async function commandsBelow(top: Level, path: string): Promise<QualifiedCommand[]> {
  return (await allEntries(top)).flatMap(({ path: below, entry }) =>
    isLevel(entry) ? [] : { name: [path, ...below].join(' ').trim(), command: entry },
  );
}

async function schemaFor(words: readonly string[], session: Session): Promise<CommandResult> {
  const { resolve } = await import('../../help.js');
  const found = await resolve([session.stack[0] as Level], words);
  if (!found) throw new CibError('EINVAL', `unknown command '${words.join(' ')}'`);
  const path = found.path.join(' ');
  const isText = session.options.format === 'text';
  if ('level' in found) {
    const commands = await commandsBelow(found.level, path);
    return isText ? commandsText(commands, session) : { value: await catalogue(commands) };
  }
  const { command } = found;
  if (isText) return { value: await commandText(command, path) };
  const { documentSchema } = await import('../../answer/schema.js');
  return { value: documentSchema(path, command.summary, command.output, mayEdit(command)) };
}

async function catalogue(commands: readonly QualifiedCommand[]) {
  const { schemaId } = await import('../../answer/schema.js');
  return {
    commands: commands.map(({ name, command }) => ({
      command: name,
      summary: command.summary,
      schema: { $ref: schemaId(name) },
    })),
  };
}

async function commandsText(commands: readonly QualifiedCommand[], session: Session): Promise<CommandResult> {
  const { kindOf } = await import('../../answer/outline.js');
  const rows = commands.map(({ name, command: { output } }) => [name, output ? kindOf(output) : '-'] as const);
  await loadTables(session);
  const value = rows.map(([name, kind]) => `${name.padEnd(32)} ${kind}\n`).join('');
  return { value, onTerminal: () => table(['COMMAND', 'RESULT'], rows) };
}

async function commandText({ summary, output }: Command, path: string): Promise<string> {
  const { outline } = await import('../../answer/outline.js');
  return `${path}: ${summary}\n\n${output ? outline(output) : 'The command has no result.\n'}`;
}

export const SCHEMA = command({
  name: 'schema',
  later: true,
  summary: 'Show the schema of the JSON output of commands',
  help:
    'With `-o json`, every command prints one document. For a command, shows its JSON Schema (draft 2020-12); for ' +
    'a level or without arguments, lists the commands and their schema IDs. Text output is an outline of the ' +
    'result.',
  examples: ['schema', 'schema resource', 'schema configure show'],
  effect: 'reads',
  printsData: true,
  grammar: { ...many(word(free('<name>'))), usage: '[<level> ...] [<command>]' },
  argumentCompletion: 'commands',
  output: either(
    object({
      commands: list(
        'command',
        object({ command: text(), summary: text('One line'), schema: object({ $ref: text('Schema ID') }) }),
      ),
    }),
    anything('A JSON Schema'),
  ),
  run: schemaFor,
});
