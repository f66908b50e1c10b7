import { CibError } from '../../cib/result/error.js';
import { type Definition, settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';

export interface Assignment {
  /** Finds the resource, node or section in a CIB. */
  owner(cib: Element): Element | undefined;
  readonly kind: string;
  readonly name: string;
  /** Undefined removes the owner's value. */
  readonly value: string | undefined;
  /** The id of a new set. */
  readonly setId: string;
}

/**
 * Writes a setting for which one `modify` or `delete` request is not enough (see `needsAssign`).
 * @returns the changed owner, and the definition that now applies
 * @throws CibError `ENXIO` if the owner does not exist
 */
export async function writeSetting(
  client: CibClient,
  { owner, kind, name, value, setId }: Assignment,
): Promise<{ owner: Element; definition: Definition | undefined }> {
  const { changeCib } = await import('../editing/workspace.js');
  const { setAttribute } = await import('../editing/edits.js');
  let changed: Element | undefined;
  await changeCib(client, (cib) => {
    changed = owner(cib);
    if (changed) setAttribute(changed, kind, [name, value], undefined, setId);
  });
  if (!changed) throw new CibError('ENXIO');
  return { owner: changed, definition: settingsOf(changed, kind).get(name).definitions.at(-1) };
}
