import { CibError } from '../../../cib/result/error.js';
import { byName, text } from '../../../lib/shape/shape.js';
import { nothing, optional, word } from '../../grammar/argument.js';
import { type Expectation, free, oneOf } from '../../grammar/expectation.js';
import { type Command, command } from '../../level.js';
import { valuesOf } from '../../preferences/preference.js';
import { PREFERENCES } from '../../preferences/table.js';
import { report } from '../../report.js';
import type { Session } from '../../session.js';
import { level } from '../define.js';

const OPTION: Expectation = {
  title: '<option>',
  complete: () => PREFERENCES.map(({ name, summary }) => ({ text: name, about: summary })),
};

/** Values that an option may have, if they can be listed. */
function valuesFor(name: string): readonly string[] {
  const found = PREFERENCES.find((preference) => preference.name === name);
  return found ? valuesOf(found) : [];
}

const SET = command({
  name: 'set',
  summary: 'Set an option',
  help: 'The value lasts for the session unless you `save` it. When run as a single crm command, it is saved at once.',
  examples: ['set core.editor nano', 'set color.style plain'],
  effect: 'local',
  grammar: {
    usage: '<option> <value>',
    read(reader, session) {
      const name = word(OPTION).read(reader, session);
      return { name, value: word({ ...oneOf('<value>', valuesFor(name)), dashes: 'value' }).read(reader, session) };
    },
  },
  async run({ name, value }: { name: string; value: string }, session) {
    if (name.split('.').length !== 2) throw new CibError('EINVAL', `Unknown option: ${name}`);
    (await session.preferences()).set(name, value);
    await session.applyPreferences();
    return undefined;
  },
});

const SHOW = command({
  name: 'show',
  aliases: ['list'],
  summary: 'Show options and their values',
  help: 'Shows the options that are set, every option with `all`, or those that match a name, prefix or suffix.',
  examples: ['show', 'show all', 'show core.pager'],
  effect: 'reads',
  printsData: true,
  grammar: optional(
    word({
      title: 'all|<option>',
      complete: (sources, partial) => [{ text: 'all' }, ...(OPTION.complete?.(sources, partial) ?? [])],
    }),
  ),
  async run(filter, session) {
    const preferences = await session.preferences();
    const names = filter === undefined ? preferences.configured : PREFERENCES.map(({ name }) => name).sort();
    const shown = names.filter(
      (name) => filter === undefined || filter === 'all' || name.startsWith(filter) || name.endsWith(filter),
    );
    return { value: Object.fromEntries(shown.map((name) => [name, preferences.get(name)])) };
  },
  output: byName(text('Its value')),
  render: {
    text: (values: Readonly<Record<string, string>>) =>
      Object.entries(values)
        .map(([name, value]) => `${name} = ${value}\n`)
        .join(''),
  },
});

const SAVE = command({
  name: 'save',
  summary: 'Save the options',
  effect: 'local',
  grammar: nothing,
  async run(_, session) {
    (await session.preferences()).save({ withOverrides: true });
  },
});

const RESET = command({
  name: 'reset',
  summary: 'Discard unsaved option changes',
  effect: 'local',
  grammar: nothing,
  async run(_, session) {
    (await session.preferences()).reset();
    await session.applyPreferences();
  },
});

/** A shorthand command that sets one option. */
function shorthandCommand(
  name: string,
  option: string,
  summary: string,
  overrides: Partial<Command> = {},
): Command<string | undefined> {
  const values = valuesFor(option);
  const expectation = values.length > 0 ? oneOf(`{${values.join('|')}}`, values) : free('<value>');
  const alias = name.replaceAll('-', '_');
  return command({
    name,
    ...(alias === name ? {} : { aliases: [alias] }),
    summary,
    help: `The same as \`set ${option}\`.`,
    effect: 'local',
    grammar: word(expectation),
    run: (value: string | undefined, session: Session) => SET.run({ name: option, value: value ?? '' }, session),
    ...overrides,
  });
}

/** Accepted but ignored, as in crmsh. Colours are set with the `color.*` options. */
const COLORSCHEME = command({
  name: 'colorscheme',
  summary: 'Has no effect; set the color options instead',
  effect: 'local',
  grammar: word(free('<colors>')),
  run: () => undefined,
});

export const OPTIONS = level({
  name: 'options',
  summary: 'User preferences',
  help:
    'Shell options such as the editor, pager, output style and checks. They are stored in ~/.config/crm/crm.conf, ' +
    'and system-wide in /etc/crm/crm.conf.',
  entries: [
    SET,
    SHOW,
    SAVE,
    RESET,
    shorthandCommand('skill-level', 'core.skill_level', 'Set the skill level, which limits the available commands'),
    shorthandCommand('editor', 'core.editor', 'Set the editor'),
    shorthandCommand('pager', 'core.pager', 'Set the pager'),
    shorthandCommand('user', 'core.user', 'Set the user for privileged commands', {
      effect: 'local',
      grammar: optional(word(free('<user>'))),
    }),
    shorthandCommand('output', 'color.style', 'Set the output style'),
    COLORSCHEME,
    shorthandCommand('check-frequency', 'core.check_frequency', 'Set when semantic checks run'),
    shorthandCommand('check-mode', 'core.check_mode', 'Set whether failed semantic checks block a commit'),
    shorthandCommand('sort-elements', 'core.sort_elements', 'Show the configuration sorted'),
    shorthandCommand('wait', 'core.wait', 'Wait for the transition to complete after each change'),
    shorthandCommand('add-quotes', 'core.add_quotes', 'Quote command-line arguments that contain spaces'),
    shorthandCommand('manage-children', 'core.manage_children', "Set whether group members' attributes are cleared"),
  ],
  async leave(session, isSingleCommand) {
    // A single command has no later chance to `save`.
    if (!isSingleCommand || session.prompter) return true;
    try {
      (await session.preferences()).save();
      return true;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      report(session, error);
      return false;
    }
  },
});
