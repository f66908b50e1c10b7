/** One-line JSON exactly as pcs writes it: ASCII only, with a space after commas and colons. */
export const jsonText = (value: unknown): string =>
  ascii(JSON.stringify(value, null, 1).replace(/,\n */g, ', ').replace(/\n */g, ''));

/** Pretty-printed, ASCII-only JSON. */
export const prettyJson = (value: unknown): string => ascii(JSON.stringify(value, null, 2));

const ascii = (text: string): string =>
  text.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
