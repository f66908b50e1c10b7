import { choice, optional, sequence, word } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { SCRIPT_NAME } from './arguments.js';
import { catalogOf } from './catalog.js';
import { DESCRIPTION, type Description, describe, descriptionText } from './describe.js';

interface ShowResult extends Description {
  /** Include advanced and common parameters. */
  readonly [ALL]?: boolean;
}

/** A symbol, so that structured output omits it. */
const ALL = Symbol('all');

export const SHOW = command({
  name: 'show',
  aliases: ['info', 'describe'],
  summary: 'Describe a script and its parameters',
  help: '`all` includes advanced and common parameters.',
  examples: ['show virtual-ip', 'show virtual-ip all'],
  effect: 'reads',
  grammar: sequence({ name: word(SCRIPT_NAME), all: optional(choice('all')) }),
  async run({ name, all }, session) {
    const script = await (await catalogOf(session)).load(name);
    const value: ShowResult = { ...describe(script), ...(all === undefined ? {} : { [ALL]: true }) };
    return { value };
  },
  output: DESCRIPTION,
  render: { text: (result: ShowResult) => descriptionText(result, result[ALL] === true) },
});
