import { tryOrUndefined } from '../result/error.js';
import { parseXml } from '../xml/parse.js';
import { readPatchset } from './patchset.js';
import { parsePath } from './path.js';

const MAX_IDS = 200;
const MAX_PATCH_LENGTH = 64 * 1024;

/**
 * The ids of the configuration elements that a patchset creates, deletes, moves or modifies. An element without an id
 * is represented by its nearest ancestor that has one.
 * @returns undefined if the patchset is too large to list them, or exceeds the limits of the parser
 */
export function changedIds(patchset: string): string[] | undefined {
  if (patchset.length > MAX_PATCH_LENGTH) return undefined;
  const ids = tryOrUndefined(() => collectIds(patchset));
  return ids && ids.length <= MAX_IDS ? ids : undefined;
}

function collectIds(patchset: string): string[] {
  const ids = new Set<string | undefined>();
  for (const change of readPatchset(parseXml(patchset)).changes) {
    const created = change.operation === 'create' && change.node.kind === 'element' ? change.node : undefined;
    if (!change.path.startsWith('/cib/configuration') && created?.name !== 'configuration') continue;
    for (const { id } of created?.walk() ?? []) ids.add(id);
    if (created?.id === undefined) ids.add(parsePath(change.path).findLast(({ id }) => id !== undefined)?.id);
  }
  return [...ids].filter((id) => id !== undefined);
}
