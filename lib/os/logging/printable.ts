/**
 * Text of others, made fit to be shown: names in a CIB, in requests and in logs are chosen by people who
 * may do less than those who read them, and a terminal obeys what it is shown.
 */

/** Control, format and private characters, and halves of characters. */
const HIDDEN = /\p{C}/gu;

/** As one line of so many characters that show. */
export function printable(text: string, longest = Infinity): string {
  return text.slice(0, longest).replace(/\s+/g, ' ').replace(HIDDEN, '?');
}

/** All controls but tabs and line breaks, of 7 and of 8 bits, and those that turn the direction of writing. */
const STEERING = /(\x1b\[[\d;]*m)|[\0-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g;

/** Of several lines, and with colours, which are our own. */
export function harmless(text: string): string {
  return text.replace(STEERING, (_, color: string | undefined) => color ?? '?');
}
