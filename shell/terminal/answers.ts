/** Matches the whole line, so that a command such as `node far` is not read as "no". */
export function yesOrNo(line: string): boolean | undefined {
  if (/^\s*y(es)?\s*$/i.test(line)) return true;
  return /^\s*no?\s*$/i.test(line) ? false : undefined;
}

export const isYesOrNo = (line: string): boolean => yesOrNo(line) !== undefined;
