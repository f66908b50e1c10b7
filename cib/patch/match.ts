import { type Comment, equal, type Node } from '../xml/element.js';
import { siblingKey } from '../xml/path.js';

/**
 * Pairs the children of an old and a new parent. Elements match by name and id, and comments by index and
 * case-insensitive text. Text nodes never match, since a patchset cannot carry them.
 */
export interface Matching {
  /** For each old child, the index of the matching new child, or -1. */
  readonly toNew: Int32Array;
  readonly toOld: Int32Array;
  /** Names of elements that a path cannot tell apart, all of which are therefore left unmatched. */
  readonly ambiguous: ReadonlySet<string>;
}

const NONE: ReadonlySet<string> = new Set();

/** How many leading children are the same at the same index. */
export function commonPrefix(before: readonly Node[], after: readonly Node[], exact: boolean): number {
  const end = Math.min(before.length, after.length);
  let prefix = 0;
  while (prefix < end && same(before[prefix] as Node, after[prefix] as Node, exact)) prefix++;
  return prefix;
}

/**
 * @param prefix their `commonPrefix`
 * @param exact match only nodes that a path identifies. Changed elements that share name and id with a sibling stay
 * unmatched, and so do comments if the child lists differ.
 */
export function matchChildren(
  before: readonly Node[],
  after: readonly Node[],
  prefix: number,
  exact: boolean,
): Matching {
  const toNew = new Int32Array(before.length).fill(-1);
  const toOld = new Int32Array(after.length).fill(-1);
  const aligned = prefix === before.length && prefix === after.length;
  const ambiguous = exact ? unaddressable(before, after, aligned) : NONE;
  for (let i = 0; i < prefix; i++) {
    const node = before[i] as Node;
    if (node.kind === 'element' ? ambiguous.has(node.name) : exact && !aligned) continue;
    toNew[i] = toOld[i] = i;
  }
  if (!aligned) matchRest(before, after, prefix, exact, ambiguous, toNew, toOld);
  return { toNew, toOld, ambiguous };
}

function same(before: Node, after: Node, exact: boolean): boolean {
  if (before === after) return true;
  if (before.kind === 'element' && after.kind === 'element') {
    return before.name === after.name && before.get('id') === after.get('id');
  }
  return before.kind === 'comment' && after.kind === 'comment' && sameText(before, after, exact);
}

function sameText({ text: a }: Comment, { text: b }: Comment, exact: boolean): boolean {
  return a === b || (!exact && a.length === b.length && asciiLower(a) === asciiLower(b));
}

const asciiLower = (text: string): string => text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());

/** After the common prefix, pair each old child with the first unmatched new child of the same name and id. */
function matchRest(
  before: readonly Node[],
  after: readonly Node[],
  prefix: number,
  exact: boolean,
  ambiguous: ReadonlySet<string>,
  toNew: Int32Array,
  toOld: Int32Array,
): void {
  const unmatched = new Map<string, number[]>();
  for (let j = after.length - 1; j >= prefix; j--) {
    const node = after[j] as Node;
    if (node.kind !== 'element' || ambiguous.has(node.name)) continue;
    const key = siblingKey(node);
    const list = unmatched.get(key);
    if (list) list.push(j);
    else unmatched.set(key, [j]);
  }
  for (let i = prefix; i < before.length; i++) {
    const node = before[i] as Node;
    let j: number | undefined;
    if (node.kind === 'element') j = unmatched.get(siblingKey(node))?.pop();
    else if (!exact && i < after.length && same(node, after[i] as Node, exact)) j = i;
    if (j === undefined) continue;
    toNew[i] = j;
    toOld[j] = i;
  }
}

/**
 * The names of changed elements that a path cannot identify: several share an id, or one has no id but has siblings of
 * that name. Unchanged elements need no path.
 */
function unaddressable(before: readonly Node[], after: readonly Node[], aligned: boolean): ReadonlySet<string> {
  const names = ambiguousNames(before);
  // Aligned lists have the same ambiguous names.
  if (!aligned) for (const name of ambiguousNames(after)) names.add(name);
  if (!aligned || names.size === 0) return names;
  const changed = new Set<string>();
  before.forEach((old, i) => {
    if (old.kind !== 'element' || !names.has(old.name) || changed.has(old.name)) return;
    if (!equal(old, after[i] as Node, true)) changed.add(old.name);
  });
  return changed;
}

function ambiguousNames(children: readonly Node[]): Set<string> {
  const shared = new Set<string>();
  if (children.length < 2) return shared;
  const keys = new Set<string>();
  /** The names seen without an id, and those seen with one. */
  const withoutId = new Set<string>();
  const withId = new Set<string>();
  for (const child of children) {
    if (child.kind !== 'element') continue;
    const { name } = child;
    const key = siblingKey(child);
    if (keys.has(key) || withoutId.has(name) || (key === name && withId.has(name))) shared.add(name);
    keys.add(key);
    (key === name ? withoutId : withId).add(name);
  }
  return shared;
}
