import wrapAnsi from 'wrap-ansi';

const linesOf = (text: string, columns: number): string[] => wrapAnsi(text, columns).split('\n');

/**
 * Wraps a paragraph at spaces. A word that is too long gets a line of its own.
 * @param hanging the indent of the lines after the first
 */
export function wrap(paragraph: string, columns: number, hanging = 0): string[] {
  const [first = '', ...rest] = linesOf(paragraph, columns);
  if (hanging === 0 || rest.length === 0) return [first, ...rest];
  return [first, ...linesOf(rest.join(' '), columns - hanging).map((line) => ' '.repeat(hanging) + line)];
}
