/**
 * Regular expressions as programs that are run by backtracking, and never try the same instruction at the same place
 * twice (Cox, "Regular Expression Matching: the Virtual Machine Approach"). Users choose patterns, and daemons match
 * them: with `RegExp`, one of twenty characters takes years.
 */

/** Jumps are counted from the instruction itself, so that a piece of a program can be repeated as it is. */
type Instruction =
  /** One character, or a condition on the place. */
  | { readonly kind: 'atom'; readonly sticky: RegExp }
  /** Go on with the next; failing that, with another. */
  | { readonly kind: 'split'; readonly by: number }
  | { readonly kind: 'jump'; readonly by: number }
  /** A group begins (slot 2n) or ends (2n + 1). */
  | { readonly kind: 'save'; readonly slot: number }
  | { readonly kind: 'again'; readonly group: number };

export interface Program {
  readonly code: readonly Instruction[];
  /** With the whole, which is group 0. */
  readonly groups: number;
  readonly refersBack: boolean;
}

/** Instructions of a program, its repetitions written out. */
const LARGEST = 4096;
/** With back-references nothing can be remembered: after so many choices there is no match. */
const MOST_CHOICES = 20_000;
const BOUNDS: Readonly<Record<string, string>> = { '*': '{0,}', '+': '{1,}', '?': '{0,1}' };

/**
 * @param tokens of a valid `RegExp`: `(`, `)`, `|`, repetitions, back-references and atoms
 * @throws RangeError if the program would be too large
 */
export function compile(tokens: readonly string[]): Program {
  let [at, groups] = [0, 0];
  const group = (): Instruction[] => {
    const slot = 2 * groups++;
    return [{ kind: 'save', slot }, ...branches(), { kind: 'save', slot: slot + 1 }];
  };
  const branches = (): Instruction[] => {
    const first: Instruction[] = [];
    while (at < tokens.length && tokens[at] !== '|' && tokens[at] !== ')') checkSize(first.push(...piece()));
    if (tokens[at++] !== '|') return first;
    const rest = branches();
    checkSize(first.length + rest.length);
    return [{ kind: 'split', by: first.length + 2 }, ...first, { kind: 'jump', by: rest.length + 1 }, ...rest];
  };
  const piece = (): Instruction[] => {
    const token = tokens[at++] as string;
    let code = token === '(' ? group() : [single(token)];
    for (let bounds = boundsOf(tokens[at]); bounds; bounds = boundsOf(tokens[++at])) code = repeated(code, ...bounds);
    return code;
  };
  checkSize(tokens.length);
  const code = group();
  return { code, groups, refersBack: code.some(({ kind }) => kind === 'again') };
}

function checkSize(size: number): void {
  if (size > LARGEST) throw new RangeError('the pattern is too large');
}

const single = (token: string): Instruction =>
  /^\\\d$/.test(token) ? { kind: 'again', group: Number(token[1]) } : { kind: 'atom', sticky: new RegExp(token, 'sy') };

function boundsOf(token = ''): [least: number, most: number] | undefined {
  const [, least, most = least] = /^\{(\d*)(?:,(\d*))?\}$/.exec(BOUNDS[token] ?? token) ?? [];
  return least === undefined ? undefined : [Number(least), most === '' ? Infinity : Number(most)];
}

function repeated(code: readonly Instruction[], least: number, most: number): Instruction[] {
  const size = code.length + 1;
  checkSize(size * (most === Infinity ? least + 1 : most));
  const all = Array.from({ length: least }, () => code).flat();
  if (most === Infinity) return [...all, { kind: 'split', by: size + 1 }, ...code, { kind: 'jump', by: -size }];
  for (let left = most - least; left > 0; left--) all.push({ kind: 'split', by: left * size }, ...code);
  return all;
}

/** The leftmost match and its submatches. As POSIX requires, the longest alternative wins, not the first. */
export function run({ code, groups, refersBack }: Program, text: string): (string | undefined)[] | undefined {
  const tried = new Set<number>();
  let choices = 0;
  const isNew = (place: number): boolean =>
    refersBack ? ++choices <= MOST_CHOICES : tried.size < tried.add(place).size;
  const taken = (slots: readonly number[], group: number): string | undefined =>
    slots[2 * group + 1] === -1 ? undefined : text.slice(slots[2 * group], slots[2 * group + 1]);
  const none = new Array<number>(2 * groups).fill(-1);
  const open: [next: number, at: number, slots: readonly number[]][] = [];
  let [best, end]: [readonly number[], number] = [none, -1];
  for (let start = 0; open.length > 0 || (end < 0 && start <= text.length); ) {
    let [next, at, slots] = open.pop() ?? [0, start++, none];
    for (; at >= 0; next++) {
      const step = code[next];
      if (!step) {
        if (at > end) [best, end] = [slots, at];
        break;
      }
      if (step.kind === 'jump') next += step.by - 1;
      else if (step.kind === 'save') slots = slots.with(step.slot, at);
      else if (step.kind === 'atom') at = afterAtom(step.sticky, text, at);
      else if (step.kind === 'again') at = afterText(taken(slots, step.group), text, at);
      else if (isNew(at * code.length + next)) open.push([next + step.by, at, slots]);
      else break;
    }
  }
  return end < 0 ? undefined : Array.from({ length: groups }, (_, group) => taken(best, group));
}

/** -1 if it is not there. */
function afterAtom(sticky: RegExp, text: string, at: number): number {
  sticky.lastIndex = at;
  return sticky.test(text) ? sticky.lastIndex : -1;
}

const afterText = (wanted: string | undefined, text: string, at: number): number =>
  wanted !== undefined && text.startsWith(wanted, at) ? at + wanted.length : -1;
