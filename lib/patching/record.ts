/**
 * The record of an unfinished patch run, kept in the CIB so that any node can resume it.
 *
 * It never holds the command. Users who may read the CIB would see it, and those who may write cluster properties
 * could have root run a command of their own. To resume, the operator repeats it.
 */
import { createHash } from 'node:crypto';
import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import type { ReadyCommands } from './replicas/readiness.js';
import type { Baseline } from './services.js';

/** The id of its property set, and the name of the property. */
export const RECORD = 'cluster-patch';

/** The state to restore at the end of a node's turn. Null stands for an attribute that was not set. */
export interface FormerState {
  readonly standby: string | null;
  /** Set only if the node was in standby until its next restart. */
  readonly transientStandby: string | null;
  /** The target-role of a remote node's connection. */
  readonly targetRole: string | null;
  readonly baseline: Baseline;
}

export interface PatchRecord {
  /** The run's start time, which distinguishes its results on the nodes from those of earlier runs. */
  readonly id: string;
  readonly digest: string;
  readonly done: readonly string[];
  readonly pending: readonly string[];
  /** The services that have a readiness command, which a resumed run must give again. */
  readonly ready?: readonly string[];
  /** Set once the turn of the first pending node has begun. */
  readonly former?: FormerState | undefined;
}

export interface Patch {
  readonly command: string;
  readonly isReboot: boolean;
  readonly ready?: ReadyCommands;
}

export const digestOf = (id: string, { command, isReboot }: Patch): string =>
  createHash('sha256')
    .update(JSON.stringify([id, command, isReboot]))
    .digest('hex');

export function newRecord(patch: Patch, now: Date, pending: readonly string[]): PatchRecord {
  const id = now.toISOString();
  return { id, digest: digestOf(id, patch), done: [], pending };
}

export const recordXml = (record: PatchRecord): Element =>
  new Element('cluster_property_set', { id: RECORD }, [
    new Element('nvpair', { id: `${RECORD}-record`, name: RECORD, value: JSON.stringify(record) }),
  ]);

/** @throws CibError `EINVAL` */
export function readRecord(cib: Element): PatchRecord | undefined {
  const set = cib.child('configuration')?.child('crm_config')?.child('cluster_property_set', RECORD);
  const text = set?.child('nvpair', `${RECORD}-record`)?.get('value');
  if (text === undefined) return undefined;
  const record = parse(text);
  if (record) return record;
  throw new CibError('EINVAL', `Invalid property '${RECORD}': remove it with 'crm configure delete ${RECORD}'`);
}

function parse(text: string): PatchRecord | undefined {
  const isText = (value: unknown) => typeof value === 'string';
  const isFormer = ({ standby, transientStandby, targetRole, baseline }: FormerState) =>
    [standby, transientStandby, targetRole].every((value) => value === null || isText(value)) &&
    baseline.every(([name, { active, promoted, replicas, score }]) => {
      return isText(name) && [active, promoted, replicas, score].every(Number.isInteger);
    });
  try {
    const record = JSON.parse(text) as PatchRecord;
    const { id, digest, done, pending, former, ready = [] } = record;
    const isValid = /^[\w:.-]+$/.test(id) && [id, digest].every(isText) && done.every(isText) && pending.every(isText);
    return isValid && ready.every(isText) && (former === undefined || isFormer(former)) ? record : undefined;
  } catch {
    // Invalid JSON, or a missing list.
    return undefined;
  }
}

/**
 * The record for a resumed run. Removed nodes are dropped and new nodes come last. If the command has changed,
 * the run starts over on all nodes, beginning with the node that was in progress.
 */
export function resumed(record: PatchRecord, patch: Patch, now: Date, nodes: readonly string[]): PatchRecord {
  const base = record.digest === digestOf(record.id, patch) ? record : newRecord(patch, now, record.pending);
  const all = new Set([...base.pending, ...nodes]);
  const pending = [...all].filter((node) => nodes.includes(node) && !base.done.includes(node));
  return { ...base, pending, former: pending[0] === record.pending[0] ? record.former : undefined };
}
