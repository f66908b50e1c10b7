/** A deletion takes its resource out of the tags. Applying the same files again must not put it back. */
import { ownId } from '../../cib/references/names.js';
import { CibError } from '../../cib/result/error.js';
import { otherCloneId } from '../../cib/view/view.js';
import type { PlacedDraft } from '../../lib/editing/objects.js';
import { type Configuration, existingOf } from '../../lib/editing/workspace.js';

/**
 * Removes from the drafts of existing tags each new member that nothing defines.
 * @returns a warning for each
 */
export function omitMissingMembers(configuration: Configuration, drafts: readonly PlacedDraft[]): CibError[] {
  const elements = drafts.map(({ element }) => element);
  let stated: ReadonlySet<string | undefined> | undefined;
  const isStated = (id: string): boolean => {
    stated ??= new Set(elements.flatMap((element) => [...element.walk()].map(ownId)));
    return stated.has(id);
  };
  const exists = (id: string): boolean =>
    configuration.ids.has(configuration.actualId(id)) || isStated(id) || otherCloneId(elements, id) !== undefined;
  return drafts.flatMap((draft) => {
    const { element, file, line } = draft;
    const current = element.name === 'tag' ? existingOf(configuration, draft)?.element : undefined;
    if (!current) return [];
    const members = element.elements('obj_ref');
    const missing = members.filter(({ id = '' }) => !current.child('obj_ref', id) && !exists(id));
    // A tag cannot be empty.
    if (missing.length === members.length) return [];
    for (const member of missing) member.remove();
    const place = { line, ...(file !== undefined && { file }) };
    return missing.map(
      ({ id }) => new CibError('ENXIO', `tag ${element.id} refers to '${id}', which does not exist`, place),
    );
  });
}
