export type Mark = 'rsc-ok' | 'rsc-failed' | 'rsc-managed' | 'rsc-multiple' | 'rsc-failure-ignored';

/** An entry of a nested list. An entry without text only indents its children. */
export interface Outline {
  readonly text?: string;
  readonly below?: readonly Outline[];
  /** The resource state, which selects the colour. */
  readonly mark?: Mark;
}

export const item = (text: string, mark?: Mark): Outline => (mark ? { text, mark } : { text });

/** A list with a heading. */
export const list = (title: string, below: readonly Outline[]): Outline => ({ text: `${title}:`, below });

/** A line break in a name from the CIB would look like the start of another entry. */
const BREAKS = /[\n\v\f\r\x85\u2028\u2029]/g;

/** Render top-level entries as headings, and nested ones as indented bullets. */
export function outlineText(entries: readonly Outline[], level = 0): string {
  let out = '';
  for (const { text, below } of entries) {
    if (text !== undefined) out += `${'  '.repeat(level)}${level > 0 ? '* ' : ''}${text.replace(BREAKS, ' ')}\n`;
    if (below) out += outlineText(below, level + 1);
  }
  return out;
}
