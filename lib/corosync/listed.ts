import type { Environment } from '../os/environment.js';
import { readIfReadable } from '../os/fs/read.js';
import { nodeFile } from '../os/lab.js';
import { parseLeniently, valuesAt } from './document.js';

/** Whether this node's corosync.conf has a node with that name, address or id. The CIB may not know it yet. */
export function isInCorosync(name: string, env: Environment): boolean {
  const root = parseLeniently(readIfReadable(nodeFile(env, '/etc/corosync/corosync.conf')));
  const names = ['name', 'ring0_addr', 'nodeid'].flatMap((key) => valuesAt(root, `nodelist.node.${key}`));
  return names.some((each) => each.toLowerCase() === name.toLowerCase());
}
