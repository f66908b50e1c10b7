import { costOf } from '../document/budget.js';
import type { Cib } from '../document/cib.js';
import { parentOfSection } from '../document/sections.js';
import { addScores, parseScore } from '../number/score.js';
import { CibError } from '../result/error.js';
import { type Comment, Element, type Node } from '../xml/element.js';
import { findSame } from './find.js';
import {
  copyOf,
  equalIgnoringCase,
  foldCase,
  inputOf,
  selectFor,
  type UpdateContext,
  type UpdateOperation,
} from './operation.js';

/** Merge the input into the element with the same name and id. Nothing is removed. */
export const modify: UpdateOperation = {
  changes: true,
  transaction: true,
  run(change) {
    if (change.request.xpath === undefined) modifySection(change);
    else modifyMatches(change, change.request.xpath);
  },
};

function modifySection(change: UpdateContext): void {
  const { cib, editor, request } = change;
  const { section, options } = request;
  const input = inputOf(request);
  let top = cib.section(section);
  if (!top) {
    const parent = parentOfSection(cib.root, section);
    if (parent) editor.insert(parent, new Element(section as string));
    top = cib.section(section);
    if (!top) throw new CibError('EINVAL');
  }
  if (update(change, top, input)) return;
  if (!options?.canCreate) throw new CibError('ENXIO');
  editor.insert(top, copyOf(input));
}

function modifyMatches(change: UpdateContext, xpath: string): void {
  const { input, options } = change.request;
  if (!input) throw new CibError('EINVAL');
  const matches = selectFor(change, xpath);
  if (matches.length === 0) throw new CibError('ENXIO');
  let missed = false;
  for (const match of matches) {
    change.cib.budget?.spend(costOf(input));
    if (match.kind !== 'element' || !update(change, match, input)) missed = true;
    else if (!options?.multiple) break;
  }
  if (missed) throw new CibError('ENXIO');
}

/** @returns false if no element at or below `top` matches the input */
function update(change: UpdateContext, top: Element, input: Element): boolean {
  const { cib, editor, request } = change;
  const target = findSame(cib, top, input.name, input.id);
  if (!target) return false;
  const scores = request.options?.scoreUpdate ?? false;
  const live: Writer = {
    set: (element, flat) => editor.setAttributes(element, mergeAttributes(element, flat, scores)),
    found: (parent) => editor.recordUnchanged(parent),
    put: (parent, node) => editor.insert(parent, node),
    child: (parent, name, id) => cib.childOf(parent, name, id),
  };
  mergeInto(cib, target, input, live);
  return true;
}

/** How the merge writes: through the editor, or to a new subtree that is not in the CIB yet. */
interface Writer {
  /** Set these attributes, and keep the element's others. */
  set(element: Element, flat: readonly string[]): void;
  /** Called when an input comment already exists. */
  found(parent: Element): void;
  put<T extends Node>(parent: Element, node: T): T;
  child(parent: Element, name: string, id: string): Element | undefined;
}

const DETACHED_WRITER: Writer = {
  set: (element, flat) => void element.flat.splice(0, element.flat.length, ...mergeAttributes(element, flat, false)),
  found() {},
  put: (parent, node) => parent.append(node),
  child: (parent, name, id) => parent.child(name, id),
};

function mergeInto(cib: Cib, target: Element, update: Element, writer: Writer): void {
  cib.chargeVisits(searches(update.flat) * target.flat.length + searches(update.children) * target.children.length);
  writer.set(target, update.flat);
  const siblings = update.children.length > INDEX_THRESHOLD ? new Siblings(target) : undefined;
  for (const child of update.children) {
    if (child.kind === 'text') continue;
    const same = siblings ? siblings.find(child) : counterpart(target, child, writer);
    if (same?.kind === 'element') mergeInto(cib, same, child as Element, writer);
    else if (same) writer.found(target);
    else {
      const node = writer.put(target, child.kind === 'element' ? mergedCopy(cib, child) : child.clone());
      siblings?.add(node);
    }
  }
}

/**
 * The child that corresponds to an input node: a comment with the same text, or the first element with the same name
 * and id. Without an id, `id-ref` is compared.
 */
function counterpart(parent: Element, model: Element | Comment, writer: Writer): Element | Comment | undefined {
  if (model.kind === 'comment') {
    const isSame = (node: Node): node is Comment => node.kind === 'comment' && equalIgnoringCase(node.text, model.text);
    return parent.children.find(isSame);
  }
  if (model.id !== undefined) return writer.child(parent, model.name, model.id);
  const reference = model.get('id-ref');
  if (reference === undefined) return parent.child(model.name);
  for (const child of parent.elements(model.name)) if (child.get('id-ref') === reference) return child;
  return undefined;
}

/** An index that replaces `counterpart` when there are many children. */
class Siblings {
  private readonly first = new Map<string, Element | Comment>();

  constructor(parent: Element) {
    for (const child of parent.children) this.add(child);
  }

  add(node: Node): void {
    if (node.kind === 'text') return;
    for (const key of keysOf(node)) if (!this.first.has(key)) this.first.set(key, node);
  }

  /** Looks up the most specific key, which is the last. */
  find(model: Element | Comment): Element | Comment | undefined {
    return this.first.get(keysOf(model).at(-1) as string);
  }
}

/** Names contain no spaces, so keys of different kinds cannot collide. */
function keysOf(node: Element | Comment): string[] {
  if (node.kind === 'comment') return [`comment  ${foldCase(node.text)}`];
  const reference = node.get('id-ref');
  return [
    node.name,
    ...(reference === undefined ? [] : [`${node.name} ref ${reference}`]),
    ...(node.id === undefined ? [] : [`${node.name} id ${node.id}`]),
  ];
}

/** Copy an input element, merging its duplicate children. */
function mergedCopy(cib: Cib, model: Element): Element {
  const copy = new Element(model.name);
  mergeInto(cib, copy, model, DETACHED_WRITER);
  return copy;
}

/** An element's attributes after an update. Existing ones keep their position, and new ones are appended. */
function mergeAttributes(element: Element, flat: readonly string[], scores: boolean): string[] {
  if (element.flat.length === 0) return flat.slice();
  const result = element.flat.slice();
  // Linear searches would be too slow for many attributes.
  const indexByName =
    flat.length > INDEX_THRESHOLD ? new Map(result.flatMap((name, i) => (i % 2 === 0 ? [[name, i]] : []))) : undefined;
  for (let i = 0; i < flat.length; i += 2) {
    const name = flat[i] as string;
    const value = scores ? applyScoreUpdate(element, name, flat[i + 1] as string) : (flat[i + 1] as string);
    // Updates usually list attributes in the existing order.
    const at = result[i] === name ? i : indexByName ? (indexByName.get(name) ?? -1) : indexOfName(result, name);
    if (at >= 0) result[at + 1] = value;
    else {
      indexByName?.set(name, result.length);
      result.push(name, value);
    }
  }
  return result;
}

const INDEX_THRESHOLD = 40;

/** The number of linear searches needed to merge a list, for the work budget. */
const searches = ({ length }: readonly unknown[]): number => 1 + Math.min(length, INDEX_THRESHOLD);

function indexOfName(flat: readonly string[], name: string): number {
  for (let i = 0; i < flat.length; i += 2) if (flat[i] === name) return i;
  return -1;
}

/** An attribute's new value: `name++` and `name+=N` add to an existing score. */
export function applyScoreUpdate(element: Element, name: string, value: string): string {
  const old = element.get(name);
  if (old === undefined || old === value || !value.startsWith(name)) return value;
  const operator = value.slice(name.length, name.length + 2);
  if (operator !== '++' && operator !== '+=') return value;
  const addend = operator === '++' ? 1 : (parseScore(value.slice(name.length + 2)) ?? 0);
  return String(addScores(parseScore(old) ?? 0, addend));
}
