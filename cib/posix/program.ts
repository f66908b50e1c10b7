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
  | { readonly kind: 'split'; readonly offset: number }
  | { readonly kind: 'jump'; readonly offset: number }
  /** A group begins (slot 2n) or ends (2n + 1). */
  | { readonly kind: 'save'; readonly slot: number }
  | { readonly kind: 'backReference'; readonly group: number };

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
  let at = 0;
  let groups = 0;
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
    return [{ kind: 'split', offset: first.length + 2 }, ...first, { kind: 'jump', offset: rest.length + 1 }, ...rest];
  };
  const piece = (): Instruction[] => {
    const token = tokens[at++] as string;
    let code = token === '(' ? group() : [compileAtom(token)];
    for (let bounds = boundsOf(tokens[at]); bounds; bounds = boundsOf(tokens[++at])) code = repeated(code, ...bounds);
    return code;
  };
  checkSize(tokens.length);
  const code = group();
  return { code, groups, hasBackReferences: code.some(({ kind }) => kind === 'backReference') };
}

function checkSize(size: number): void {
  if (size > MAX_INSTRUCTIONS) throw new RangeError('the pattern is too large');
}

const compileAtom = (token: string): Instruction =>
  /^\\\d$/.test(token)
    ? { kind: 'backReference', group: Number(token[1]) }
    : { kind: 'atom', sticky: new RegExp(token, 'sy') };

export function boundsOf(token = ''): [min: number, max: number] | undefined {
  const [, min, max = min] = /^\{(\d*)(?:,(\d*))?\}$/.exec(BOUNDS[token] ?? token) ?? [];
  return min === undefined ? undefined : [Number(min), max === '' ? Infinity : Number(max)];
}

function repeated(code: readonly Instruction[], min: number, max: number): Instruction[] {
  const size = code.length + 1;
  checkSize(size * (max === Infinity ? min + 1 : max));
  const all = Array.from({ length: min }, () => code).flat();
  if (max === Infinity) return [...all, { kind: 'split', offset: size + 1 }, ...code, { kind: 'jump', offset: -size }];
  for (let left = max - min; left > 0; left--) all.push({ kind: 'split', offset: left * size }, ...code);
  return all;
}

/** The leftmost match and its submatches. As POSIX requires, the longest alternative wins, not the first. */
export function run({ code, groups, hasBackReferences }: Program, text: string): (string | undefined)[] | undefined {
  const visited = new Set<number>();
  let choices = 0;
  const isNew = (state: number): boolean =>
    hasBackReferences ? ++choices <= MAX_BRANCHES : visited.size < visited.add(state).size;
  const captured = (slots: readonly number[], group: number): string | undefined =>
    slots[2 * group + 1] === -1 ? undefined : text.slice(slots[2 * group], slots[2 * group + 1]);
  const none = new Array<number>(2 * groups).fill(-1);
  const pending: [next: number, at: number, slots: readonly number[]][] = [];
  let best: readonly number[] = none;
  let end: number = -1;
  for (let start = 0; pending.length > 0 || (end < 0 && start <= text.length); ) {
    let [next, at, slots] = pending.pop() ?? [0, start++, none];
    for (; at >= 0; next++) {
      const step = code[next];
      if (!step) {
        if (at > end) {
          best = slots;
          end = at;
        }
        break;
      }
      if (step.kind === 'jump') next += step.offset - 1;
      else if (step.kind === 'save') slots = slots.with(step.slot, at);
      else if (step.kind === 'atom') at = afterAtom(step.sticky, text, at);
      else if (step.kind === 'backReference') at = afterText(captured(slots, step.group), text, at);
      else if (isNew(at * code.length + next)) pending.push([next + step.offset, at, slots]);
      else break;
    }
  }
  return end < 0 ? undefined : Array.from({ length: groups }, (_, group) => captured(best, group));
}

/** The position after the atom; -1 if it does not match. */
function afterAtom(sticky: RegExp, text: string, at: number): number {
  sticky.lastIndex = at;
  return sticky.test(text) ? sticky.lastIndex : -1;
}

const afterText = (wanted: string | undefined, text: string, at: number): number =>
  wanted !== undefined && text.startsWith(wanted, at) ? at + wanted.length : -1;
