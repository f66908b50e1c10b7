/** Puts some objects back as they were in an earlier configuration, and keeps all other changes. */
import { CONTAINERS, MEMBERS } from '../../../cib/document/elements.js';
import type { Renames } from '../../../cib/merge/recorded.js';
import { targetsOf } from '../../../cib/references/names.js';
import { referableIds } from '../../../cib/references/tree.js';
import { CibError } from '../../../cib/result/error.js';
import { type Element, positionOf } from '../../../cib/xml/element.js';
import { type ConfiguredObject, enclosingObject, noSuchObject, objectAt, objectName } from '../objects/configured.js';
import { type Configuration, ConfigurationEditor } from './configuration.js';
import { rename } from './rename.js';
import { revivedDependants } from './revive.js';

const objectOf = (element: Element): ConfiguredObject => enclosingObject(element) as ConfiguredObject;
const nameOf = (element: Element): string => objectName(objectOf(element));
const membersOf = (element: Element): Element[] => element.elements().filter(({ name }) => MEMBERS.has(name));
const withMembers = (element: Element): Element[] => [element, ...membersOf(element).flatMap(withMembers)];
const containerOf = ({ parent }: Element): Element | undefined =>
  parent && CONTAINERS.has(parent.name) ? parent : undefined;
const ignoreRemark = (): void => {};

function counterpart(configuration: Configuration, element: Element): Element | undefined {
  const object = objectAt(element);
  return object && configuration.findAs(object.kind, object.id)?.element;
}

const incomplete = (problem: string, id: string | undefined): CibError =>
  new CibError('EINVAL', `${problem}: name ${id} too`);

/**
 * A container includes its members. An object that did not exist is deleted. Call it inside `Workspace.edit`.
 * @param ids present or earlier ids
 * @param renames from the earlier ids to the present ones
 * @returns warnings
 * @throws CibError if the result needs a change to an object that is not named
 */
export function restoreObjects(
  editor: ConfigurationEditor,
  earlier: Element,
  ids: readonly string[],
  renames: Renames,
): string[] {
  const past = new ConfigurationEditor(earlier.clone());
  const reused = followRenames(past, editor, renames);
  const presentIds = new Map(past.renamed);
  const names = ids.map((id) => presentIds.get(id) ?? id);
  const unknown = names.find((id) => !past.find(id) && !editor.find(id));
  if (unknown !== undefined) throw noSuchObject(unknown);
  const namedIn = (configuration: Configuration): Element[] =>
    names.flatMap((id) => configuration.find(id)?.element ?? []).flatMap(withMembers);
  const wanted = new Set(namedIn(past));
  const created = namedIn(editor).filter((element) => !counterpart(past, element));
  const touched = [...wanted, ...created].flatMap((element) => [objectOf(element).id, ...referencesIn(element)]);
  const ambiguous = touched.find((id) => reused.has(id));
  if (ambiguous)
    throw new CibError(
      'EINVAL',
      `${ambiguous} is ambiguous, because a rename has reused an id: revert the rename first`,
    );

  const known = new Set([...problemsOf(editor), ...problemsOf(past)]);
  const revived = [...wanted].filter((element) => !counterpart(editor, element));
  replaceObjects(editor, past, wanted, created);
  const dependants = revivedDependants(editor, past, revived, reused);
  if (dependants) replaceObjects(editor, dependants.source, dependants.wanted, dependants.copies);
  const problems = problemsOf(editor).filter((text) => !known.has(text));
  if (problems.length > 0)
    throw new CibError('EINVAL', 'the result would be invalid; nothing was changed', {}, problems);
  const warnings = revived.flatMap((element) => lostReferences(editor, past, objectOf(element).id));
  warnings.push(...[...wanted].flatMap((element) => keptMembership(editor, element)));
  for (const [from, to] of presentIds) {
    if (!wanted.has(past.find(to)?.element as Element) || !editor.find(to)) continue;
    for (const id of rename(editor, to, from, ignoreRemark)) editor.changed.add(id);
  }
  return warnings;
}

/**
 * Gives the earlier objects their present ids.
 * @returns the ids that stand for two different objects
 */
function followRenames(past: ConfigurationEditor, present: Configuration, renames: Renames): Set<string> {
  const reused = new Set<string>();
  for (const [from, to] of renames) {
    if (!from || !to || !past.findResource(from) || !present.findResource(to)) continue;
    if (past.ids.has(to) || present.findResource(from)) reused.add(from).add(to);
    else rename(past, from, to, ignoreRemark);
  }
  return reused;
}

function replaceObjects(
  editor: ConfigurationEditor,
  past: ConfigurationEditor,
  wanted: ReadonlySet<Element>,
  created: readonly Element[],
): void {
  const present = new Map([...wanted].map((element) => [element, counterpart(editor, element)]));
  const replaced = new Set([...created, ...[...present.values()].flatMap((element) => element ?? [])]);
  const isOutermost = ({ parent }: Element): boolean => !wanted.has(parent as Element);
  // Members that have joined since leave their container, and keep their settings.
  for (const member of [...replaced].flatMap(membersOf)) {
    const earlier = counterpart(past, member);
    if (!earlier || !isOutermost(earlier)) continue;
    const container = containerOf(earlier);
    if (container) throw incomplete(`${member.id} was in ${nameOf(container)}`, container.id);
    editor.detach(member);
    insertAsBefore(editor, member, earlier);
  }
  for (const [earlier, element] of present) {
    if (!element || isOutermost(earlier)) continue;
    const container = containerOf(element);
    if (container && !replaced.has(container))
      throw incomplete(`${element.id} is now in ${nameOf(container)}`, container.id);
    if (!container) editor.detach(element);
  }
  for (const element of created.toReversed()) {
    if (!editor.contains(element)) continue;
    const { id, kind } = objectOf(element);
    const parent = element.parent as Element;
    editor.markRemoved(id);
    editor.detach(element);
    const isNewSection = parent.name === kind.section && !past.section('').child(parent.name);
    if (isNewSection && parent.children.length === 0) editor.detach(parent);
  }
  for (const [earlier, element] of present) {
    editor.changed.add(objectOf(earlier).id);
    if (!isOutermost(earlier)) continue;
    if (element) editor.swap(element, earlier.clone());
    else insertAsBefore(editor, earlier.clone(), earlier);
  }
  editor.reindex();
}

/** Inserts into the earlier parent, after the nearest earlier predecessor that is still there. */
function insertAsBefore(editor: ConfigurationEditor, element: Element, earlier: Element): void {
  const container = containerOf(earlier);
  const parent = container ? counterpart(editor, container) : editor.section(objectOf(earlier).kind.section);
  if (!parent) throw incomplete(`${earlier.id} was in ${container?.id}, which no longer exists`, container?.id);
  const siblings = (earlier.parent as Element).elements();
  const previous = siblings.slice(0, siblings.indexOf(earlier)).findLast(({ name, id }) => parent.child(name, id));
  editor.insert(parent, element, previous ? positionOf(parent.child(previous.name, previous.id) as Element) + 1 : 0);
}

const referencesIn = (element: Element): string[] => [...element.walk()].flatMap(targetsOf);

function problemsOf(editor: ConfigurationEditor): string[] {
  const root = editor.section('');
  const ids = new Set<string>();
  const problems = new Set<string>();
  for (const id of referableIds(root)) {
    if (ids.has(id)) problems.add(`the id ${id} would be used twice: name the object that has it now too`);
    ids.add(id);
  }
  for (const element of root.walk()) {
    for (const id of targetsOf(element).filter((each) => !ids.has(each)))
      problems.add(`${nameOf(element)} would refer to the missing ${id}: name both`);
    if (!CONTAINERS.has(element.name)) continue;
    const { length } = membersOf(element);
    if (length === 0 ? element.name !== 'bundle' : length > 1 && element.name !== 'group')
      problems.add(`${nameOf(element)} would have ${length} members: name it too`);
  }
  return [...problems];
}

/** The list of members belongs to the container, so restoring only a member does not move it. */
function keptMembership(present: Configuration, earlier: Element): string[] {
  const before = containerOf(earlier);
  const now = containerOf(counterpart(present, earlier) ?? earlier);
  if (before?.id === now?.id) return [];
  const place = now ? `in ${nameOf(now)}` : `outside ${nameOf(before as Element)}`;
  const ids = [now, before].flatMap((container) => container?.id ?? []);
  return [`${earlier.id} stays ${place}: name ${ids.join(' and ')} too to move it back`];
}

/** Warns of the references that a deletion removed and that could not be restored. */
function lostReferences(present: Configuration, past: Configuration, id: string): string[] {
  const referrersIn = (configuration: Configuration): Set<string> =>
    new Set(configuration.referrersOf(id).flatMap((element) => enclosingObject(element)?.id ?? []));
  const kept = referrersIn(present);
  const lost = [...referrersIn(past)].filter((each) => !kept.has(each));
  return lost.length > 0
    ? [`${id} returns without ${lost.join(', ')}, which referred to it; name them to get them back`]
    : [];
}
