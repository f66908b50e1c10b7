/**
 * Sanitises untrusted text for display. Names in a CIB, a request or a log may come from a less privileged user, and
 * could contain terminal control sequences.
 */

/** Control, format and private-use characters, and lone surrogates. */
const HIDDEN = /\p{C}/gu;

/** Reduces a text to one line of printable characters. */
export function printable(text: string, maxLength = Infinity): string {
  return text.slice(0, maxLength).replace(/\s+/g, ' ').replace(HIDDEN, '?');
}

/** Colour sequences, C0 and C1 controls except tab and newline, and bidirectional overrides. */
const CONTROL_SEQUENCE = /(\x1b\[[\d;]*m)|[\0-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g;

/** Replaces control characters, but keeps line breaks and the colour sequences that our output uses. */
export function replaceControlCharacters(text: string): string {
  return text.replace(CONTROL_SEQUENCE, (_, color: string | undefined) => color ?? '?');
}

/** `ocf_run` joins a command's whole output into one line, so the cause can be anywhere in it. */
const MAX_LINE_LENGTH = 1000;

/** Keeps both ends of a long line, because an error often follows a command or a progress bar. */
export const abridged = (line: string): string =>
  line.length <= MAX_LINE_LENGTH ? line : `${line.slice(0, MAX_LINE_LENGTH / 2)}...${line.slice(-MAX_LINE_LENGTH / 2)}`;

/** The last lines that fit. A repeated line counts once, so that a retry loop does not displace the first error. */
export function condense(lines: readonly string[], maxLength: number): string {
  const kept = new Set<string>();
  let length = 0;
  for (const whole of lines.flatMap((line) => line.split('\r')).reverse()) {
    const line = abridged(whole.trimEnd());
    if (line === '' || kept.has(line)) continue;
    length += line.length + 1;
    if (length > maxLength) break;
    kept.add(line);
  }
  return [...kept].reverse().join('\n');
}
