/** Divides a configuration into the parts that references tie together, so that the scheduler can run on a few. */

import { SUBJECT_ATTRIBUTES } from '../view/view.js';
import { type Element, equal } from '../xml/element.js';
import { withoutInstance } from './find.js';

const SECTIONS: ReadonlySet<string> = new Set(['resources', 'constraints', 'tags']);
const IRRELEVANT: ReadonlySet<string> = new Set(['acls', 'alerts']);
/** Attributes that hold an ID: the element's own, or that of another. */
const ID_ATTRIBUTES: ReadonlySet<string> = new Set(['id', 'id-ref', 'template', ...SUBJECT_ATTRIBUTES]);

const sectionsOf = (cib: Element): Element[] => cib.child('configuration')?.elements() ?? [];

const objectsOf = (cib: Element): Element[] =>
  sectionsOf(cib).flatMap((section) => (SECTIONS.has(section.name) ? section.elements() : []));

/** Whether a rule reads the promotion score or the failures of a resource. */
export const readsResourceState = (element: Element): boolean =>
  /^(?:master|fail-count|last-failure)-/.test(element.get('attribute') ?? element.get('score-attribute') ?? '');

/** Whether an element provides fencing, a node or a node attribute, or can refer to any resource. */
const affectsAll = (element: Element): boolean =>
  element.name === 'nvpair'
    ? element.get('name') === 'remote-node'
    : element.name === 'bundle' ||
      element.get('class') === 'stonith' ||
      ['remote', 'ping', 'attribute'].includes(element.get('type') ?? '') ||
      readsResourceState(element) ||
      element.has('rsc-pattern');

function collectIds(element: Element, found: string[] = []): string[] {
  const { flat } = element;
  for (let at = 0; at < flat.length; at += 2)
    if (ID_ATTRIBUTES.has(flat[at] as string)) found.push(flat[at + 1] as string);
  if (element.get('name') === 'container') found.push(element.get('value') ?? '');
  for (const child of element.children) if (child.kind === 'element') collectIds(child, found);
  return found;
}

/** @returns a function that computes the transitive closure of some objects over ID references, in both directions */
function referenceClosure(all: readonly Element[]): (objects: readonly Element[]) => Element[] {
  const users = new Map<string, Element[]>();
  for (const object of all)
    for (const id of collectIds(object)) if (!users.get(id)?.push(object)) users.set(id, [object]);
  return (objects) => {
    const found = new Set(objects);
    const ids = new Set(objects.flatMap((object) => collectIds(object)));
    for (const id of ids) {
      for (const user of users.get(id) ?? []) {
        if (!found.has(user)) for (const next of collectIds(user)) ids.add(next);
        found.add(user);
      }
    }
    return [...found];
  };
}

/**
 * The IDs in the changed objects, in the objects that all others rely on, and in whatever is tied to those. The caller
 * has to rule out placement by utilization, which ties all resources together.
 * @returns undefined if the change can affect any resource
 */
export function relatedIds(before: Element, after: Element): ReadonlySet<string> | undefined {
  const [earlier = [], later = []] = [before, after].map((cib) =>
    sectionsOf(cib).filter(({ name }) => !SECTIONS.has(name) && !IRRELEVANT.has(name)),
  );
  if (earlier.length !== later.length || earlier.some((section, at) => !equal(section, later[at] as Element)))
    return undefined;
  const replaced = new Map(objectsOf(before).map((object) => [object.id, object]));
  const current = objectsOf(after);
  const added = current.filter((object) => {
    const old = replaced.get(object.id);
    return !(old && equal(old, object) && replaced.delete(object.id));
  });
  const all = [...current, ...replaced.values()];
  const closureOf = referenceClosure(all);
  const changed = closureOf([...added, ...replaced.values()]);
  if (changed.some((object) => object.some(affectsAll))) return undefined;
  const shared = closureOf([...later, ...all.filter((object) => object.some(affectsAll))]);
  return new Set([...changed, ...shared].flatMap((object) => collectIds(object)));
}

/** The top-level resources, templates, constraints and tags that refer to each other. */
export type Part = readonly Element[];

/** The shared objects, which can affect any resource, and the mutually independent parts of the rest. */
export class Parts {
  readonly shared: Part;
  readonly independent: readonly Part[];
  private readonly byId = new Map<string, Part>();
  /** For each list in the CIB, the positions of each part's entries. */
  private readonly lists = new Map<Element, Map<Part, number[]>>();
  private readonly readsState: boolean;

  /** @param cib must not change while this is in use */
  constructor(private readonly cib: Element) {
    const all = objectsOf(cib);
    const closureOf = referenceClosure(all);
    const remaining = new Set(all);
    const extract = (objects: readonly Element[]): Part => {
      const part = closureOf(objects);
      for (const object of part) {
        remaining.delete(object);
        for (const id of collectIds(object)) this.byId.set(id, part);
      }
      return part;
    };
    const settings = sectionsOf(cib).filter(({ name }) => !SECTIONS.has(name) && !IRRELEVANT.has(name));
    this.shared = extract([...settings, ...all.filter((object) => object.some(affectsAll))]);
    this.independent = Array.from(remaining.values(), (object) => extract([object]));
    this.readsState = this.shared.some((object) => object.some(readsResourceState));
  }

  /** What is not configured, such as an orphan or the replica of a bundle, counts as shared. */
  partOf(id: string | undefined): Part {
    return this.byId.get(withoutInstance(id ?? '')) ?? this.shared;
  }

  /**
   * The CIB with only the shared objects and these parts, and their status. It shares elements with the whole.
   * @param cib has the same configuration, and perhaps another status
   */
  view(chosen: Iterable<Part>, cib = this.cib): Element {
    const parts = [...new Set([this.shared, ...chosen])];
    const copyOf = (element: Element, isInStatus: boolean): Element => {
      const copy = element.cloneShallow();
      const list = this.listIn(element, isInStatus, !isInStatus || cib === this.cib);
      if (!list)
        for (const child of element.elements()) copy.append(copyOf(child, isInStatus || child.name === 'status'));
      const positions = parts.flatMap((part) => list?.get(part) ?? []).sort((a, b) => a - b);
      for (const at of positions) copy.children.push(element.children[at] as Element);
      return copy;
    };
    return copyOf(cib, false);
  }

  private listIn(
    element: Element,
    isInStatus: boolean,
    isFixed: boolean,
  ): ReadonlyMap<Part, readonly number[]> | undefined {
    const hasScores = isInStatus && element.name === 'instance_attributes' && !this.readsState;
    if (!hasScores && !SECTIONS.has(element.name) && element.name !== 'lrm_resources') return undefined;
    const known = this.lists.get(element);
    if (known) return known;
    const list = new Map<Part, number[]>();
    for (const [at, child] of element.children.entries()) {
      if (child.kind !== 'element') continue;
      const part = this.partOf(hasScores ? /^master-(.*)/.exec(child.get('name') ?? '')?.[1] : child.id);
      if (!list.get(part)?.push(at)) list.set(part, [at]);
    }
    if (isFixed) this.lists.set(element, list);
    return list;
  }
}
