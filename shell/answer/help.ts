import { either, flag, list, maybe, object, oneOf, text } from '../../lib/shape/shape.js';

const NAMED = object({ name: text(), summary: text('One line') });

/** The shape of structured help. */
export const HELP_OUTPUT = either(
  object({
    kind: oneOf(['command']),
    name: text(),
    summary: text('One line'),
    help: maybe(text('Paragraphs')),
    usage: text('Argument syntax'),
    aliases: list('alias', text()),
    examples: list('example', text()),
    needsLive: flag('Requires a running cluster'),
  }),
  object({
    kind: oneOf(['level']),
    name: text(),
    summary: text('One line'),
    help: text('Paragraphs'),
    levels: list('level', NAMED),
    commands: list('command', NAMED),
  }),
  object({ kind: oneOf(['topic']), name: text(), summary: text('One line'), text: text('Paragraphs') }),
  object({ kind: oneOf(['topics']), topics: list('topic', NAMED) }),
  object({ kind: oneOf(['matches']), matches: list('match', NAMED) }),
);
