/** Adds the copies of resources to a configuration. */

import { ATTRIBUTE_SETS, RESOURCES } from '../../../../cib/document/elements.js';
import { resourcesOf } from '../../../../cib/references/constraints.js';
import { rewrite } from '../../../../cib/references/names.js';
import { isReferable } from '../../../../cib/references/tree.js';
import { CibError } from '../../../../cib/result/error.js';
import { nameOfPair, resourceView } from '../../../../cib/view/view.js';
import { Element } from '../../../../cib/xml/element.js';
import { freeId, guardId, probingLocations, setAttribute } from '../../../../lib/editing/edits.js';
import { enclosingObject, isValidId, noSuchObject, withIds } from '../../../../lib/editing/objects.js';
import type { Configuration, ConfigurationEditor } from '../../../../lib/editing/workspace.js';
import { knownState } from '../../../plan/maintained.js';
import { OF_RESOURCE } from '../../../plan/operations.js';
import { type Copying, constraintsFor, type Original, type Pair } from './constraints.js';
import { idReplacer, namesIn, stemsOf } from './ids.js';
import { reportNodes } from './links.js';

const TRACE_PARAMETERS = ['trace_ra', 'trace_dir'];

/** @returns the ids of the new objects */
export function stageCopies(editor: ConfigurationEditor, pairs: readonly Pair[], say: Copying['say']): string[] {
  const originals = pairs.map((pair) => originalOf(editor, pair));
  const names = new Map<string, string>();
  const guests = new Map<string, string>();
  for (const original of originals) reserveNames(editor, original, names, guests);
  const copying: Copying = { configuration: editor, originals, names, say };
  const copies = originals.map(({ element }) => withoutState(editor, element));
  const constraints = constraintsFor(copying);
  for (const original of originals) {
    reportMemberships(copying, original);
    reportNodes(copying, original.element);
  }
  renameParts(editor, copying, guests, [...copies, ...constraints]);
  constraints.push(...pairs.map(({ to }) => guardOf(editor, to)));
  for (const copy of copies) editor.insert(editor.section('resources'), copy);
  for (const constraint of constraints) editor.insert(editor.section('constraints'), constraint);
  for (const copy of copies) {
    for (const text of sharedState(copy)) say('warning', text);
    // No commit accepts a managed copy that is probed.
    if (probingLocations(editor, resourceView(copy)).length === 0) continue;
    setAttribute(copy, 'meta_attributes', ['is-managed', 'false'], editor.ids, undefined, editor);
    const id = copy.id as string;
    const advice = `once it has its own values, run \`resource refresh ${id}\`, delete ${guardId(id)} and run \`resource manage ${id}\``;
    say('warning', `${id} is unmanaged, because resource-discovery=exclusive has it probed: ${advice}`);
  }
  return [...names.values(), ...constraints.map(({ id }) => id as string)];
}

function originalOf(configuration: Configuration, pair: Pair): Original {
  const element = configuration.find(pair.from)?.element;
  if (!element) throw noSuchObject(pair.from);
  if (!RESOURCES.has(element.name))
    throw new CibError('EINVAL', `cannot copy ${pair.from}: expected a primitive, group, clone or bundle`);
  const resources = resourceView(element).within();
  return { ...pair, element, ids: resources.map(({ id }) => id) };
}

/** Adds the new ids of a resource and its members to `names`, and the new names of their guest nodes to `guests`. */
function reserveNames(
  editor: ConfigurationEditor,
  { from, to, element }: Original,
  names: Map<string, string>,
  guests: Map<string, string>,
): void {
  const stems = stemsOf(from, to);
  const memberId = idReplacer(new Map([stems, [from, to]]), stems[1]);
  const reserve = (id: string): string => {
    if (!isValidId(id)) throw new CibError('EINVAL', `${id}: invalid object id`, { object: id });
    if (editor.ids.has(id) || editor.isNode(id))
      throw new CibError('EINVAL', `cannot copy ${from} to ${to}: the id ${id} is already in use`);
    editor.ids.add(id);
    return id;
  };
  for (const { id, guestNode } of resourceView(element).within()) {
    if (names.has(id)) throw new CibError('EINVAL', `cannot copy ${id} twice in one command`);
    names.set(id, reserve(memberId(id)));
    if (guestNode) guests.set(guestNode, reserve(memberId(guestNode)));
  }
  reserve(guardId(to));
}

/** Gives the parts of detached resources and constraints their new ids, and points their references at the copies. */
function renameParts(
  editor: ConfigurationEditor,
  { originals, names }: Copying,
  guests: ReadonlyMap<string, string>,
  entries: readonly Element[],
): void {
  const { ids } = editor;
  const renamed = new Map(names);
  const allStems = originals.map(({ from, to }) => stemsOf(from, to));
  for (const entry of entries) {
    const named = RESOURCES.has(entry.name) ? [entry.id as string] : resourcesOf(entry);
    const stems = allStems[originals.findIndex((each) => each.ids.some((id) => named.includes(id)))] as [
      string,
      string,
    ];
    const shared = RESOURCES.has(entry.name) ? [] : namesIn(editor, entry);
    const kept = shared.filter((name) => !names.has(name) && !guests.has(name));
    const partId = idReplacer(new Map([...allStems, stems, ...names]), stems[1], kept);
    for (const part of [...entry.walk()].filter(isReferable)) {
      const old = part.id as string;
      const id = names.get(old) ?? freeId(partId(old), ids);
      renamed.set(old, id);
      part.set('id', id);
    }
  }
  for (const part of entries.flatMap((each) => [...each.walk()]))
    rewrite(part, (name, kind) => (kind === 'node' ? guests : renamed).get(name) ?? name);
}

/**
 * target-role=Stopped would not do: a probe of the copy would find the original's address or process, and the cluster
 * would stop that.
 */
function guardOf(configuration: Configuration, rsc: string): Element {
  const id = guardId(rsc);
  const anyNode = new Element('expression', { operation: 'defined', attribute: '#uname' });
  const rule = withIds(configuration, new Element('rule', { score: '-INFINITY' }, [anyNode]), id);
  return new Element('rsc_location', { id, rsc, 'resource-discovery': 'never' }, [rule]);
}

/** A clone of the element without the pairs that operators' commands and agents write. A set with a rule is policy. */
function withoutState(configuration: Configuration, original: Element): Element {
  const ownerOf = knownState(configuration);
  const isState = (pair: Element): boolean => {
    const set = pair.parent as Element;
    const name = nameOfPair(pair) ?? '';
    if (set.child('rule')) return false;
    if (set.name === 'meta_attributes') return OF_RESOURCE.some((each) => each.name === name);
    return TRACE_PARAMETERS.includes(name) || ownerOf(pair) !== undefined;
  };
  const copy = original.clone();
  const parts = [...copy.walk()];
  for (const [at, part] of [...original.walk()].entries())
    if (part.name === 'nvpair' && isState(part)) parts[at]?.remove();
  for (const part of parts) {
    const isEmptySet = ATTRIBUTE_SETS.has(part.name) && part.children.length === 0;
    if (isEmptySet && part.id !== undefined && configuration.referrersOf(part.id).length === 0) part.remove();
  }
  return copy;
}

const sharedState = (copy: Element): string[] =>
  resourceView(copy)
    .within()
    .flatMap((resource) =>
      [...new Set(OF_RESOURCE.map(({ name }) => name))]
        .filter((name) => resource.local('meta_attributes').usual(name) !== undefined)
        .map((name) => `${name} is still set for ${resource.id}, by a template or set that it shares`),
    );

function reportMemberships({ configuration, say }: Copying, original: Original): void {
  const { to } = original;
  const resource = resourceView(original.element);
  const usersOf = (id: string) => configuration.referrersOf(id).flatMap((each) => enclosingObject(each) ?? []);
  const lists = original.ids.flatMap(usersOf).filter(({ kind }) => kind.section !== 'constraints');
  const ids = new Set([...(resource.parent ? [resource.parent] : []), ...lists].map(({ id }) => id));
  if (ids.size > 0) say('info', `${to} is not added to ${[...ids].join(', ')}`);
  for (const id of new Set(resource.parent ? [resource.parent.id, resource.top.id] : [])) {
    const omitted = usersOf(id).flatMap((each) => (each.kind.section === 'constraints' ? each.id : []));
    if (omitted.length > 0) say('warning', `the constraints of ${id} are not copied: ${omitted.join(', ')}`);
  }
  for (const template of new Set(resource.within().flatMap((each) => each.template?.id ?? [])))
    for (const { id, kind } of usersOf(template))
      if (kind.section === 'constraints')
        say(
          'warning',
          `${id} also applies to ${to}, through the template ${template}; whatever it makes depend on ${to} stops until that runs`,
        );
}
