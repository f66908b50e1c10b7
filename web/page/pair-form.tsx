import type { Option } from '../../cib/options/option.js';
import type { ParameterDescription } from '../queries/agents.js';
import { ValueForm, type ValueFormProps } from './value-form.js';

interface Props extends ValueFormProps {
  readonly known: readonly Option[];
}

/** The settings that have a value, under the name that they are stored by, and then the other known ones. */
function fieldsFor({ known, values }: Pick<Props, 'known' | 'values'>): ParameterDescription[] {
  const unset = known.filter(
    ({ name, alias = name, deprecated }) => !deprecated && !(name in values || alias in values),
  );
  return [...Object.keys(values), ...unset.map(({ name }) => name)].flatMap((name) => {
    const option = known.find((each) => each.name === name || each.alias === name);
    const choices = option?.values ?? (option?.type === 'boolean' ? ['true', 'false'] : []);
    // An unset value may be inherited, so no default is shown.
    return option?.generated
      ? []
      : { name, required: false, advanced: false, values: choices, short: option?.short ?? '' };
  });
}

/** A form for meta attributes, cluster properties or the options of an operation. */
export const PairForm = ({ known, ...form }: Props) => (
  <ValueForm {...form} noun="settings" fieldsFor={(values) => fieldsFor({ known, values })} />
);
