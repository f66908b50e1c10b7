import { compareSchemas } from '../schema/versions.js';
import type { Upgraded } from './environment.js';
import type { UpdateContext } from './operation.js';
import { restart } from './version.js';

/** Replace the CIB with its upgraded copy. A newer schema starts a new admin_epoch. */
export function applyUpgraded({ cib, editor }: UpdateContext, { root, error }: Upgraded): void {
  const original = cib.schema;
  editor.become(cib.root, root);
  if (compareSchemas(cib.schema, original) > 0) restart(editor);
  else if (error) throw error;
}
