/** Join arguments into a command line for display, quoting those that a shell would not parse as one word. */
export function quoteWords(words: readonly string[]): string {
  return words.map(quoteWord).join(' ');
}

/** Matches text that a shell parses as one word. Pacemaker leaves it unquoted, even if the shell would alter it. */
const ONE_WORD =
  /^[ \t\n]*(?!#)(?:[^ \t\n'"\\]|\\[\s\S]|'[^']*'|"(?:[^"\\]|\\[\s\S])*")+[ \t\n]*(?:[ \t\n]#[^\n]*\n?)?$/;

function quoteWord(word: string): string {
  return ONE_WORD.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
