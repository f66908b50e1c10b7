/** An earlier configuration, with the state that the cluster and its agents have written since. */
import { withoutStaleHolds } from '../../cib/merge/holds.js';
import type { Renames } from '../../cib/merge/recorded.js';
import { sectionEntries, sectionIn } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { NODE, PRIMITIVE, PROPERTY } from '../../lib/editing/objects.js';
import { Configuration, editable } from '../../lib/editing/workspace.js';
import {
  clusterState,
  hasMaintained,
  isAgentConstraint,
  keepMaintained,
  knownState,
  type Ownership,
  possibleState,
} from './maintained.js';

export interface Restored {
  readonly cib: Element;
  /** The nodes, constraints and attributes that stay as they are now. */
  readonly kept: readonly string[];
}

/**
 * @param renames from the current ids to the past ones
 * @param isByTool whether `crm_attribute`, which agents use, has written this attribute since
 */
export function restored(
  current: Element,
  past: Element,
  renames: Renames,
  isByTool: (pair: Element) => boolean,
): Restored {
  const root = current.cloneShallow();
  root.children.push(...withoutStaleHolds(past, current).elements('configuration'));
  const cib = editable(current, root);
  const now = new Configuration(current);
  const known = knownState(now);
  const possible = possibleState(now);
  const ownerOf: Ownership = (pair) =>
    known(pair) || clusterState(pair) || (possible(pair) && isByTool(pair)) ? 'agent' : undefined;
  const kept = [
    ...keepMembers(now, cib),
    ...keepAgentConstraints(now, cib, renames),
    ...keepAttributes(now, cib, ownerOf),
  ];
  return { cib, kept: [...new Set(kept)] };
}

const membersOf = (configuration: Configuration): Element[] =>
  configuration
    .ofKind(NODE.name)
    .map(({ element }) => element)
    .filter((node) => node.get('type') !== 'remote');

/** A node that has left must not come back, because it would be fenced. One that has joined stays. */
function keepMembers(now: Configuration, cib: Element): string[] {
  const present = membersOf(now);
  const past = membersOf(new Configuration(cib));
  const isIn = (nodes: readonly Element[], node: Element): boolean => nodes.some(({ id }) => id === node.id);
  const left = past.filter((node) => !isIn(present, node));
  const joined = present.filter((node) => !isIn(past, node));
  for (const node of left) node.remove();
  for (const node of joined) sectionIn(cib, 'nodes')?.append(node.clone());
  for (const node of present)
    sectionIn(cib, 'nodes')
      ?.child('node', node.id)
      ?.set('uname', node.get('uname') ?? '');
  return left.length + joined.length > 0 ? ['the list of nodes'] : [];
}

/** A resource that comes back has no newer state, so it gets its earlier constraints. */
function keepAgentConstraints(now: Configuration, cib: Element, renames: Renames): string[] {
  const section = sectionIn(cib, 'constraints');
  const then = new Configuration(cib);
  const pastIds = new Map(now.objects.map(({ id }) => [id, renames.find(([from]) => from === id)?.[1] ?? id]));
  const surviving = new Set(pastIds.values());
  const past = (section?.elements() ?? []).filter(
    (each) => isAgentConstraint(each) && surviving.has(each.get('rsc') ?? ''),
  );
  const present = sectionEntries(now.cib, 'constraints')
    .filter(isAgentConstraint)
    .map((each) => each.clone().set('rsc', pastIds.get(each.get('rsc') ?? '') ?? ''))
    .filter((each) => then.find(each.get('rsc') ?? ''));
  for (const constraint of past) constraint.remove();
  for (const constraint of present) section?.append(constraint);
  const idsOnlyIn = (some: Element[], others: Element[]) =>
    some.flatMap(({ id = '' }) => (others.some((other) => other.id === id) ? [] : id));
  return [...idsOnlyIn(past, present), ...idsOnlyIn(present, past)];
}

function keepAttributes(now: Configuration, cib: Element, ownerOf: Ownership): string[] {
  const then = new Configuration(cib);
  const pastSets = then.ofKind(PROPERTY.name).filter(({ id }) => !now.find(id));
  const kept = pastSets.flatMap(({ element }) => keepMaintained(element.cloneShallow(), element, ownerOf));
  for (const { kind, id, element } of [NODE, PROPERTY, PRIMITIVE].flatMap(({ name }) => now.ofKind(name))) {
    const past = kind === NODE ? then.findNode(id) : then.find(id);
    // A remote node has no element until it gets an attribute.
    const mayBeAdded = kind === PROPERTY || (kind === NODE && then.isNode(element.get('uname') ?? ''));
    const added = () =>
      mayBeAdded && hasMaintained(element, ownerOf)
        ? sectionIn(cib, kind.section)?.append(element.cloneShallow())
        : undefined;
    const target = past?.kind === kind ? past.element : added();
    if (target) kept.push(...keepMaintained(element, target, ownerOf));
  }
  return kept;
}
