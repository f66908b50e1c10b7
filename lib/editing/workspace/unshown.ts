/** A text that shows a part of the configuration must leave the rest as it is. */

import { MEMBERS } from '../../../cib/document/elements.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { isOptions } from '../objects/competing-sets.js';
import { type ConfiguredObject, objectName, type PlacedDraft } from '../objects/configured.js';
import { FENCING_TOPOLOGY, NODE } from '../objects/kinds.js';
import type { Configuration } from './configuration.js';
import { existingOf, keyOf } from './drafts.js';

/** The keys of the existing objects that the drafts change, but that the text did not show. */
export function unseenAmong(
  configuration: Configuration,
  drafts: Iterable<PlacedDraft>,
  shown: ReadonlySet<string>,
): Set<string> {
  const changing = [...drafts].filter(({ isUnchanged, isImplied }) => !isUnchanged && !isImplied);
  const keys = changing.flatMap((draft) => existingOf(configuration, draft) ?? []).map(keyOf);
  return new Set(keys.filter((key) => !shown.has(key)));
}

/**
 * A statement can add to an option set or a node. It would replace any other object, with values that nobody has seen.
 * @param gone the objects that the text has lost
 */
export function refuseTakeover(
  existing: ConfiguredObject,
  { kind }: PlacedDraft,
  gone: readonly ConfiguredObject[],
): void {
  if (existing.kind === kind && (kind === NODE || isOptions(kind))) return;
  const word = existing.id;
  const renamed = gone.find((object) => object.kind === kind);
  const problem = renamed
    ? `cannot rename ${renamed.id} to ${word}: that id is in use`
    : `${nameOf(existing)} exists outside this text: to change it, edit the whole configuration`;
  throw new CibError('EEXIST', problem, { word });
}

const nameOf = (object: ConfiguredObject): string =>
  object.kind === FENCING_TOPOLOGY ? object.kind.name : objectName(object);

/** The members of a container are objects of their own, so only their ids count. */
const contentOf = (element: Element): string =>
  element.flat.join('\0') +
  element
    .elements()
    .map((child) => `<${child.name} ${MEMBERS.has(child.name) ? child.id : contentOf(child)}>`)
    .join('');

/** An edit has changed or deleted an object that its text does not show. */
export class UnshownEffect extends CibError {
  constructor(
    readonly verb: 'change' | 'delete',
    readonly subject: string,
  ) {
    const advice = 'edit the whole configuration, or to rename an object, change only its id';
    super('EINVAL', `this edit would also ${verb} ${subject}, which the text does not show: ${advice}`);
  }
}

/**
 * Notes the objects that an update must not affect.
 * @returns a function that gives an error for each of them that has since been changed or deleted
 */
export function watchUnshown(configuration: Configuration, isInText: (key: string) => boolean): () => CibError[] {
  const unshown = configuration.objects
    .filter((object) => !isInText(keyOf(object)))
    .map((object) => ({ object, content: contentOf(object.element) }));
  return () =>
    unshown.flatMap(({ object, content }) => {
      const now = configuration.findAs(object.kind, object.id);
      if (now && contentOf(now.element) === content) return [];
      return new UnshownEffect(now ? 'change' : 'delete', nameOf(object));
    });
}
