import type { CommandResult } from '../command/command.js';
import { withDisplayOptions } from '../command/display-options.js';
import { attributeText } from './attribute.js';
import type { AttributeReport } from './perform.js';

/** The result of a wrapper of crm_attribute. Pacemaker's wrappers are shell scripts, and print only text. */
export interface ScriptReport extends AttributeReport {
  readonly quiet: boolean;
}

export const EMPTY_REPORT: AttributeReport = { attributes: [], notes: [] };

/** Concatenate the output of several requests. The exit status is that of the last one. */
export function combineResults(
  outcomes: readonly CommandResult<AttributeReport>[],
  quiet: boolean,
): CommandResult<ScriptReport> {
  const values = outcomes.map(({ value }) => value ?? EMPTY_REPORT);
  const exit = outcomes.at(-1)?.exit;
  return {
    ...(exit === undefined ? {} : { exit }),
    errors: outcomes.flatMap(({ errors }) => errors ?? []),
    value: withDisplayOptions(
      {
        attributes: values.flatMap(({ attributes }) => attributes),
        notes: values.flatMap(({ notes }) => notes),
      },
      { quiet },
    ),
  };
}

export const renderScript = {
  text: ({ attributes, notes, quiet }: ScriptReport): string =>
    [
      ...(quiet ? [] : notes.map((note) => `${note}\n`)),
      ...attributes.map((attribute) => attributeText(attribute, quiet)),
    ].join(''),
  xml: () => [],
};
