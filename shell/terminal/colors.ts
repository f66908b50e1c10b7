import { standardColor } from '../preferences/table.js';
import { type Paint, PLAIN } from '../syntax/paint.js';

/** The values of `-D`. */
export const DISPLAYS = ['plain', 'uppercase', 'color-always', 'color'] as const;
export type Display = (typeof DISPLAYS)[number];

/** The SGR code for each word of a colour option. */
const CODES: Readonly<Record<string, string>> = {
  black: '30',
  red: '31',
  green: '32',
  yellow: '33',
  blue: '34',
  magenta: '35',
  cyan: '36',
  white: '37',
  bold: '1',
  dim: '2',
  underline: '4',
  blink: '5',
  reverse: '7',
};

/** Looks up a `color.*` option: `keyword`, `attr_name` and so on. */
export type Palette = (what: string) => string;

function colorizer(words: string): (text: string) => string {
  const codes = words.split(' ').flatMap((word) => CODES[word] ?? []);
  if (codes.length === 0) return (text) => text;
  return (text) => (text === '' ? text : `\u001b[${codes.join(';')}m${text}\u001b[0m`);
}

const colored = (palette: Palette): Paint => ({
  keyword: colorizer(palette('keyword')),
  id: colorizer(palette('identifier')),
  name: colorizer(palette('attr_name')),
  value: colorizer(palette('attr_value')),
  resource: colorizer(palette('resource_reference')),
  score: colorizer(palette('score')),
  ticket: colorizer(palette('ticket')),
  reference: colorizer(palette('id_reference')),
  help: {
    topic: colorizer(palette('help_topic')),
    header: colorizer(palette('help_header')),
    keyword: colorizer(palette('help_keyword')),
    block: colorizer(palette('help_block')),
  },
  state: {
    ok: colorizer(palette('ok')),
    warn: colorizer(palette('warn')),
    error: colorizer(palette('error')),
    info: colorizer(palette('info')),
  },
  typing: {
    keyword: colorizer(palette('keyword')),
    reference: colorizer(palette('resource_reference')),
    name: colorizer(palette('attr_name')),
    value: colorizer(palette('attr_value')),
    // Values are red too.
    unknown: colorizer(`${palette('error')} underline`),
    suggestion: colorizer('dim'),
  },
});

/** Colours are off in a pipe and with NO_COLOR, except with `color-always`. */
export function wantsColor(
  terminal: boolean,
  env: Readonly<Record<string, string | undefined>>,
  display?: Display,
): boolean {
  if (display === 'color-always') return true;
  if (display === 'plain' || display === 'uppercase') return false;
  return terminal && !env['NO_COLOR'] && env['TERM'] !== 'dumb';
}

export function paintFor(color: boolean, display?: Display, palette: Palette = standardColor): Paint {
  if (display === 'uppercase') return { ...PLAIN, keyword: (text) => text.toUpperCase() };
  return color ? colored(palette) : PLAIN;
}
