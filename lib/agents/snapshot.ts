/** While `CIB_file` names a snapshot, and in a lab copy, saved agent metadata replaces the installed agents. */

import { readFileSync, statSync } from 'node:fs';
import { SNAPSHOT_ELEMENT, type Snapshot, snapshotIn } from '../../cib/document/snapshot.js';
import { inFile } from '../../cib/result/error.js';
import { decodeText } from '../../cib/xml/decode.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Environment } from '../os/environment.js';
import { MAX_INPUT_BYTES } from '../os/fs/read.js';
import { CopyStore } from './stand-ins/store.js';

/** A long-running program may find a newer snapshot at the same path. */
function revisionOf(file: string): string {
  try {
    const { dev, ino, size, ctimeMs } = statSync(file);
    return `${dev} ${ino} ${size} ${ctimeMs}`;
  } catch {
    return file;
  }
}

let cached: { readonly key: string; readonly agents: Snapshot['agents'] | undefined } | undefined;

/** @returns undefined if no snapshot is in use */
export function snapshotAgents(env: Environment): Snapshot['agents'] | undefined {
  const copy = CopyStore.of(env);
  if (copy) {
    if (cached?.key !== copy.directory) cached = { key: copy.directory, agents: copy.agents };
    return cached.agents;
  }
  const file = env['CIB_file'];
  if (!file) return undefined;
  const key = revisionOf(file);
  if (cached?.key !== key) {
    const content = contentOf(file);
    const snapshot = content?.includes(`<${SNAPSHOT_ELEMENT} `)
      ? inFile(file, () => snapshotIn(parseXml(decodeText(content))))
      : undefined;
    cached = { key, agents: snapshot?.agents };
  }
  return cached.agents;
}

function contentOf(file: string): Buffer | undefined {
  try {
    const stat = statSync(file);
    // A pipe can be read only once.
    return stat.isFile() && stat.size <= MAX_INPUT_BYTES ? readFileSync(file) : undefined;
  } catch {
    // The CIB client reports an unreadable file.
    return undefined;
  }
}

/** The saved agents' names that have this prefix, sorted and with the prefix removed. */
export function snapshotNames(env: Environment, prefix: string): string[] | undefined {
  const agents = snapshotAgents(env);
  return (
    agents && [...agents.keys()].flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : [])).sort()
  );
}
