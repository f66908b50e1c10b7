import { repeated } from '../../../cib/order/lists.js';
import { emptyValue, missingOptions, unknownOptions, wrongValue } from '../output/messages.js';
import type { Reports } from '../output/reports.js';
import { listed, quoted } from '../output/text.js';
import { BOOLEANS, isInteger, isPort, PORTS, secondsIn, TIMES } from './values.js';

/** Common validation of `name=value` options. */

export type Options = ReadonlyMap<string, string>;

/** A value format and its description in errors. */
export interface Form {
  fits(value: string): boolean;
  readonly hint: string | readonly string[];
}

export const oneOf = (values: readonly string[]): Form => ({ fits: (value) => values.includes(value), hint: values });
export const TIME: Form = { fits: (value) => secondsIn(value) !== undefined, hint: TIMES };
export const BOOLEAN: Form = oneOf(BOOLEANS);
export const SCHEMA_BOOLEAN: Form = { ...BOOLEAN, hint: `a boolean value: ${quoted(BOOLEANS)}` };
export const PORT: Form = { fits: isPort, hint: PORTS };
export const COUNT: Form = { fits: (value) => isInteger(value, 0), hint: 'a non-negative integer' };
export const POSITIVE: Form = { fits: (value) => isInteger(value, 1), hint: 'a positive integer' };

interface CheckSettings {
  /** The option type in messages, such as `container`. */
  readonly type?: string;
  /** `--force` turns the error into a warning. */
  readonly forceable?: boolean;
}

const reportError = (reports: Reports, text: string, forceable = false): void =>
  forceable ? reports.forceableError(text) : reports.error(text);

export function checkNames(
  reports: Reports,
  options: Options,
  allowed: Iterable<string>,
  settings: CheckSettings = {},
): void {
  const known = new Set(allowed);
  const unknownNames = [...options.keys()].filter((name) => !known.has(name));
  if (unknownNames.length > 0)
    reportError(reports, unknownOptions(unknownNames, known, settings.type), settings.forceable);
}

export function checkRequired(
  reports: Reports,
  options: Options,
  names: readonly string[],
  settings: CheckSettings = {},
): void {
  const missing = names.filter((name) => !options.has(name));
  if (missing.length > 0) reportError(reports, missingOptions(missing, settings.type), settings.forceable);
}

interface ValueCheckSettings extends Pick<CheckSettings, 'forceable'> {
  /** The option's name in messages. */
  readonly label?: string;
  /** Accept an empty value, which removes the option. */
  readonly removable?: boolean;
  /** The value before normalization, for messages. */
  readonly typed?: string | undefined;
}

/** Check the value of an option, if it is given. */
export function checkValue(
  reports: Reports,
  options: Options,
  name: string,
  form: Form,
  settings: ValueCheckSettings = {},
): void {
  const value = options.get(name);
  if (value === undefined || (value === '' && settings.removable) || form.fits(value)) return;
  reportError(reports, wrongValue(settings.label ?? name, settings.typed ?? value, form.hint), settings.forceable);
}

export function checkNotEmpty(reports: Reports, options: Options, name: string, hint?: string): void {
  if (options.get(name) === '') reports.error(emptyValue(name, hint));
}

/** @param problem the start of the error, which ends with the repeated values */
export function checkDistinct(reports: Reports, values: readonly string[], problem: string): void {
  const duplicates = new Set(repeated(values));
  if (duplicates.size > 0) reports.error(`${problem}: ${listed(duplicates)}`);
}
