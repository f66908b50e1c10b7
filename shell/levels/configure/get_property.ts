import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { CibError } from '../../../cib/result/error.js';
import { optionValue } from '../../../cib/view/view.js';
import { isYes } from '../../../lib/command/boolean.js';
import { list, maybe, object, text } from '../../../lib/shape/shape.js';
import { many, word } from '../../grammar/argument.js';
import { optionsAnd } from '../../grammar/options.js';
import { command } from '../../level.js';
import { isBoolean } from '../../preferences/preference.js';
import { linesText } from '../../result.js';

const OPTIONS = { asBoolean: { flags: ['-t', '--true'], summary: 'print true or false' } } as const;

export const PROPERTY_LIST = {
  output: list('property', object({ name: text(), value: maybe(text('Absent when only listing properties')) })),
  render: {
    text: (found: readonly { name: string; value?: string | undefined }[]) =>
      linesText(found.map(({ name, value }) => value ?? name)),
  },
};

export const GET_PROPERTY = command({
  name: 'get_property',
  aliases: ['get-property'],
  summary: 'Show the value of a cluster property',
  help:
    'Shows the default if the property is not set. -t normalizes the value to true or false (false if there is no ' +
    'value). Without a name, lists the properties.',
  examples: ['get_property fencing-enabled', 'get_property -t maintenance-mode'],
  effect: 'reads',
  printsData: true,
  grammar: optionsAnd(
    OPTIONS,
    many(word({ title: '<property>', complete: (sources) => sources.attributes('property') })),
  ),
  async run({ options: { asBoolean }, input: names }, session) {
    if (names.length === 0) {
      const known = CLUSTER_OPTIONS.options.flatMap(({ name, alias }) => [name, ...(alias ? [alias] : [])]);
      return { value: known.sort().map((name) => ({ name })) };
    }
    const { cib } = await session.workspace();
    const value = names.map((name) => {
      const found = optionValue(cib, name, session.now().getTime());
      if (found === undefined && !asBoolean) throw new CibError('ENXIO', `${name}: Property not set`);
      return { name, value: asBoolean ? canonical(found) : found };
    });
    return { value };
  },
  ...PROPERTY_LIST,
});

const canonical = (value = 'false'): string => (isBoolean(value) ? String(isYes(value)) : value);
