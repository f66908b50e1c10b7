/** A resource's data directory, recorded outside it once the node has had a ledger. Only root writes the record. */
import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Environment } from '../../lib/os/environment.js';
import { nodeDirectories } from '../../lib/os/fs/directories.js';
import { listDirectory } from '../../lib/os/fs/read.js';
import { writeDurably } from '../../lib/os/fs/write.js';
import { type Layout, ledgerOf } from './layout.js';
import { RunFiles, readJson } from './run-files.js';

const PREFIX = 'PostgreSQL-';

const runDirectory = (env: Environment): string => env['HA_RSCTMP'] ?? '/run/resource-agents';

export const runFilesOf = (env: Environment, resource: string): RunFiles =>
  new RunFiles(join(runDirectory(env), PREFIX + resource));

const recordOf = (env: Environment, resource: string): string =>
  join(dirname(nodeDirectories(env).cib), 'postgresql', `${resource}.json`);

export const recordedDirectory = (env: Environment, resource: string): string | undefined =>
  readJson<{ datadir: string }>(recordOf(env, resource))?.datadir;

export function recordDirectory(env: Environment, resource: string, layout: Layout): void {
  if (recordedDirectory(env, resource) === layout.datadir || !existsSync(ledgerOf(layout))) return;
  const path = recordOf(env, resource);
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeDurably(path, JSON.stringify({ datadir: layout.datadir }));
  } catch {
    // A full disk must not fail the action. The next one tries again.
  }
}

/** The data directories of the other resources that are started on this node, each with its resource. */
export const takenDirectories = (env: Environment, resource: string): Map<string, string> =>
  new Map(
    listDirectory(runDirectory(env)).flatMap((name) => {
      const settings = name.startsWith(PREFIX)
        ? runFilesOf(env, name.slice(PREFIX.length)).orders()?.settings
        : undefined;
      return settings && settings.resource !== resource ? [[settings.layout.datadir, settings.resource] as const] : [];
    }),
  );
