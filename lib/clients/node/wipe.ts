/** Erases a stopped node's cluster state. Shadow copies and the settings of sbd and booth stay. */

import { join } from 'node:path';
import { parseLeniently, valuesAt } from '../../corosync/document.js';
import { UNITS } from '../../corosync/stack.js';
import { dependsOnCibFile } from '../../store/stored.js';
import { makePrivateDirectory, type NodeAccess, NODE_PATHS as PATHS } from './access.js';
import { secretsDirectoryOf } from './shared-files.js';

/** Debian's Corosync package configures a one-node cluster on loopback. */
export const isSampleConfiguration = (text = ''): boolean =>
  /^\s*cluster_name: debian$/m.test(text) &&
  valuesAt(parseLeniently(text), 'nodelist.node.ring0_addr').join() === '127.0.0.1';

const listPaths = async (node: NodeAccess, directory: string, isWanted = (_name: string) => true): Promise<string[]> =>
  (await node.list(directory)).filter(isWanted).map((name) => join(directory, name));

const listCibFiles = (node: NodeAccess): Promise<string[]> =>
  listPaths(node, PATHS.state, (name) => /^cib[-.]/.test(name) || dependsOnCibFile(name));

async function copyInto(node: NodeAccess, directory: string, paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    if (path.endsWith('/')) await copyInto(node, directory, await listPaths(node, path));
    else {
      const content = await node.read(path);
      if (content) await node.write(directory + path, content, 0o600);
    }
  }
}

/**
 * Copies the CIB with its history, corosync.conf and the keys.
 * @returns the backup directory, or undefined if the node has no configuration
 */
export async function backUp(node: NodeAccess, now: number): Promise<string | undefined> {
  const stored = await listCibFiles(node);
  const text = (await node.read(PATHS.corosync))?.toString('utf8');
  if (stored.length === 0 && (!text || isSampleConfiguration(text))) return undefined;
  const directory = `${PATHS.backups}/${new Date(now).toISOString().replaceAll(':', '')}`;
  await makePrivateDirectory(node, directory);
  try {
    await copyInto(node, directory, [PATHS.corosync, PATHS.corosyncKey, PATHS.pacemakerKey, ...stored]);
  } catch (error) {
    // A partial backup could be mistaken for a complete one, and the rollback may need the disk space.
    await node.remove([directory]);
    throw error;
  }
  return directory;
}

export const eraseCib = async (node: NodeAccess): Promise<unknown> => node.remove(await listCibFiles(node));

/** Removing the parent follows no link that hacluster could have made. Another directory may hold other files too. */
async function eraseSecrets(node: NodeAccess): Promise<void> {
  const directory = await secretsDirectoryOf(node);
  if (directory === PATHS.secrets) await node.remove([PATHS.secretsParent]);
  else await node.script(ERASE_SIGNED, ['erase-secrets', directory]);
}

const ERASE_SIGNED = `[ ! -d "$1" ] || find "$1" -name '*.sign' -execdir sh -c 'rm -f "\${1%.sign}" "$1"' erase {} ';'`;

/** `join` prepares a host for a new cluster. `leave` also erases secrets, scheduler inputs and unfinished operations. */
export type WipeReason = 'join' | 'leave';

/**
 * Removes corosync.conf last, because a retry reads the node list from it.
 * @returns for `join`, the backup directory, if any
 */
export async function wipe(node: NodeAccess, reason: WipeReason, now: number): Promise<string | undefined> {
  const copy = reason === 'join' ? await backUp(node, now) : undefined;
  // Debian enables sbd when it is installed, and Pacemaker then fails to start unless sbd is configured.
  for (const unit of UNITS.toReversed()) await node.disable(unit);
  const history = reason === 'leave' ? ['/var/lib/pacemaker/pengine', '/var/lib/corosync', PATHS.records] : [];
  await eraseCib(node);
  for (const directory of history) await node.remove(await listPaths(node, directory));
  if (reason === 'leave') await eraseSecrets(node);
  await node.remove([
    PATHS.outdated,
    PATHS.qdevice,
    PATHS.recovery,
    PATHS.corosyncKey,
    PATHS.pacemakerKey,
    PATHS.corosync,
  ]);
  return copy;
}
