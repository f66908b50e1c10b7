import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { formatRenames, parseRenames, type Renames } from '../../cib/merge/recorded.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import { type Claim, checkedClaims } from '../../lib/editing/journal.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { clusterNode } from '../../lib/os/cluster-node.js';
import { readIfReadable } from '../../lib/os/fs/read.js';
import { writeDurably } from '../../lib/os/fs/write.js';
import { checkStoreFormat, STORE_FORMAT } from '../../lib/os/versions.js';
import type { Environment } from '../session.js';

/** Uncommitted edits, saved on leaving the configure level. */
export interface Draft {
  /** Milliseconds since 1970-01-01 UTC. */
  readonly time: number;
  /** The CIB before the edits; `cib` is the result. */
  readonly base: Element;
  readonly cib: Element;
  readonly changed: readonly string[];
  readonly renames: Renames;
  readonly claims?: readonly Claim[];
}

/** The file for a key in the user's state directory; undefined without a home directory. */
export function stateFile(directory: string, key: string, env: Environment): string | undefined {
  const state = env['XDG_STATE_HOME'] || (env['HOME'] && `${env['HOME']}/.local/state`);
  const name = createHash('sha256').update(key).digest('hex').slice(0, 16);
  const base = clusterNode.remote?.directory ?? (state && `${state}/crm`);
  return base ? `${base}/${directory}/${name}.json` : undefined;
}

/**
 * The draft file. Each user has one private draft per CIB.
 * @param location the CIB's location, as reported by its client
 */
const fileFor = (location: string, env: Environment): string | undefined => stateFile('drafts', location, env);

function formatOf(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).format;
  } catch {
    return undefined;
  }
}

/** A later release's draft is neither offered, replaced nor removed. */
const isNewer = (file: string): boolean => Number(formatOf(file)) > STORE_FORMAT;

/** @throws CibError if the draft is a later release's */
export function checkDraftFormat(location: string, env: Environment): void {
  const file = fileFor(location, env);
  if (file !== undefined) checkStoreFormat(formatOf(file), file);
}

/**
 * Save the edits as a draft.
 * @returns false if that failed
 */
export function saveDraft(location: string, env: Environment, workspace: Workspace, now: Date): boolean {
  const file = fileFor(location, env);
  if (file === undefined || isNewer(file)) return false;
  const { base, cib, changed } = workspace;
  const text = {
    format: STORE_FORMAT,
    time: now.getTime(),
    location,
    base: serialize(base),
    cib: serialize(cib),
    changed: [...changed],
    renames: formatRenames(workspace.renames),
    claims: workspace.claims.length > 0 ? workspace.claims : undefined,
  };
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeDurably(file, `${JSON.stringify(text)}\n`);
    return true;
  } catch {
    return false;
  }
}

/** The saved draft; undefined if it is missing or unreadable. */
export function findDraft(location: string, env: Environment): Draft | undefined {
  const file = fileFor(location, env);
  const text = readIfReadable(file ?? '');
  if (text === undefined) return undefined;
  try {
    const { format, time, base, cib, changed, renames, claims } = JSON.parse(text);
    if (format > STORE_FORMAT) return undefined;
    const edits = { base: parseXml(base), cib: parseXml(cib), changed, renames: parseRenames(renames) };
    return { time, ...edits, ...(claims && { claims: checkedClaims(claims) }) };
  } catch (error) {
    if (error instanceof CibError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

export function dropDraft(location: string, env: Environment): void {
  const file = fileFor(location, env);
  if (file !== undefined && !isNewer(file)) rmSync(file, { force: true });
}
