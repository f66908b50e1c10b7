import { listed, plural, quoted } from './text.js';

/** Common validation messages. `type` qualifies the word "option", as in "resource option". */

const typePrefix = (type: string | undefined): string => (type === undefined || type === '' ? '' : `${type} `);

export function unknownOptions(names: Iterable<string>, allowed: Iterable<string>, type?: string): string {
  const wrong = [...names];
  const known = [...allowed];
  const noun = wrong.length === 1 ? 'option' : 'options:';
  const hint =
    known.length === 0
      ? 'there are no options allowed'
      : `allowed ${known.length === 1 ? 'option is' : 'options are:'} ${listed(known)}`;
  return `invalid ${typePrefix(type)}${noun} ${listed(wrong)}, ${hint}`;
}

export function missingOptions(names: Iterable<string>, type?: string): string {
  const all = [...names];
  return `required ${typePrefix(type)}${plural(all, 'option')} ${listed(all)} ${plural(all, 'is')} missing`;
}

/** @param allowed the valid values, or a description of them */
export function wrongValue(name: string, value: string, allowed?: string | readonly string[]): string {
  const hint =
    allowed === undefined || allowed.length === 0 ? '' : typeof allowed === 'string' ? allowed : listed(allowed);
  return `'${value}' is not a valid ${name} value${hint === '' ? '' : `, use ${hint}`}`;
}

export const emptyValue = (name: string, allowed?: string): string =>
  `${name} cannot be empty${allowed === undefined ? '' : `, use ${allowed}`}`;

export const exclusiveOptions = (names: Iterable<string>, type?: string): string =>
  `Only one of ${typePrefix(type)}options ${enumerated(names, 'and')} can be used`;

export function deprecatedOption(name: string, replacements: readonly string[], type?: string): string {
  const hint = replacements.length === 0 ? '' : `, use ${listed(replacements)} instead`;
  return `${typePrefix(type)}option '${name}' is deprecated and might be removed in a future release, therefore it should not be used${hint}`;
}

/** `'a', 'b' or 'c'` */
export function enumerated(names: Iterable<string>, last: 'and' | 'or'): string {
  const sorted = [...names].sort();
  return sorted.length < 2 ? quoted(sorted) : `${quoted(sorted.slice(0, -1))} ${last} ${quoted(sorted.slice(-1))}`;
}

/**
 * The syntax errors in an id.
 * @param what its label in messages, such as `operation id`
 */
export function idProblems(id: string, what = 'id'): string[] {
  if (id === '') return [`${what} cannot be empty`];
  return [...id].flatMap((character, at) => {
    if ((at === 0 ? /[A-Za-z_]/ : /[A-Za-z0-9_.-]/).test(character)) return [];
    const place = at === 0 ? 'first ' : '';
    return [`invalid ${what} '${id}', '${character}' is not a valid ${place}character for a ${what}`];
  });
}

export const alreadyExists = (id: string): string => `'${id}' already exists`;

export const WAIT_DEPRECATED =
  "Using '--wait' is deprecated. Instead, use the 'pcs status wait' command to wait for the cluster to settle into stable state. Use the 'pcs status query resource' commands to verify that the resource is in the expected state after the wait.";

/** `hosts 'a', 'b' have version 2; host 'c' has version 1` */
export function largestFirst<Key>(
  groups: ReadonlyMap<Key, readonly { readonly name: string }[]>,
  noun: string,
  textOf: (key: Key) => string,
): string {
  const parts = [...groups].map(([key, members]) => ({ key, names: members.map(({ name }) => name) }));
  return parts
    .sort((a, b) => b.names.length - a.names.length)
    .map(({ key, names }) => `${plural(names, noun)} ${listed(names)} ${plural(names, 'has')} ${textOf(key)}`)
    .join('; ');
}
