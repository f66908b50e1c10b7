/** Finds the constraints and tags that return with a deleted resource, by replaying its deletion. */
import { MEMBERS, RESOURCES_AND_TEMPLATES } from '../../../cib/document/elements.js';
import { targetsOf } from '../../../cib/references/names.js';
import { referableIds } from '../../../cib/references/tree.js';
import { sectionEntries } from '../../../cib/view/view.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import { type Configuration, ConfigurationEditor } from './configuration.js';
import { remove, removeWithMembers } from './remove.js';

interface Dependants {
  /** The earlier configuration without the resources that stay deleted. */
  readonly source: ConfigurationEditor;
  /** The objects to take from it. */
  readonly wanted: ReadonlySet<Element>;
  /** The present constraints that the deletion of a group made for its members. */
  readonly copies: readonly Element[];
}

const isResource = ({ name }: Element): boolean => RESOURCES_AND_TEMPLATES.has(name);
const isSame = (a: Element | undefined, b: Element | undefined): boolean => (a && b ? equal(a, b) : a === b);
const ignoreRemark = (): void => {};

const dependantsIn = ({ cib }: Configuration): Map<string | undefined, Element> =>
  new Map([...sectionEntries(cib, 'tags'), ...sectionEntries(cib, 'constraints')].map((each) => [each.id, each]));

function without(past: Configuration, resources: readonly Element[], isRecursive: boolean): ConfigurationEditor {
  const editor = new ConfigurationEditor(past.cib.clone());
  const gone = new Set(resources);
  const remaining = (elements: readonly Element[]): string[] =>
    elements.flatMap(({ id = '' }) => (editor.findResource(id) ? id : []));
  const isAllGone = (each: Element): boolean => !each.some((part) => MEMBERS.has(part.name) && !gone.has(part));
  if (isRecursive) removeWithMembers(editor, remaining(resources.filter(isAllGone)), ignoreRemark);
  remove(editor, remaining(resources), ignoreRemark);
  return editor;
}

/**
 * An object returns only if it is still as the deletion left it.
 * @param present already has the revived objects
 * @param revived elements of `past`
 * @param ambiguous ids that stand for different objects in the two configurations
 */
export function revivedDependants(
  present: ConfigurationEditor,
  past: ConfigurationEditor,
  revived: readonly Element[],
  ambiguous: ReadonlySet<string>,
): Dependants | undefined {
  const returned = revived.filter(isResource);
  if (returned.length === 0) return undefined;
  const missing = past.objects.flatMap(({ id, kind, element }) =>
    isResource(element) && !present.findAs(kind, id) ? element : [],
  );
  const source = without(past, missing, true);
  const now = dependantsIn(present);
  const target = dependantsIn(source);
  const replays = [true, false].map((isRecursive) =>
    dependantsIn(without(past, [...missing, ...returned], isRecursive)),
  );
  const isAsLeft = ({ id }: Element): boolean => replays.some((replay) => isSame(replay.get(id), now.get(id)));
  const affected = [...target.values()].filter(
    (each) => !isSame(each, replays[0]?.get(each.id)) && !isSame(each, now.get(each.id)),
  );
  const taken = new Set(referableIds(present.section('')));
  const hasFreeIds = (element: Element): boolean => {
    const replaced = now.get(element.id);
    const own = replaced ? referableIds(replaced) : [];
    return referableIds(element).every((id) => !ambiguous.has(id) && (own.includes(id) || !taken.has(id)));
  };
  const exists = (id: string): boolean =>
    taken.has(id) && !ambiguous.has(id) && present.findResource(id)?.kind === source.findResource(id)?.kind;
  const wanted = withoutDangling(affected.filter(isAsLeft).filter(hasFreeIds), exists);
  const copies = [...now.values()].filter(
    (each) => !target.has(each.id) && !past.findResource(each.id ?? '') && isAsLeft(each),
  );
  return { source, wanted: new Set(wanted), copies: wanted.length === affected.length ? copies : [] };
}

function withoutDangling(objects: Element[], exists: (id: string) => boolean): Element[] {
  const added = new Set(objects.flatMap((each) => referableIds(each)));
  const kept = objects.filter((each) => [...each.walk()].flatMap(targetsOf).every((id) => added.has(id) || exists(id)));
  return kept.length === objects.length ? kept : withoutDangling(kept, exists);
}
