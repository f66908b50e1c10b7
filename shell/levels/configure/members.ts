/** Adds and removes the members of tags and resource sets, and fencing levels. */
import { RESOURCES_AND_TEMPLATES } from '../../../cib/document/elements.js';
import { dropReference, hasNoEffect, isTagOrTemplate } from '../../../cib/references/constraints.js';
import { CibError } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import { Element, positionOf } from '../../../cib/xml/element.js';
import { HIGHEST_LEVEL } from '../../../lib/clients/fencer/fencer.js';
import { constraintsOn } from '../../../lib/editing/edits.js';
import { FENCING_TOPOLOGY, noSuchObject, withIds } from '../../../lib/editing/objects.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { parseTarget, targetOf } from '../../syntax/kinds/fencing_topology.js';

export interface MemberEdit {
  readonly action: 'add' | 'remove';
  readonly item: string;
  readonly place: { readonly where: 'after' | 'before'; readonly member: string } | undefined;
}

const missing = (text: string): CibError => new CibError('ENXIO', text);
const invalid = (text: string): CibError => new CibError('EINVAL', text);

/** The edit is not needed, which is no failure. */
const holds = (text: string): CibError => new CibError('already', text);

/** Inserts or moves a member next to a sibling, or to the end. */
export function placeMember(
  editor: ConfigurationEditor,
  list: Element,
  member: Element,
  sibling: Element | undefined,
  where: 'after' | 'before' | undefined,
): void {
  if (member === sibling) throw invalid(`cannot place ${member.id} relative to itself: name another member`);
  if (member.parent === list) editor.detach(member);
  editor.insert(list, member, sibling && positionOf(sibling) + (where === 'after' ? 1 : 0));
}

const PLAIN_ORDER = ['first', 'then', 'first-action', 'then-action'];
const ANY_ORDER = ['id', 'kind', 'score', 'symmetrical'];

/** Converts an order of two resources to one sequential set, unless that would change its meaning. */
function convertToSet(editor: ConfigurationEditor, order: Element): void {
  const [first = '', then = '', action, thenAction = action] = PLAIN_ORDER.map((name) => order.get(name));
  if ((action ?? 'start') !== (thenAction ?? 'start') || first === then) return;
  if ([...order.attributes()].some(([name]) => ![...PLAIN_ORDER, ...ANY_ORDER].includes(name))) return;
  // A set would order the resources of a tag among themselves, and ignores clone-min.
  if (isTagOrTemplate(editor, first) || isTagOrTemplate(editor, then)) return;
  const leader = editor.findResource(first)?.element;
  if (!leader || resourceView(leader).meta.get('clone-min').definitions.length > 0) return;
  const references = [first, then].map((id) => new Element('resource_ref', { id }));
  const set = new Element('resource_set', action ? { action } : {}, references);
  for (const name of PLAIN_ORDER) editor.set(order, name, undefined);
  editor.insert(order, withIds(editor, set, order.id as string));
}

/**
 * @param owner a tag or a constraint
 * @returns warnings
 */
export function editReferences(
  editor: ConfigurationEditor,
  owner: Element,
  { action, item, place }: MemberEdit,
): string[] {
  if (action === 'add' && owner.has('first')) convertToSet(editor, owner);
  const isTag = owner.name === 'tag';
  const [lists, name] = isTag ? [[owner], 'obj_ref'] : [owner.elements('resource_set'), 'resource_ref'];
  if (lists.every((list) => list.has('id-ref')))
    throw invalid(`${owner.id} has no resource set of its own: use \`edit ${owner.id}\``);
  const referencesTo = (id: string): Element[] =>
    lists.flatMap((list) => list.elements(name)).filter((each) => each.id === id);
  if (action === 'remove') {
    const references = referencesTo(item);
    if (references.length === 0)
      throw (editor.findResource(item) ? holds : missing)(`${item} is not member of ${owner.id}`);
    for (const reference of references) {
      if (isTag) editor.detach(reference);
      else dropReference(editor, reference);
    }
    if (isTag ? !owner.child(name) : hasNoEffect(editor, owner))
      throw invalid(`${owner.id} would have no effect without ${item}: use \`delete ${owner.id}\``);
    const lost = isTag ? constraintsOn(editor, owner.id as string).map(({ id }) => id) : [];
    return lost.length > 0
      ? [`${item} is no longer constrained by ${lost.join(', ')} through the tag ${owner.id}`]
      : [];
  }
  const added = editor.findResource(item)?.element;
  if (!added) throw noSuchObject(item);
  if (!RESOURCES_AND_TEMPLATES.has(added.name) && (isTag || added.name !== 'tag'))
    throw invalid(`${item} is not a resource`);
  const [sibling, second] = place ? referencesTo(place.member) : [];
  if (place && !sibling) throw missing(`${place.member} is not member of ${owner.id}`);
  const [present] = referencesTo(item);
  if (present && present.parent !== sibling?.parent)
    throw (place ? invalid : holds)(`${item} is already a member of ${owner.id}`);
  if (second || (!sibling && lists.length > 1))
    throw invalid(`${owner.id} has several sets: add \`after\` or \`before\` and a member that is in only one of them`);
  const reference = present ?? new Element(name, { id: item });
  placeMember(editor, (sibling?.parent ?? lists[0]) as Element, reference, sibling, place?.where);
  return [];
}

const indexOf = (level: Element | undefined): number => Number(level?.get('index') ?? 0);

/** A level is named by its devices, as in the statement. Indexes without gaps stay without gaps. */
export function editLevels(editor: ConfigurationEditor, given: string, { action, item, place }: MemberEdit): void {
  const node = editor.nodeName(given.replace(/:$/, ''));
  const attributes = node === undefined ? parseTarget(given) : { target: node };
  const isUnknownNode = node === undefined && attributes !== undefined && 'target' in attributes;
  if (!attributes || (action === 'add' && isUnknownNode))
    throw invalid(`invalid target '${given}': expected a node, pattern:<regex> or attr:<name>=<value>`);
  const level = new Element('fencing-level', attributes);
  const keyOf = (each: Element): string | undefined => each.get('target')?.toLowerCase() ?? targetOf(each);
  const topology = editor.section(FENCING_TOPOLOGY.element);
  const levels = topology.elements().filter((each) => keyOf(each) === keyOf(level));
  levels.sort((a, b) => indexOf(a) - indexOf(b));
  const devices = levels.map((each) => each.get('devices'));
  const rankOf = (wanted: string, problem = missing): number => {
    if (devices.includes(wanted)) return devices.indexOf(wanted);
    throw problem(`${node ?? given} has no fencing level ${wanted} (its levels: ${devices.join(' ') || 'none'})`);
  };
  const stranger = item.split(',').find((id) => {
    const device = editor.findResource(id)?.element;
    return device?.name !== 'primitive' || !resourceView(device).isFenceDevice;
  });
  if (action === 'remove') {
    const removed = rankOf(item, isUnknownNode || stranger !== undefined ? missing : holds);
    if (levels.every((each, at) => indexOf(each) === at + 1))
      for (const later of levels.slice(removed + 1)) editor.set(later, 'index', String(indexOf(later) - 1));
    editor.detach(levels[removed] as Element);
    if (topology.child(level.name)) return;
    editor.detach(topology);
    editor.markRemoved(FENCING_TOPOLOGY.name);
    return;
  }
  const rank = place ? rankOf(place.member) + (place.where === 'after' ? 1 : 0) : levels.length;
  if (devices.includes(item)) {
    const isInPlace = !place || devices[place.where === 'after' ? rank : rank - 1] === item;
    throw (isInPlace ? holds : invalid)(`${node ?? given} already has the fencing level ${item}`);
  }
  if (stranger !== undefined) throw invalid(`'${stranger}' is not a fence device`);
  const previous = levels[rank - 1];
  const next = levels[rank];
  let index = indexOf(previous) + 1;
  level.set('index', String(index)).set('devices', item);
  editor.insert(
    topology,
    withIds(editor, level, 'fencing'),
    next ? positionOf(next) : previous && positionOf(previous) + 1,
  );
  for (const later of levels.slice(rank)) if (indexOf(later) <= index) editor.set(later, 'index', String(++index));
  if (index > HIGHEST_LEVEL) throw invalid(`cannot add a fencing level: the highest index is ${HIGHEST_LEVEL}`);
}
