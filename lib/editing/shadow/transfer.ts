import { withoutStaleHolds } from '../../../cib/merge/holds.js';
import type { Request } from '../../../cib/operations/request.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { CibClient } from '../../clients/cib/client.js';
import { validateMerge } from '../checks/schema.js';
import { type ConflictPolicy, discardWarnings } from '../commit/conflicts.js';
import { needsStop, type RemovalPolicy } from '../commit/removal.js';
import { replacing } from '../commit/review.js';
import { type CommitRequest, commitInOrder, commitReviewed } from '../commit/reviewed.js';
import { revisionOf } from '../journal/past.js';
import { changedObjects } from '../objects/changes.js';
import { objectKey, objectName } from '../objects/configured.js';
import type { Edits } from '../workspace/merge.js';
import { Workspace } from '../workspace/workspace.js';
import type { WriteOptions } from '../workspace/write.js';
import { Branch } from './branch.js';
import type { Shadow } from './store.js';

export interface Committed {
  /** The cluster's new revision; undefined if it needed no change. */
  readonly revision: string | undefined;
  readonly warnings: readonly string[];
}

/** Merge a copy's edits into the cluster as one change. @throws CibError, with nothing changed */
export async function commitByMerge(branch: Branch, request: CommitRequest): Promise<Committed> {
  if (!branch.hasEdits) return { revision: undefined, warnings: [] };
  const note = { ...request.note, shadow: branch.shadow.store.name };
  let resolved: Edits | undefined;
  const keep = (edits: Edits): void => {
    resolved = edits;
  };
  const policy = branch.naming({ ...request, note, keep });
  const version = await commitReviewed(branch.client, branch.edits, policy).catch(async (error: unknown) => {
    if (resolved && branch.client.backend !== 'preview') await keepResolution(branch, resolved);
    throw error;
  });
  if (request.call?.dryRun) return { revision: undefined, warnings: [] };
  const revision = version && revisionOf(version);
  return { revision, warnings: await branch.markCommitted(request.confirmWithin ? revision : undefined) };
}

/** After a failed or declined commit, save the user's conflict resolution by rebasing the copy. */
async function keepResolution(branch: Branch, resolved: Edits): Promise<void> {
  // The failure of the commit is the one to report.
  await writeRebased(branch, resolved, branch.shadow.cib.elements('status')).catch(ignoreCibError);
}

export interface ReplaceRequest extends WriteOptions {
  /** Replace the status too. */
  readonly whole?: boolean;
  readonly removal: RemovalPolicy;
}

/** Replace the cluster's configuration with a copy's. The warnings name what that overwrote. */
export async function commitByReplace(shadow: Shadow, client: CibClient, request: ReplaceRequest): Promise<Committed> {
  const { whole, confirmWithin } = request;
  const isUsable = !shadow.damage && shadow.cib.child('configuration') !== undefined;
  const branch = isUsable ? await Branch.open(shadow, client) : undefined;
  const { base: current } = await Workspace.open(client);
  const cib = withoutStaleHolds(shadow.cib, current);
  const replacement: Request = {
    operation: 'replace',
    section: whole ? undefined : 'configuration',
    input: whole ? cib : cib.child('configuration'),
    confirmWithin,
    note: { ...request.note, shadow: shadow.store.name },
  };
  const overwritten = overwrittenBy(cib, branch?.base.cib, current).join(', ');
  const lost = overwritten && `${branch ? 'newer changes to' : "the cluster's version of"} ${overwritten}`;
  if (request.call?.dryRun || client.backend === 'preview') {
    await client.call({ ...replacement, options: request.call });
    return {
      revision: undefined,
      warnings: lost ? [`the commit replaces the configuration, and overwrites ${lost}`] : [],
    };
  }
  const edits = replacing(current, cib);
  // A whole CIB brings its own status, and its version would be outdated after a stop.
  const version =
    isUsable && !whole && (await needsStop(client, edits, request.removal))
      ? await commitInOrder(client, edits, request.removal, { confirmWithin, note: replacement.note })
      : (await client.call(replacement)).version;
  const revision = !version || String(version.epoch) === current.get('epoch') ? undefined : revisionOf(version);
  const warnings = (await branch?.markCommitted(confirmWithin ? revision : undefined)) ?? [];
  if (lost) {
    warnings.push(`overwrote ${lost}`);
    if (client.backend === 'live') warnings.push(`to revert this commit: crm cib undo ${revision}`);
  }
  return { revision, warnings };
}

/**
 * The objects whose changes since the base a replacement would discard. Without a base, all objects that it would
 * modify or delete.
 */
export function overwrittenBy(copy: Element, base: Element | undefined, current: Element): string[] {
  if (base?.has('epoch') && ['admin_epoch', 'epoch'].every((name) => base.get(name) === current.get(name))) return [];
  const newer = base && new Set(changedObjects(base, current).map(objectKey));
  return changedObjects(current, copy)
    .filter((object) => newer?.has(objectKey(object)) ?? object.change !== 'create')
    .map(objectName);
}

/** Bring the cluster's changes and status into a copy, keeping its edits. The revision is that of the new base. */
export async function rebaseShadow(branch: Branch, policy: ConflictPolicy): Promise<Committed> {
  const { output, version } = await branch.client.call({ operation: 'query' });
  const current = output as Element;
  const result = await branch.reconciler(policy).merge(current);
  await validateMerge(current, result.cib);
  await writeRebased(branch, { base: current, cib: result.cib, renames: result.renames }, current.elements('status'));
  return { revision: revisionOf(version), warnings: discardWarnings(result) };
}

function writeRebased(branch: Branch, { base: current, cib, renames }: Edits, status: Element[]): Promise<void> {
  const { shadow, base } = branch;
  const copy = current.cloneShallow();
  const schema = cib.get('validate-with');
  if (schema !== undefined) copy.set('validate-with', schema);
  copy.children.push(...cib.elements('configuration'), ...status);
  const rebased = { ...base, cib: current, renames, wasEdited: !branch.isSnapshot, trial: undefined };
  return shadow.store.write(serializePretty(copy), rebased, shadow);
}
