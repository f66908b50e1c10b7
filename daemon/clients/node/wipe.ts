/** Erases a stopped node's part in a cluster. Shadow copies, secrets and the settings of sbd and booth stay. */
import { continuesCibFile } from '../../cib/store/stored.js';
import { parseLeniently, valuesAt } from '../../corosync/document.js';
import { UNITS } from '../../corosync/stack.js';
import { makePrivateDirectory, type NodeAccess, NODE_PATHS as PATHS } from './access.js';

/** Debian's Corosync package configures a one-node cluster on loopback. */
export const isSampleConfiguration = (text = ''): boolean =>
  /^\s*cluster_name: debian$/m.test(text) &&
  valuesAt(parseLeniently(text), 'nodelist.node.ring0_addr').join() === '127.0.0.1';

/** Copies the CIB with its history, corosync.conf and the keys. @returns where to, if there was a configuration */
export async function keepCopy(node: NodeAccess, now: number): Promise<string | undefined> {
  const stored = (await node.list(PATHS.state)).filter((name) => /^cib[-.]/.test(name) || continuesCibFile(name));
  const text = (await node.read(PATHS.corosync))?.toString('utf8');
  if (stored.length === 0 && (!text || isSampleConfiguration(text))) return undefined;
  const directory = `${PATHS.backups}/${new Date(now).toISOString().replaceAll(':', '')}`;
  await makePrivateDirectory(node, directory);
  const cib = stored.map((name) => `${PATHS.state}/${name}`);
  for (const path of [PATHS.corosync, PATHS.corosyncKey, PATHS.pacemakerKey, ...cib]) {
    const content = await node.read(path);
    if (content) await node.write(directory + path, content, 0o600);
  }
  return directory;
}

async function empty(node: NodeAccess, directory: string): Promise<void> {
  const names = (await node.list(directory)).filter((name) => !name.startsWith('shadow.'));
  await node.remove(names.map((name) => `${directory}/${name}`));
}

export const eraseCib = (node: NodeAccess): Promise<void> => empty(node, PATHS.state);

/** `join` prepares a host for a new cluster. `leave` also erases scheduler inputs and unfinished operations. */
export type WipeReason = 'join' | 'leave';

/** corosync.conf goes last, since a second run finds the other nodes in it. @returns for `join`, as `keepCopy` */
export async function wipe(node: NodeAccess, reason: WipeReason, now: number): Promise<string | undefined> {
  const copy = reason === 'join' ? await keepCopy(node, now) : undefined;
  // Debian enables sbd when it is installed, and Pacemaker then fails to start unless sbd is configured.
  for (const unit of UNITS.toReversed()) await node.disable(unit);
  const history = reason === 'leave' ? ['/var/lib/pacemaker/pengine', '/var/lib/corosync', PATHS.records] : [];
  for (const directory of [PATHS.state, ...history]) await empty(node, directory);
  await node.remove([PATHS.qdevice, PATHS.recovery, PATHS.corosyncKey, PATHS.pacemakerKey, PATHS.corosync]);
  return copy;
}
