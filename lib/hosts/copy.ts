import { existsSync, statSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { isLab } from '../os/lab.js';
import type { SetupContext } from './context.js';
import { type NodeResult, onEach } from './fanout.js';
import { runOrThrow } from './setup.js';

/** Archives files with their owners and permissions, as base64, because the runner returns output as text. */
const PACK = 'set -e; file=$(mktemp); trap \'rm -f "$file"\' EXIT; tar -C "$1" -cf "$file" .; base64 "$file"';
const MERGE = 'mkdir -p "$1" && base64 -d | tar -C "$1" -xpf -';

/** Copies a local file or directory to the same absolute path on nodes. */
export async function pushFile(
  context: SetupContext,
  path: string,
  nodes: readonly string[],
): Promise<NodeResult<unknown>[]> {
  const runner = await context.runner();
  if (!existsSync(path) || !statSync(path).isDirectory()) return onEach(nodes, (node) => runner.copy(node, path, path));
  if (isLab(context.env))
    throw new CibError('ENOTSUP', `Cannot copy the directory ${path}: the nodes of this lab share it`);
  const archive = await runOrThrow({ runner }, undefined, ['sh', '-c', PACK, 'pack', path]);
  return onEach(nodes, (node) => runOrThrow({ runner }, node, ['sh', '-c', MERGE, 'unpack', path], archive));
}
