import { hostname } from 'node:os';
import { requireLocalNode } from '../../../lib/attributes/local-node.js';
import { controllerNodeName } from '../../../lib/command/daemons.js';
import { queryingDaemons } from '../../connection.js';
import type { Session } from '../../session.js';

/** The cluster's name for a node, by default the local one. An unknown name is returned as it is. */
export async function nodeName(session: Session, given?: string): Promise<string> {
  const workspace = await session.workspace();
  if (given !== undefined) return workspace.nodeName(given) ?? given;
  requireLocalNode();
  return (
    workspace.nodeName(session.host) ??
    (session.env['CIB_file'] ? undefined : await controllerNodeName(queryingDaemons(session.env))) ??
    workspace.nodeName(hostname()) ??
    session.host
  );
}

/** Splits off a last word that is one of the keywords, or `on` or `off` unless a node has that name. */
export async function splitSwitch(
  session: Session,
  words: readonly string[],
  keywords: readonly string[] = [],
): Promise<{ names: readonly string[]; last?: string }> {
  const last = words.at(-1) ?? '';
  const isKeyword = keywords.includes(last) || (/^(on|off)$/.test(last) && !(await session.workspace()).isNode(last));
  return isKeyword ? { names: words.slice(0, -1), last } : { names: words };
}
