/** The workstation's directory for one cluster. Its file `cluster.json` has the identity that the cluster last had. */
import { createHash } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { onFile } from '../../cib/result/error.js';
import { listDirectory, readIfReadable } from '../os/fs/read.js';
import { writeDurably } from '../os/fs/write.js';
import { tryParseJson } from '../os/json.js';
import { fits } from '../shape/check.js';
import { listOf, maybe, object, text } from '../shape/shape.js';
import { type ClusterIdentity, isSameCluster } from './identity.js';

const RECORD = object({ name: maybe(text()), uuid: maybe(text()), nodes: listOf(text()) });

const recordFile = (directory: string): string => join(directory, 'cluster.json');

function belongsTo(directory: string, identity: ClusterIdentity): boolean {
  const record = tryParseJson(readIfReadable(recordFile(directory)) ?? '');
  return fits(record, RECORD) && isSameCluster({ name: record.name, uuid: record.uuid, nodes: record.nodes }, identity);
}

/**
 * Creates it if there is none.
 * @throws CibError
 */
export function clusterDirectory(parent: string, identity: ClusterIdentity): string {
  const record = `${JSON.stringify(identity)}\n`;
  // The host has chosen the name.
  const prefix = (identity.name ?? 'cluster').replace(/[^\w-]/g, '_').slice(0, 64);
  let own = join(parent, `${prefix}-${createHash('sha256').update(record).digest('hex').slice(0, 16)}`);
  const known = [own, ...listDirectory(parent).map((name) => join(parent, name))];
  // Another cluster may have begun with this identity.
  while (readIfReadable(recordFile(own)) !== undefined) own += '+';
  const directory = known.find((each) => belongsTo(each, identity)) ?? own;
  if (readIfReadable(recordFile(directory)) !== record)
    onFile(directory, () => {
      mkdirSync(directory, { recursive: true, mode: 0o700 });
      writeDurably(recordFile(directory), record, 0o600);
    });
  return directory;
}
