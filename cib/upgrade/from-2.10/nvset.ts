import type { Comment, Element, Node } from '../../xml/element.js';
import { mapAttributes, type Rewriter } from '../rewrite.js';
import type { Replacement } from './replacements.js';

/** The upgraded pair, or why it is removed. Unlike a dropped pair, a shadowed one keeps its set from being removed. */
export type PairResult = Element | 'dropped' | 'shadowed';

/**
 * Applies `decide` to each pair of a set. Returns undefined if no pair remains, even if the set has rules.
 *
 * A comment is kept or dropped with the following pair. With `comments: 'all'`, used for resources, it is also kept
 * separately and so appears twice, and a set that has only comments is kept.
 */
export function rewriteSet(
  set: Element,
  rewriter: Rewriter,
  comments: 'all' | 'with pair',
  decide: (pair: Element) => PairResult,
): Element | undefined {
  const children: Node[] = [];
  let before: Comment[] = [];
  let keepsSet = comments === 'all' && isAllComments(set);
  for (const child of set.children) {
    if (child.kind === 'comment') {
      before.push(child);
      if (comments === 'all') children.push(child.clone());
    } else if (child.kind === 'element') {
      if (child.name === 'nvpair') {
        const result = decide(child);
        keepsSet ||= result !== 'dropped';
        if (typeof result !== 'string') children.push(...before.map((comment) => comment.clone()), result);
      } else {
        children.push(...rewriter.node(child));
      }
      before = [];
    }
  }
  if (!keepsSet) return undefined;
  const copy = rewriter.shallow(set);
  for (const child of children) copy.append(child);
  return copy;
}

/** Whether the set has only comments besides its pairs. */
function isAllComments(set: Element): boolean {
  const rest = set.children.filter((child) => child.kind !== 'element' || child.name !== 'nvpair');
  return rest.every((child) => child.kind === 'comment') && rest[0]?.kind === 'comment' && rest[0].text !== '';
}

/** The pair under its new name, with its new value if it gets one. */
export function replacePair(pair: Element, { as = '', value, prefix }: Replacement): Element {
  return mapAttributes(pair, (name, old) => {
    if (name === 'name') return [name, as];
    if (name === 'value' && value !== undefined) return [name, value];
    if (name === 'value' && prefix !== undefined) return [name, old.slice(prefix.length)];
    return [name, old];
  });
}

/** The comments right before a pair, which move with it. */
export function commentsBefore(pair: Element): Comment[] {
  const siblings = pair.parent?.children ?? [];
  const comments: Comment[] = [];
  for (let i = siblings.indexOf(pair) - 1; i >= 0; i--) {
    const sibling = siblings[i] as Node;
    if (sibling.kind === 'element') break;
    if (sibling.kind === 'comment') comments.unshift(sibling.clone());
  }
  return comments;
}

export const hasRule = (set: Element): boolean => set.child('rule') !== undefined;

export const unconditional = (parent: Element, name: string): Element[] =>
  [...parent.elements(name)].filter((set) => !hasRule(set));

export const hasPair = (set: Element, name: string): boolean =>
  set.elements('nvpair').some((pair) => pair.get('name') === name);
