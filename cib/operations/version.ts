import type { Editor } from '../document/editor.js';
import type { VERSION_ATTRIBUTES } from '../patch/patchset.js';
import { CibError } from '../result/error.js';
import { compareSchemas } from '../schema/versions.js';
import { ctime } from '../time/ctime.js';
import type { Origin, Version } from './request.js';

type VersionAttribute = (typeof VERSION_ATTRIBUTES)[number];

const FIELDS = { admin_epoch: 'adminEpoch', epoch: 'epoch', num_updates: 'numUpdates' } as const;

/** Increment one field of the version. */
export function raise(editor: Editor, attribute: VersionAttribute): void {
  const { root, version } = editor.cib;
  editor.setAttribute(root, attribute, String(version[FIELDS[attribute]] + 1));
}

/** Increment admin_epoch, and reset the other fields. */
export function restart(editor: Editor): void {
  raise(editor, 'admin_epoch');
  editor.setAttribute(editor.cib.root, 'epoch', '1');
  editor.setAttribute(editor.cib.root, 'num_updates', '1');
}

/** Increment epoch after a configuration change, and num_updates after any other. */
export function advance(editor: Editor): void {
  if (editor.changesConfiguration) {
    editor.setAttribute(editor.cib.root, 'num_updates', '0');
    raise(editor, 'epoch');
  } else raise(editor, 'num_updates');
}

/** @throws CibError `old_data` if a change lowered admin_epoch, or epoch within the same admin_epoch */
export function checkAdvance(before: Version, after: Version): void {
  const isOlder =
    after.adminEpoch === before.adminEpoch ? after.epoch < before.epoch : after.adminEpoch < before.adminEpoch;
  if (isOlder) throw new CibError('old_data');
}

export const MAX_EPOCH = 2 ** 31 - 1;

/** @throws CibError `ERANGE` if a change set an epoch that would count as 0, so that any older CIB would win */
export function checkRange(editor: Editor): void {
  const { root, version } = editor.cib;
  for (const name of ['admin_epoch', 'epoch'] as const) {
    const text = version[FIELDS[name]] === 0 ? root.get(name) : undefined;
    // A CIB that already has such a value can still change.
    if (Number(text) > MAX_EPOCH && editor.originalAttribute(root, name) !== text)
      throw new CibError('ERANGE', `Invalid ${name} '${text}': the maximum is ${MAX_EPOCH}`);
  }
}

/**
 * Record the author and time of a change in the root element.
 * @throws CibError `cib_corrupt` if the CIB names no schema
 */
export function setOrigin(editor: Editor, now: number, origin: Origin | undefined): void {
  const { root, schema } = editor.cib;
  if (schema === undefined) throw new CibError('cib_corrupt');
  editor.setAttribute(root, 'cib-last-written', lastWritten(now));
  // Older schemas do not allow these attributes.
  if (compareSchemas(schema, 'pacemaker-1.2') < 0) return;
  const attributes = { 'update-origin': origin?.node, 'update-client': origin?.client, 'update-user': origin?.user };
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined) editor.removeAttribute(root, name);
    else editor.setAttribute(root, name, value);
  }
}

/** Format a time for `cib-last-written`. */
export const lastWritten = (now: number): string => ctime(now / 1000);
