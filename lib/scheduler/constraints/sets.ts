import { ruleContext } from '../../../cib/cluster/context.js';
import { configError } from '../../../cib/cluster/log.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { resolveReference } from '../../../cib/rules/reference.js';
import { Element } from '../../../cib/xml/element.js';
import { constrained, constrainedOrTag, isTag } from './lookup.js';

/** A constraint attribute that names a resource. If it names a tag or template, a resource set replaces it. */
export interface ResourceReference {
  readonly attribute: string;
  /** A related attribute that moves to the new set: its name in the constraint, and its name in the set. */
  readonly moved?: readonly [from: string, to: string] | undefined;
}

/**
 * Expands templates and tags into their resources. In a set, each becomes a list of references; in an
 * attribute, it becomes an unordered set. Returns the constraint itself if there is nothing to
 * expand, and undefined if it is invalid.
 * @param pair if one reference becomes a set, convert the other too
 */
export function expandTags(
  cluster: Cluster,
  constraint: Element,
  places: readonly ResourceReference[],
  pair: boolean,
): Element | undefined {
  const sets = expandSets(cluster, constraint);
  if (sets) return sets;
  const named = places.map((place) => ({ ...place, id: constraint.get(place.attribute) }));
  if (named.some(({ id }) => id === undefined)) return constraint;
  let tags = 0;
  for (const { id } of named) {
    const found = constrainedOrTag(cluster, id);
    if (!found) {
      const text = `Ignoring constraint '${constraint.id}' because '${id}' is not a valid resource or tag`;
      configError(cluster, SOURCES[constraint.name] ?? '', text, { code: 'constraint-ignored', word: id });
      return undefined;
    }
    if (isTag(found)) tags++;
  }
  if (tags === 0) return constraint;
  if (constraint.name === 'rsc_colocation' && tags > 1) {
    const text = `Ignoring constraint '${constraint.id}' because two templates or tags cannot be colocated`;
    configError(cluster, 'unpack_colocation_tags', text, { code: 'constraint-ignored' });
    return undefined;
  }
  const expanded = constraint.clone();
  for (const place of named) replaceBySet(cluster, expanded, place, pair);
  return expanded;
}

const SOURCES: Readonly<Record<string, string>> = {
  rsc_location: 'unpack_location_tags',
  rsc_colocation: 'unpack_colocation_tags',
  rsc_order: 'unpack_order_tags',
  rsc_ticket: 'unpack_rsc_ticket_tags',
};

function replaceBySet(
  cluster: Cluster,
  constraint: Element,
  place: ResourceReference & { id: string | undefined },
  pair: boolean,
): void {
  const { attribute, moved, id = '' } = place;
  const found = constrainedOrTag(cluster, id);
  if (!found || (!isTag(found) && !pair)) return;
  const set = constraint.append(new Element('resource_set', { id }));
  for (const member of isTag(found) ? found.members : [id]) set.append(new Element('resource_ref', { id: member }));
  if (isTag(found)) set.set('sequential', 'false');
  constraint.unset(attribute);
  const value = moved && constraint.get(moved[0]);
  if (value === undefined || !moved) return;
  set.set(moved[1], value);
  constraint.unset(moved[0]);
}

/** A copy with the tags and templates in resource sets expanded; undefined if there are none, or one is not valid. */
function expandSets(cluster: Cluster, constraint: Element): Element | undefined {
  if (!constraint.child('resource_set')) return undefined;
  const copy = constraint.clone();
  let any = false;
  for (const set of copy.elements('resource_set')) {
    for (const reference of [...set.elements('resource_ref')]) {
      const found = constrainedOrTag(cluster, reference.id);
      if (!found) {
        const text = `Ignoring resource sets for constraint '${constraint.id}' because '${reference.id}' is not a valid resource or tag`;
        configError(cluster, 'pcmk__expand_tags_in_sets', text, { code: 'constraint-ignored', word: reference.id });
        return undefined;
      }
      if (!isTag(found)) continue;
      any = true;
      const position = set.children.indexOf(reference);
      reference.remove();
      const members = found.members.map((id) => new Element('resource_ref', { id }));
      for (const member of members) member.parent = set;
      set.children.splice(position, 0, ...members);
    }
  }
  return any ? copy : undefined;
}

/**
 * Yields a constraint's resource sets, resolving `id-ref`. A dangling reference yields undefined and ends.
 * As in Pacemaker, iteration continues with the siblings of a referenced set.
 */
export function* setsOf(cluster: Cluster, constraint: Element): IterableIterator<Element | undefined> {
  const seen = new Set<Element>();
  let set = constraint.child('resource_set');
  while (set && !seen.has(set)) {
    seen.add(set);
    const resolved = resolveReference(set, ruleContext(cluster));
    yield resolved;
    if (!resolved) return;
    seen.add(resolved);
    set = nextSet(resolved);
  }
}

/** The sets without their leaving members, and without those that this leaves empty. */
export function* remainingSetsOf(cluster: Cluster, constraint: Element): IterableIterator<Element | undefined> {
  const isLeaving = ({ id }: Element): boolean => constrained(cluster, id)?.leaving === true;
  for (const set of setsOf(cluster, constraint)) {
    const copy = set?.elements('resource_ref').some(isLeaving) ? set.clone() : undefined;
    for (const member of copy?.elements('resource_ref').filter(isLeaving) ?? []) member.remove();
    if (!copy || copy.child('resource_ref')) yield copy ?? set;
  }
}

function nextSet(set: Element): Element | undefined {
  const siblings = set.parent?.children ?? [];
  for (let i = siblings.indexOf(set) + 1; i < siblings.length; i++) {
    const sibling = siblings[i];
    if (sibling?.kind === 'element' && sibling.name === 'resource_set') return sibling;
  }
  return undefined;
}
