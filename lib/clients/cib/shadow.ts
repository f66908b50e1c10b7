import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { isPrivileged } from '../../../cib/operations/request.js';
import { CIB_DIRECTORY } from '../../../cib/store/disk.js';
import { ownAccount } from '../../os/accounts.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { ClientEnvironment } from './client.js';

/**
 * Path of the file that holds a shadow copy: `shadow.NAME` in `CIB_shadow_dir`, else in the
 * cluster's own directory for its superusers, else in `~/.cib`, which is made if missing. With `crm --host`, each cluster has its own.
 */
export function shadowFile(name: string, env: ClientEnvironment): string {
  return `${clusterNode.remote?.directory ?? env.CIB_shadow_dir ?? defaultDirectory(env)}/shadow.${name}`;
}

/** A hidden file that belongs to a shadow copy: `.base.NAME` for `shadow.NAME`. */
export const besideShadow = (file: string, prefix: string): string =>
  join(dirname(file), basename(file).replace(/^(shadow)?/, prefix));

export const editMarker = (file: string): string => besideShadow(file, '.edited');

/**
 * Record that a command tries to edit a shadow copy. From then on, a commit merges the copy's changes instead of
 * restoring the whole copy.
 */
export function markEdited(file: string): void {
  if (!existsSync(file) || existsSync(editMarker(file))) return;
  try {
    writeFileSync(editMarker(file), '', { flag: 'wx' });
  } catch {
    // The edit will fail for the same reason, and report it.
  }
}

/** Calls `markEdited` for the shadow copy that the environment selects, if any. */
export function markEditAttempt(env: ClientEnvironment): void {
  if (env.CIB_shadow) markEdited(shadowFile(env.CIB_shadow, env));
}

function defaultDirectory(env: ClientEnvironment): string {
  const user = ownAccount();
  if (process.geteuid?.() === 0 || (user && isPrivileged(user.name))) return CIB_DIRECTORY;
  const home = env.HOME ?? user?.home;
  if (!home?.startsWith('/')) return tmpdir();
  const directory = `${home}/.cib`;
  try {
    mkdirSync(directory, { mode: 0o700 });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') return tmpdir();
  }
  return directory;
}
