/** Adds the copy of a resource to a configuration. */

import { ATTRIBUTE_SETS, RESOURCES } from '../../../../cib/document/elements.js';
import { rewrite } from '../../../../cib/references/names.js';
import { isReferable } from '../../../../cib/references/tree.js';
import { CibError } from '../../../../cib/result/error.js';
import { nameOfPair, resourceView, sectionEntries } from '../../../../cib/view/view.js';
import { Element } from '../../../../cib/xml/element.js';
import { constraintsOn, freeId, guardId, setAttribute } from '../../../../lib/editing/edits.js';
import { enclosingObject, isValidId, noSuchObject, withIds } from '../../../../lib/editing/objects.js';
import type { Configuration, ConfigurationEditor } from '../../../../lib/editing/workspace.js';
import { knownState } from '../../../plan/maintained.js';
import { OF_RESOURCE } from '../../../plan/operations.js';
import { type Copying, constraintsFor, matchesPattern } from './constraints.js';
import { idReplacer, stemsOf } from './ids.js';

const TRACE_PARAMETERS = ['trace_ra', 'trace_dir'];

/** @returns the ids of the new objects */
export function stageCopy(editor: ConfigurationEditor, from: string, to: string, say: Copying['say']): string[] {
  const original = editor.find(from)?.element;
  if (!original) throw noSuchObject(from);
  if (!RESOURCES.has(original.name))
    throw new CibError('EINVAL', `cannot copy ${from}: expected a primitive, group, clone or bundle`);
  const stems = stemsOf(from, to);
  const memberId = idReplacer(new Map([stems, [from, to]]), stems[1]);
  const resources = resourceView(original).within();
  const names = new Map(resources.map(({ id }) => [id, memberId(id)]));
  const guests = resources.flatMap(({ guestNode }) => guestNode ?? []);
  const { ids } = editor;
  for (const id of [...names.values(), ...guests.map(memberId), guardId(to)]) {
    if (!isValidId(id)) throw new CibError('EINVAL', `${id}: invalid object id`, { object: id });
    if (ids.has(id) || editor.isNode(id))
      throw new CibError('EINVAL', `cannot copy ${from} to ${to}: the id ${id} is already in use`);
    ids.add(id);
  }
  const copying: Copying = { configuration: editor, from, to, names, say };
  const [copy, constraints] = [withoutState(editor, original), constraintsFor(copying)];
  reportMemberships(copying, original);
  const partId = idReplacer(new Map([stems, ...names]), stems[1]);
  const renamed = new Map(names);
  const parts = [copy, ...constraints].flatMap((each) => [...each.walk()]);
  for (const part of parts.filter(isReferable)) {
    const old = part.id as string;
    const id = names.get(old) ?? freeId(partId(old), ids);
    renamed.set(old, id);
    part.set('id', id);
  }
  const nodeName = (name: string): string => (guests.includes(name) ? memberId(name) : name);
  for (const part of parts)
    rewrite(part, (name, kind) => (kind === 'node' ? nodeName(name) : (renamed.get(name) ?? name)));
  constraints.push(guardOf(editor, to));
  editor.insert(editor.section('resources'), copy);
  for (const constraint of constraints) editor.insert(editor.section('constraints'), constraint);
  for (const text of sharedState(copy)) say('warning', text);
  if (isProbedAnyway(editor, copy)) {
    setAttribute(copy, 'meta_attributes', ['is-managed', 'false']);
    const advice = `once it has its own values, run \`resource refresh ${to}\` and \`resource manage ${to}\``;
    say('warning', `${to} is unmanaged, because resource-discovery=exclusive has it probed: ${advice}`);
  }
  return [...names.values(), ...constraints.map(({ id }) => id as string)];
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

/** `exclusive` overrides the guard's `never`. */
function isProbedAnyway(editor: ConfigurationEditor, copy: Element): boolean {
  const ids = resourceView(copy)
    .within()
    .flatMap(({ id, template }) => [id, template?.id ?? id]);
  return [
    ...ids.flatMap((id) => constraintsOn(editor, id)).map(({ element }) => element),
    ...sectionEntries(editor.cib, 'constraints').filter((each) => matchesPattern(each, copy.id as string)),
  ].some((constraint) => constraint.get('resource-discovery') === 'exclusive');
}

/** A clone of the element without the pairs that operators' commands and agents write. A set with a rule is policy. */
function withoutState(configuration: Configuration, original: Element): Element {
  const ownerOf = knownState(configuration);
  const isState = (pair: Element): boolean => {
    const [set, name] = [pair.parent as Element, nameOfPair(pair) ?? ''];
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

function reportMemberships({ configuration, names, to, say }: Copying, original: Element): void {
  const resource = resourceView(original);
  const usersOf = (id: string) => configuration.referrersOf(id).flatMap((each) => enclosingObject(each) ?? []);
  const lists = [...names.keys()].flatMap(usersOf).filter(({ kind }) => kind.section !== 'constraints');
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
