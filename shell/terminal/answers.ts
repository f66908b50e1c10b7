/** Only a whole answer counts: a command such as `node far` is not a no. */
export function yesOrNo(line: string): boolean | undefined {
  if (/^\s*y(es)?\s*$/i.test(line)) return true;
  return /^\s*no?\s*$/i.test(line) ? false : undefined;
}

export const isYesOrNo = (line: string): boolean => yesOrNo(line) !== undefined;
