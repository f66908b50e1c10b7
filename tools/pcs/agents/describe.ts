import { indented, listed } from '../output/text.js';

/** An agent parameter or cluster option, as in the JSON output. */
export interface ParameterData {
  readonly name: string;
  readonly shortdesc: string | null;
  readonly longdesc: string | null;
  readonly type: string;
  readonly default: string | null;
  readonly enum_values: readonly string[] | null;
  readonly required: boolean;
  readonly advanced: boolean;
  readonly deprecated: boolean;
  readonly deprecated_by: readonly string[];
  readonly deprecated_desc: string | null;
  readonly unique_group: string | null;
  readonly reloadable: boolean;
}

/** Prefix of a unique group with a single parameter. */
const IMPLICIT_GROUP_PREFIX = '_pcs_unique_group_';

/** A parameter in the output of `describe`. */
export function parameterLines(parameter: ParameterData): string[] {
  const { name, deprecated_by, unique_group: group, enum_values: values } = parameter;
  const labels = [
    ...(deprecated_by.length > 0
      ? [`deprecated by ${deprecated_by.join(', ')}`]
      : parameter.deprecated
        ? ['deprecated']
        : []),
    ...(parameter.required ? ['required'] : []),
    ...(group ? [group.startsWith(IMPLICIT_GROUP_PREFIX) ? 'unique' : `unique group: ${group}`] : []),
    ...(parameter.advanced ? ['advanced use only'] : []),
  ];
  const description = parameter.longdesc || parameter.shortdesc || 'No description available';
  return [
    [name, ...labels.map((mark) => `(${mark})`)].join(' '),
    ...indented([
      `Description: ${description.replaceAll('\n', ' ')}`,
      values?.length ? `Allowed values: ${listed(values)}` : `Type: ${parameter.type}`,
      ...(parameter.default ? [`Default: ${parameter.default}`] : []),
    ]),
  ];
}
