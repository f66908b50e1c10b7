import { Element, type Node } from '../../xml/element.js';
import { mapAttributes, type Rewriter } from '../rewrite.js';
import type { ReportChange } from '../step.js';
import { commentsBefore, hasPair, hasRule, rewriteSet, unconditional } from './nvset.js';
import { announce, find, type Replacement, type ReplacementTable } from './replacements.js';
import { OPERATION_META, OPERATION_PARAMETERS } from './retired.js';

/** The replacement for an operation's option, which depends on the operation's name. */
const retired = (table: ReplacementTable, option: string, op: Element): Replacement | undefined =>
  find(table, option, op.get('name') ?? '');

const optionOf = (pair: Element): string => pair.get('name') ?? '';

/** True if the resource sets this meta-attribute unconditionally, so a moved option must not override it. */
const ownerSets = (owner: Element, name: string): boolean =>
  unconditional(owner, 'meta_attributes').some((set) => hasPair(set, name));

/** The operations of a resource; options given as agent parameters become meta-attributes. */
export function operations(old: Element, owner: Element, rewriter: Rewriter, report: ReportChange): Element {
  const copy = rewriter.shallow(old);
  for (const child of old.children) {
    const nodes =
      child.kind === 'element' && child.name === 'op'
        ? [operation(child, owner, rewriter, report)]
        : rewriter.node(child);
    for (const node of nodes) copy.append(node);
  }
  return copy;
}

function operation(op: Element, owner: Element, rewriter: Rewriter, report: ReportChange): Element {
  reportSets(op, owner, report);
  const parameters = unconditional(op, 'instance_attributes');
  const moved = parameters.flatMap((set) => pairsToMove(set, op, owner));
  const [targetSet] = unconditional(op, 'meta_attributes');
  const copy = mapAttributes(op, (name, value) => (retired(OPERATION_META, name, op) ? undefined : [name, value]));
  for (const child of op.children) {
    for (const node of operationPart(child, op, rewriter, child === targetSet ? moved : [])) copy.append(node);
  }
  if (!targetSet && moved.length > 0) {
    copy.append(new Element('meta_attributes', { id: `_2TO3_${op.id ?? ''}-meta` }, moved));
  }
  for (const set of op.elements('instance_attributes')) {
    if (!hasRule(set)) continue;
    const pairs = pairsToMove(set, op, owner);
    if (pairs.length > 0) copy.append(asMeta(set, pairs, rewriter));
  }
  return copy;
}

function operationPart(child: Node, op: Element, rewriter: Rewriter, moved: readonly Node[]): readonly Node[] {
  if (child.kind !== 'element') return [child.clone()];
  const table = { instance_attributes: OPERATION_PARAMETERS, meta_attributes: OPERATION_META }[child.name];
  if (!table) return rewriter.node(child);
  let set = rewriteSet(child, rewriter, 'with pair', (pair) =>
    retired(table, optionOf(pair), op) ? 'dropped' : rewriter.copy(pair),
  );
  if (moved.length > 0) set ??= rewriter.shallow(child);
  for (const pair of moved) set?.append(pair);
  return set ? [set] : [];
}

/** Reports changes in this order: unconditional parameters, meta-attributes, conditional parameters. */
function reportSets(op: Element, owner: Element, report: ReportChange): void {
  const reportSet = (set: Element, table: ReplacementTable): void => {
    for (const pair of set.elements('nvpair')) {
      const replacement = retired(table, optionOf(pair), op);
      const about = `${op.id ?? ''} (rsc=${owner.id ?? ''}, meta=${set.id ?? ''})`;
      if (replacement) announce(table, about, replacement, report);
    }
  };
  const parameters = [...op.elements('instance_attributes')];
  for (const set of parameters) if (!hasRule(set)) reportSet(set, OPERATION_PARAMETERS);
  for (const set of op.elements('meta_attributes')) reportSet(set, OPERATION_META);
  for (const set of parameters) if (hasRule(set)) reportSet(set, OPERATION_PARAMETERS);
}

/** The pairs among parameters that become meta-attributes of the operation, each with its comments. */
function pairsToMove(set: Element, op: Element, owner: Element): Node[] {
  const siblings = [...op.elements('instance_attributes')];
  const later = siblings.slice(siblings.indexOf(set) + 1).filter((sibling) => !hasRule(sibling));
  const moved: Node[] = [];
  for (const pair of set.elements('nvpair')) {
    const replacement = retired(OPERATION_PARAMETERS, optionOf(pair), op);
    if (replacement?.under !== 'meta_attributes' || ownerSets(owner, optionOf(pair))) continue;
    if (later.some((sibling) => hasPair(sibling, optionOf(pair)))) continue;
    moved.push(...commentsBefore(pair), pair.cloneShallow());
  }
  return moved;
}

/** A `meta_attributes` set with the rules of `set` and the given pairs. */
function asMeta(set: Element, pairs: readonly Node[], rewriter: Rewriter): Element {
  const meta = mapAttributes(set, (name, value) => (name === 'id' ? undefined : [name, value]));
  meta.name = 'meta_attributes';
  meta.set('id', `_2TO3_${set.id ?? ''}`);
  for (const child of set.children) {
    if (child.kind === 'element' && child.name === 'nvpair') continue;
    for (const node of rewriter.node(child)) meta.append(node);
  }
  for (const pair of pairs) meta.append(pair);
  return meta;
}

const REQUIRES = 'requires';
const honoursRequires = (op: Element): boolean => retired(OPERATION_META, REQUIRES, op)?.under !== undefined;

/**
 * Converts `requires` of start and promote operations to resource meta-attributes. The order of precedence is the
 * resource's own value, operation attributes, operation meta-attributes, then operation parameters. Within each source,
 * the last value wins.
 */
export function requirements(owner: Element, rewriter: Rewriter, report: ReportChange): Element[] {
  const sections = [...owner.elements('operations')];
  for (const section of sections) for (const op of section.elements('op')) reportAttributes(op, owner, report);
  if (ownerSets(owner, REQUIRES)) return [];

  const sets: Element[] = [];
  const pairs = sections.flatMap((section) => lastAttribute(section) ?? []);
  if (pairs.length > 0) sets.push(new Element('meta_attributes', { id: `_2TO3_${owner.id ?? ''}-meta` }, pairs));
  for (const section of sections) {
    if (lastAttribute(section)) continue;
    for (const op of section.elements('op')) {
      for (const set of op.elements()) {
        const winners = requiresPairs(set, op, section);
        if (winners.length > 0) sets.push(asMeta(set, winners, rewriter));
      }
    }
  }
  return sets;
}

function reportAttributes(op: Element, owner: Element, report: ReportChange): void {
  for (const name of op.attributeNames()) {
    const replacement = retired(OPERATION_META, name, op);
    if (replacement) announce(OPERATION_META, `${op.id ?? ''} (rsc=${owner.id ?? ''})`, replacement, report);
  }
}

/** An nvpair for the last `requires` attribute of a start or promote operation. */
function lastAttribute(section: Element): Element | undefined {
  const op = [...section.elements('op')]
    .filter((candidate) => honoursRequires(candidate) && candidate.has(REQUIRES))
    .at(-1);
  const value = op?.get(REQUIRES) ?? '';
  return op && new Element('nvpair', { id: `_2TO3_${op.id ?? ''}-meta-${REQUIRES}`, name: REQUIRES, value });
}

/** The `requires` pairs of an operation's set, unless a set with higher precedence has one. */
function requiresPairs(set: Element, op: Element, section: Element): Element[] {
  const kind = set.name;
  if ((kind !== 'meta_attributes' && kind !== 'instance_attributes') || !honoursRequires(op)) return [];
  const own = [...set.elements('nvpair')].filter((pair) => optionOf(pair) === REQUIRES);
  if (own.length === 0) return [];

  const ops = [...section.elements('op')];
  const siblings = [...op.elements(kind)];
  const higherPrecedence: [Element, Element[]][] = [
    [op, siblings.slice(siblings.indexOf(set) + 1)],
    ...ops.slice(ops.indexOf(op) + 1).map((later): [Element, Element[]] => [later, [...later.elements(kind)]]),
  ];
  if (kind === 'instance_attributes') {
    higherPrecedence.push(...ops.map((any): [Element, Element[]] => [any, [...any.elements('meta_attributes')]]));
  }
  const isOverridden = higherPrecedence.some(
    ([otherOp, sets]) => honoursRequires(otherOp) && sets.some((other) => !hasRule(other) && hasPair(other, REQUIRES)),
  );
  return isOverridden ? [] : own.map((pair) => pair.cloneShallow());
}
