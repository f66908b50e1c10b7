/**
 * A value as JSON in one line, to the character as pcs writes it: a blank after commas and colons, and
 * nothing but ASCII.
 */
export const jsonText = (value: unknown): string =>
  ascii(JSON.stringify(value, null, 1).replace(/,\n */g, ', ').replace(/\n */g, ''));

/** The same with each element in a line of its own. */
export const jsonLines = (value: unknown): string => ascii(JSON.stringify(value, null, 2));

const ascii = (text: string): string =>
  text.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
