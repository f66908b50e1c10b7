import { emptyValue, missingOptions, unknownOptions, wrongValue } from '../output/messages.js';
import type { Reports } from '../output/reports.js';
import { quoted } from '../output/text.js';
import { BOOLEANS, isInteger, isPort, PORTS, secondsIn, TIMES } from './values.js';

/** Checks of `name=value` options that many commands make; each reports what is wrong. */

export type Options = ReadonlyMap<string, string>;

/** What a value has to be like, and how messages say that. */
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

interface Manner {
  /** How the options are called: `container`. */
  readonly type?: string;
  /** `--force` makes a warning of it. */
  readonly forceable?: boolean;
}

const complain = (reports: Reports, text: string, forceable = false): void =>
  forceable ? reports.objection(text) : reports.error(text);

export function checkNames(reports: Reports, options: Options, allowed: Iterable<string>, manner: Manner = {}): void {
  const known = new Set(allowed);
  const others = [...options.keys()].filter((name) => !known.has(name));
  if (others.length > 0) complain(reports, unknownOptions(others, known, manner.type), manner.forceable);
}

export function checkRequired(reports: Reports, options: Options, names: readonly string[], manner: Manner = {}): void {
  const missing = names.filter((name) => !options.has(name));
  if (missing.length > 0) complain(reports, missingOptions(missing, manner.type), manner.forceable);
}

interface ValueManner extends Pick<Manner, 'forceable'> {
  /** How messages name the option. */
  readonly label?: string;
  /** An empty value removes what was there. */
  readonly removable?: boolean;
  /** As it was typed, where that was made uniform. */
  readonly typed?: string | undefined;
}

/** Check the value of an option, if it is given. */
export function checkValue(
  reports: Reports,
  options: Options,
  name: string,
  form: Form,
  manner: ValueManner = {},
): void {
  const value = options.get(name);
  if (value === undefined || (value === '' && manner.removable) || form.fits(value)) return;
  complain(reports, wrongValue(manner.label ?? name, manner.typed ?? value, form.hint), manner.forceable);
}

export function checkNotEmpty(reports: Reports, options: Options, name: string, hint?: string): void {
  if (options.get(name) === '') reports.error(emptyValue(name, hint));
}
