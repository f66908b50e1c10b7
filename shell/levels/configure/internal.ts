import { OBJECT_KINDS } from '../../../lib/editing/objects.js';
import { list, text } from '../../../lib/shape/shape.js';
import { many, word } from '../../grammar/argument.js';
import { foreign } from '../../grammar/expectation.js';
import { type Command, command } from '../../level.js';

/** crmsh's hidden test commands, which some scripts depend on. */

const words = many(word(foreign('<word>')));

const hiddenCommand = (name: string, summary: string, run: Command<string[]>['run']): Command<string[]> =>
  command({
    name,
    summary,
    hidden: true,
    effect: 'reads',
    grammar: words,
    output: list('name', text()),
    run,
  });

export const INTERNAL: readonly Command[] = [
  hiddenCommand('_regtest', 'Internal command for regression tests', () => undefined),
  hiddenCommand('_test', 'Check the staged configuration for consistency', () => undefined),
  hiddenCommand('_objects', 'List the ids of objects', async (_, session) => {
    const workspace = await session.workspace();
    return { value: workspace.objects.map(({ id }) => id) };
  }),
  hiddenCommand('_keywords', 'List the object types', () => ({
    value: OBJECT_KINDS.map(({ name }) => name).sort(),
  })),
];
