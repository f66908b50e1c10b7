import type { Environment } from '../os/environment.js';
import { nodeFile } from '../os/lab.js';
import { nodeText } from '../os/node-files.js';
import { parseLeniently, sectionsAt, valueIn } from './document.js';

export const configurationFile = (env: Environment): string =>
  env['COROSYNC_MAIN_CONFIG_FILE'] || nodeFile(env, '/etc/corosync/corosync.conf');

/** Whether this node's corosync.conf has a node with that name or id, or a nameless one with that address. The CIB may not know it yet. */
export function isInCorosync(name: string, env: Environment): boolean {
  const root = parseLeniently(nodeText(configurationFile(env)));
  return sectionsAt(root, ['nodelist', 'node'])
    .flatMap((node) => [valueIn(node, 'name') ?? valueIn(node, 'ring0_addr'), valueIn(node, 'nodeid')])
    .some((each) => each?.toLowerCase() === name.toLowerCase());
}
