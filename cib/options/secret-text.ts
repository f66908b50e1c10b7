/** Masks known secrets in free text, such as an agent's output. */
import { escapeAttribute } from '../xml/serialize.js';
import { HIDDEN, replaceSecretParts } from './secrets.js';

/** A shorter secret is replaced only as a whole word, since it also occurs by chance. */
export const MIN_DISTINCT_LENGTH = 4;

/** As in the output of `set -x`. */
const ESCAPED_APOSTROPHES = ["'\\''", `'"'"'`, "\\'"];

export type TextMask = (text: string) => string;

/** Matches the secrets verbatim, or escaped for crm syntax, XML, JSON or a shell. */
export function patternOf(secrets: readonly string[]): RegExp {
  const forms = new Set(
    secrets.flatMap((text) => [
      text,
      text.replaceAll('"', '\\"'),
      ...ESCAPED_APOSTROPHES.map((escaped) => text.replaceAll("'", escaped)),
      escapeAttribute(text),
      JSON.stringify(text).slice(1, -1),
    ]),
  );
  const sourceOf = (form: string): string => {
    const literal = form.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
    return form.length < MIN_DISTINCT_LENGTH ? `(?<!\\w)${literal}(?!\\w)` : literal;
  };
  return new RegExp(
    [...forms]
      .sort((a, b) => b.length - a.length)
      .map(sourceOf)
      .join('|'),
    'g',
  );
}

/** Hides the secrets wherever they occur. */
function valueMask(secrets: readonly string[]): TextMask {
  // Agents add a prefix to each line of a key that they print.
  const lines = secrets.flatMap((text) => text.split('\n')).filter((line) => line.trim().length >= MIN_DISTINCT_LENGTH);
  const known = [...secrets, ...lines].filter((text) => text.trim() !== '');
  const pattern = known.length > 0 ? patternOf(known) : undefined;
  return (text) => (pattern ? text.replace(pattern, HIDDEN) : text);
}

/** Hides the secrets, and whatever else looks like one. */
export function textMask(secrets: readonly string[]): TextMask {
  const mask = valueMask(secrets);
  return (text) => mask(text).replace(/.+/g, (line) => replaceSecretParts('', line, () => HIDDEN, true));
}
