import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { clusterNode } from '../os/cluster-node.js';
import type { Environment } from '../os/environment.js';

/**
 * A disk cache of agent metadata, because running an agent takes longer than the rest of a command. An entry is valid
 * while the agent's file is unchanged, unless `refreshAgent` replaces it.
 */

interface CacheEntry {
  readonly file: string;
  /** Milliseconds. */
  readonly modified: number;
  readonly size: number;
  readonly metadata: string;
}

function pathFor(agent: string, env: Environment): string | undefined {
  const cache = env['XDG_CACHE_HOME'] || (env['HOME'] && join(env['HOME'], '.cache'));
  const base = clusterNode.remote?.directory ?? (cache && join(cache, 'metronome'));
  return base ? join(base, 'agents', agent.replaceAll('/', '_')) : undefined;
}

/** The cached metadata, unless the agent's file has changed. */
export function readCached(agent: string, file: string, env: Environment): string | undefined {
  try {
    const path = pathFor(agent, env);
    if (path === undefined) return undefined;
    const entry = JSON.parse(readFileSync(path, 'utf8')) as CacheEntry;
    const { mtimeMs, size } = clusterNode.stat(file) ?? {};
    return entry.file === file && entry.modified === mtimeMs && entry.size === size ? entry.metadata : undefined;
  } catch {
    return undefined;
  }
}

/** Write errors are ignored. */
export function writeCached(agent: string, file: string, metadata: string, env: Environment): void {
  try {
    const path = pathFor(agent, env);
    const { mtimeMs, size } = clusterNode.stat(file) ?? {};
    if (path === undefined || mtimeMs === undefined || size === undefined) return;
    mkdirSync(join(path, '..'), { recursive: true });
    const entry: CacheEntry = { file, modified: mtimeMs, size, metadata };
    writeFileSync(`${path}.${process.pid}`, JSON.stringify(entry), { mode: 0o600 });
    renameSync(`${path}.${process.pid}`, path);
  } catch {
    // The next command runs the agent again.
  }
}
