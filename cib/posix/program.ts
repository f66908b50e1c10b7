/**
 * A backtracking regular expression engine that never runs an instruction twice at the same position (Cox, "Regular
 * Expression Matching: the Virtual Machine Approach"). Daemons match users' patterns, which could take exponential time
 * with `RegExp`.
 */

/** Jumps are relative, so that a program fragment can be repeated unchanged. */
type Instruction =
  /** One character or an anchor. */
  | { readonly kind: 'atom'; readonly sticky: RegExp }
  /** Try the next instruction, and on failure the jump target. */
  | { readonly kind: 'split'; readonly by: number }
  | { readonly kind: 'jump'; readonly by: number }
  /** A group begins (slot 2n) or ends (2n + 1). */
  | { readonly kind: 'save'; readonly slot: number }
  | { readonly kind: 'again'; readonly group: number };

export interface Program {
  readonly code: readonly Instruction[];
  /** Includes group 0, the whole match. */
  readonly groups: number;
  readonly hasBackReferences: boolean;
}

/** Counted after repetitions are expanded. */
const MAX_INSTRUCTIONS = 4096;
/** Back-references prevent memoisation, so the search stops after this many branches. */
const MAX_BRANCHES = 20_000;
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
  return { code, groups, hasBackReferences: code.some(({ kind }) => kind === 'again') };
}

function checkSize(size: number): void {
  if (size > MAX_INSTRUCTIONS) throw new RangeError('the pattern is too large');
}

const single = (token: string): Instruction =>
  /^\\\d$/.test(token) ? { kind: 'again', group: Number(token[1]) } : { kind: 'atom', sticky: new RegExp(token, 'sy') };

export function boundsOf(token = ''): [least: number, most: number] | undefined {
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
export function run({ code, groups, hasBackReferences }: Program, text: string): (string | undefined)[] | undefined {
  const tried = new Set<number>();
  let choices = 0;
  const isNew = (place: number): boolean =>
    hasBackReferences ? ++choices <= MAX_BRANCHES : tried.size < tried.add(place).size;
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

/** The position after the atom; -1 if it does not match. */
function afterAtom(sticky: RegExp, text: string, at: number): number {
  sticky.lastIndex = at;
  return sticky.test(text) ? sticky.lastIndex : -1;
}

const afterText = (wanted: string | undefined, text: string, at: number): number =>
  wanted !== undefined && text.startsWith(wanted, at) ? at + wanted.length : -1;
