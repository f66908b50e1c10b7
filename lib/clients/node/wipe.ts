/** Erases a stopped node's cluster state. Shadow copies, secrets and the settings of sbd and booth stay. */
import { join } from 'node:path';
import { parseLeniently, valuesAt } from '../../corosync/document.js';
import { UNITS } from '../../corosync/stack.js';
import { continuesCibFile } from '../../store/stored.js';
import { makePrivateDirectory, type NodeAccess, NODE_PATHS as PATHS } from './access.js';

/** Debian's Corosync package configures a one-node cluster on loopback. */
export const isSampleConfiguration = (text = ''): boolean =>
  /^\s*cluster_name: debian$/m.test(text) &&
  valuesAt(parseLeniently(text), 'nodelist.node.ring0_addr').join() === '127.0.0.1';

const pathsIn = async (node: NodeAccess, directory: string, isWanted = (_name: string) => true): Promise<string[]> =>
  (await node.list(directory)).filter(isWanted).map((name) => join(directory, name));

const storedCib = (node: NodeAccess): Promise<string[]> =>
  pathsIn(node, PATHS.state, (name) => /^cib[-.]/.test(name) || continuesCibFile(name));

async function copyInto(node: NodeAccess, directory: string, paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    if (path.endsWith('/')) await copyInto(node, directory, await pathsIn(node, path));
    else {
      const content = await node.read(path);
      if (content) await node.write(directory + path, content, 0o600);
    }
  }
}

/** Copies the CIB with its history, corosync.conf and the keys. @returns where to, if there was a configuration */
export async function keepCopy(node: NodeAccess, now: number): Promise<string | undefined> {
  const stored = await storedCib(node);
  const text = (await node.read(PATHS.corosync))?.toString('utf8');
  if (stored.length === 0 && (!text || isSampleConfiguration(text))) return undefined;
  const directory = `${PATHS.backups}/${new Date(now).toISOString().replaceAll(':', '')}`;
  await makePrivateDirectory(node, directory);
  try {
    await copyInto(node, directory, [PATHS.corosync, PATHS.corosyncKey, PATHS.pacemakerKey, ...stored]);
  } catch (error) {
    // A partial copy would pass for a whole one, and the rollback may need its space.
    await node.remove([directory]);
    throw error;
  }
  return directory;
}

export const eraseCib = async (node: NodeAccess): Promise<unknown> => node.remove(await storedCib(node));

/** `join` prepares a host for a new cluster. `leave` also erases scheduler inputs and unfinished operations. */
export type WipeReason = 'join' | 'leave';

/** corosync.conf goes last, since a second run finds the other nodes in it. @returns for `join`, as `keepCopy` */
export async function wipe(node: NodeAccess, reason: WipeReason, now: number): Promise<string | undefined> {
  const copy = reason === 'join' ? await keepCopy(node, now) : undefined;
  // Debian enables sbd when it is installed, and Pacemaker then fails to start unless sbd is configured.
  for (const unit of UNITS.toReversed()) await node.disable(unit);
  const history = reason === 'leave' ? ['/var/lib/pacemaker/pengine', '/var/lib/corosync', PATHS.records] : [];
  await eraseCib(node);
  for (const directory of history) await node.remove(await pathsIn(node, directory));
  await node.remove([PATHS.qdevice, PATHS.recovery, PATHS.corosyncKey, PATHS.pacemakerKey, PATHS.corosync]);
  return copy;
}
