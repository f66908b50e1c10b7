/** The answer to a `trial` request. `lib/clients/cib/trial.ts` reads it. */
import { configurationOf } from '../../cib/merge/configuration.js';
import type { Access } from '../../cib/operations/environment.js';
import type { Request } from '../../cib/operations/request.js';
import { readPatchset } from '../../cib/patch/patchset.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { openTag, serialize } from '../../cib/xml/serialize.js';
import type { Lease } from '../../lib/store/leases.js';
import { versionText } from '../../lib/store/record.js';

/**
 * Describes a lease. A user restricted by ACLs sees it only if the user made it or can read the root
 * element, whose attributes name the last change and its author anyway. Such a user never sees the previous values,
 * just as the user cannot read the journal.
 * @returns the XML text in chunks
 */
export function describeLease(
  cib: Element,
  pending: Lease,
  { origin, options }: Request,
  access: Access | undefined,
): string[] | undefined {
  const { version, user, deadline, after, inverse, stage, owner, supersedes, status = '' } = pending;
  if (access && origin?.user !== user && !access.canRead(cib)) return undefined;
  const trial = new Element('trial', { revision: versionText(version), user, deadline: String(deadline) });
  if (stage) trial.set('stage', stage === 'followed' && owner === undefined ? 'abandoned' : stage);
  if (supersedes) trial.set('supersedes', supersedes.join(' '));
  if (options?.noChildren) return [serialize(trial)];
  // The oldest stored trials lack the CIB after them, so their inverse applies to the current one.
  if (!access) return [`${openTag(trial)}>`, after ?? serialize(configurationOf(cib)), inverse, status, '</trial>'];
  for (const element of changedElements(cib, pending)) {
    if (access.canRead(element)) trial.append(new Element('changed', { id: element.id ?? '' }));
  }
  return [serialize(trial)];
}

/** The elements with an id that the trial created or changed, and that still exist. */
function changedElements(cib: Element, pending: Lease): Set<Element> {
  const changed = new Set<string>();
  const created = new Set<string>();
  for (const { operation, path } of readPatchset(parseXml(pending.inverse)).changes) {
    if (path.startsWith('/cib/status')) continue;
    const id = /\[@id='([^']*)'\][^[]*$/.exec(path)?.[1];
    if (id !== undefined) (operation === 'delete' && path.endsWith(']') ? created : changed).add(id);
  }
  const found = new Set<Element>();
  for (const element of cib.child('configuration')?.walk() ?? []) {
    if (element.id === undefined) continue;
    if (changed.has(element.id)) found.add(element);
    if (!created.has(element.id)) continue;
    for (const part of element.walk()) if (part.id !== undefined) found.add(part);
  }
  return found;
}
