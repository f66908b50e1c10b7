import { METRONOME_VERSION } from '../cib/document/product.js';
import type { OptionSpec } from '../lib/os/arguments/option.js';
import { optionHelp } from './outline.js';

/** Escape backslashes, hyphens, quotes and leading control characters, so that text is printed as written. */
export const troff = (text: string): string =>
  text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replaceAll("'", '\\(aq')
    .replaceAll('`', '\\(ga')
    .replace(/^\./gm, '\\&.');

/** Like `troff`, and a long list of alternatives may break after each bar. */
const breakable = (text: string): string => troff(text).replaceAll('|', '|\\:');

/** The title and the NAME section. Hyphenation and justification are off: they mangle command lines. */
export const header = (name: string, summary: string): string[] => [
  `.TH ${name.toUpperCase()} 8 "" "metronome ${METRONOME_VERSION}" "System Administration"`,
  '.nh',
  '.ad l',
  '.SH NAME',
  `${troff(name)} \\- ${troff(summary)}`,
];

/** Help text. Each line is filled by itself and keeps its indentation, also where it wraps. */
export function prose(text: string): string[] {
  return text.split('\n').flatMap((line) => {
    const indent = line.search(/\S/);
    if (indent < 0) return ['.sp'];
    if (indent === 0) return [breakable(line), '.br'];
    return [`.in +${indent + 4}n`, '.ti -4n', breakable(line.trim()), '.in'];
  });
}

/** A term in bold, followed by its indented description. */
export const definition = (term: string, text: string): string[] => [
  '.PP',
  '.ft B',
  ...prose(term),
  '.ft R',
  '.RS',
  ...prose(text),
  '.RE',
];

export const definitions = (terms: Readonly<Record<string, string>>): string[] =>
  Object.entries(terms).flatMap(([term, text]) => definition(term, text));

export function option([name, spec]: [string, OptionSpec]): string[] {
  const value = `=\\fI${troff(spec.arg ?? 'VALUE')}\\fR`;
  const argument = spec.kind === 'value' ? value : spec.kind === 'optional' ? `[${value}]` : '';
  const short = spec.short === undefined ? '' : `\\fB\\-${troff(spec.short)}\\fR, `;
  return ['.TP', `${short}\\fB\\-\\-${troff(name)}\\fR${argument}`, troff(optionHelp(spec))];
}

export const seeAlso = (...names: readonly string[]): string[] => [
  '.SH SEE ALSO',
  names.map((name) => `\\fB${troff(name)}\\fR(8)`).join(', '),
];
