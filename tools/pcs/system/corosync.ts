import { existsSync, readFileSync } from 'node:fs';
import { parseDocument, sectionsAt, valueIn } from '../../../daemon/corosync/document.js';
import type { PcsContext } from '../cli/context.js';
import { placeOf } from './settings.js';

/** A node as corosync.conf has it. */
export interface Member {
  readonly name: string | undefined;
  readonly addresses: readonly string[];
}

const LINKS = 8;

/** Nodes of the cluster that this host belongs to; none if it belongs to none. */
export function membersIn(context: PcsContext): Member[] {
  const path =
    context.value('corosync_conf') ?? placeOf(context.env, 'corosync_conf_file', '/etc/corosync/corosync.conf');
  if (!existsSync(path)) return [];
  return sectionsAt(parseDocument(readFileSync(path, 'utf8'), path), ['nodelist', 'node']).map((node) => ({
    name: valueIn(node, 'name'),
    addresses: Array.from({ length: LINKS }, (_, link) => valueIn(node, `ring${link}_addr`)).flatMap(
      (each) => each ?? [],
    ),
  }));
}
