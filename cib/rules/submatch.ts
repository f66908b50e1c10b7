/**
 * Replace `%0` to `%9` with a pattern's submatches. An unmatched group becomes an empty string. Without `submatches`,
 * the text is unchanged.
 */
export function replaceSubmatches(text: string, submatches: readonly (string | undefined)[] | undefined): string {
  if (submatches === undefined) return text;
  return text.replace(/%(\d)/g, (_, digit: string) => submatches[Number(digit)] ?? '');
}
