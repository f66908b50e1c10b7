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

/** Receives the errors that force can override, and the mistakes that only deserve a warning. It throws to refuse the text. */
export type OnForceable = (errors: readonly CibError[], warnings?: readonly CibError[]) => void;

export interface LostReferences {
  readonly errors: readonly CibError[];
  /** A tag that loses a member still means the same for the others. */
  readonly warnings: readonly CibError[];
}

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
 * @returns each reference that a draft has lost
 */
export function referencesLostBy(
  removal: () => void,
  editor: ConfigurationEditor,
  drafts: readonly PlacedDraft[],
): LostReferences {
  const currentIds = (): Set<string> => new Set(referableIds(editor.cib.child('configuration') as Element));
  const stated = drafts.flatMap((draft) => {
    const object = existingOf(editor, draft);
    return object ? { draft, object, names: [...new Set(namesIn(object.element))] } : [];
  });
  const lost = currentIds();
  removal();
  for (const id of currentIds()) lost.delete(id);
  const tags = stated.filter(({ object }) => object.element.name === 'tag');
  const others = stated.filter(({ object }) => object.element.name !== 'tag');
  // A stated container that is lost with its members has its own error.
  for (const { object } of others) if (!editor.contains(object.element)) lost.delete(object.id);
  const lostBy = ({ draft, object, names }: (typeof stated)[number]): CibError[] =>
    names
      .filter((name) => lost.has(name))
      .map(
        (word) => new CibError('ENXIO', missingReference(object, word), { ...placeOf(draft), object: object.id, word }),
      );
  return { errors: others.flatMap(lostBy), warnings: tags.flatMap(lostBy) };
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
