/** A text that replaces a configuration must not depend on the objects that it omits. */

import { CONTAINERS, MEMBERS } from '../../../cib/document/elements.js';
import { isConstraint } from '../../../cib/references/constraints.js';
import { targetsOf } from '../../../cib/references/names.js';
import { referableIds } from '../../../cib/references/tree.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { type ConfiguredObject, objectName, type PlacedDraft } from '../objects/configured.js';
import type { ConfigurationEditor } from './configuration.js';
import { existingOf, placeOf } from './drafts.js';

/** Receives the errors that force can override. It throws to refuse the text. */
export type OnForceable = (errors: readonly CibError[]) => void;

function missingReference(object: ConfiguredObject, name: string): string {
  const { id, element } = object;
  if (isConstraint(element)) return `constraint ${id} references a resource ${name} which doesn't exist`;
  if (CONTAINERS.has(element.name)) return `${id} refers to missing object ${name}`;
  return `${objectName(object)} refers to '${name}', which does not exist`;
}

const namesIn = (element: Element): string[] => [
  ...targetsOf(element),
  ...element.elements().flatMap((child) => (MEMBERS.has(child.name) ? (child.id ?? []) : namesIn(child))),
];

/**
 * Runs a removal, which also takes the removed ids out of the objects that refer to them.
 * @param drafts have been entered
 * @returns an error for each reference that a draft has lost
 */
export function referencesLostBy(
  removal: () => void,
  editor: ConfigurationEditor,
  drafts: readonly PlacedDraft[],
): CibError[] {
  const currentIds = (): Set<string> => new Set(referableIds(editor.cib.child('configuration') as Element));
  const stated = drafts.flatMap((draft) => {
    const object = existingOf(editor, draft);
    return object ? { draft, object, names: [...new Set(namesIn(object.element))] } : [];
  });
  const lost = currentIds();
  removal();
  for (const id of currentIds()) lost.delete(id);
  // A stated container or tag that is lost with its members has its own error.
  for (const { object } of stated) if (!editor.contains(object.element)) lost.delete(object.id);
  return stated.flatMap(({ draft, object, names }) =>
    names
      .filter((name) => lost.has(name))
      .map(
        (word) => new CibError('ENXIO', missingReference(object, word), { ...placeOf(draft), object: object.id, word }),
      ),
  );
}

/** @param covered the objects that the text replaces */
export function strayMonitors(drafts: readonly PlacedDraft[], covered: readonly ConfiguredObject[]): CibError[] {
  const ids = new Set(covered.flatMap(({ element }) => (element.name === 'primitive' ? element.id : [])));
  return drafts
    .filter(({ isImplied, element }) => isImplied && ids.has(element.id))
    .map((draft) => {
      const word = draft.element.id as string;
      return new CibError('ENXIO', `monitor: primitive ${word} not found`, { ...placeOf(draft), word });
    });
}
