/** Help text as Markdown. */

/** Escapes markup outside code spans. */
export const escaped = (text: string): string =>
  text.replace(/`[^`\n]*`|[\\<*[]|(?<!\w)_|^[#>]/gm, (found) => (found.length > 1 ? found : `\\${found}`));

export const inlineCode = (text: string): string => `\`${text}\``;

export const code = (text: string): string => `\`\`\`text\n${text}\n\`\`\``;

/** Indented lines become a code block. */
export function paragraphs(text: string): string[] {
  return [...text.matchAll(/(?:^[ \t].*\n?)+|(?:^\S.*\n?)+/gm)].map(([block]) =>
    /^\s/.test(block) ? code(block.trimEnd().replace(/^ {1,2}/gm, '')) : escaped(block.trimEnd()),
  );
}

export function table(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replace(/\s*\n\s*/g, ' ')).join(' | ')} |`;
  return [line(headings), `|${'---|'.repeat(headings.length)}`, ...rows.map(line)].join('\n');
}
