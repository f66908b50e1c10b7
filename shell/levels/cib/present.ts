/** A shadow copy keeps the status from when it was made. These relate it to the cluster as it is now. */
import { withoutStaleHolds } from '../../../cib/merge/holds.js';
import { chainRenames } from '../../../cib/merge/recorded.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { type Impact, impactOfEdits } from '../../../lib/editing/impact.js';
import { revisionIn } from '../../../lib/editing/journal.js';
import { Branch, type Shadow } from '../../../lib/editing/shadow.js';
import { exposuresFor } from '../../../lib/editing/transaction.js';
import { type Edits, readCurrent, replacing } from '../../../lib/editing/workspace.js';
import type { Session } from '../../session.js';
import { secretNames } from '../secrets.js';
import { readShadow, withCluster } from './shadow.js';

/**
 * What committing a copy would change in the cluster. Warns of conflicts, in which the copy wins.
 * @param branch undefined for a copy without a base
 */
export async function editsOfCommit(
  session: Session,
  client: CibClient,
  shadow: Shadow,
  branch: Branch | undefined,
): Promise<Edits> {
  const { cib: current } = await readCurrent(client);
  if (!branch || branch.isBackup) return replacing(current, withoutStaleHolds(shadow.cib, current));
  const merged = await branch.reconciler({ prefer: 'mine' }).merge(current);
  if (merged.conflicts.length > 0) {
    for (const line of await branch.reconciler({ secret: await secretNames(session) }).conflicts(current))
      session.say('warning', `conflict in ${line}`);
  }
  return { base: current, cib: merged.cib, renames: merged.renames };
}

/** A copy as it would be after a commit of staged edits. */
export function withStaged(stored: Shadow, { cib, renames = [] }: Pick<Edits, 'cib' | 'renames'>): Shadow {
  const base = stored.base && { ...stored.base, renames: chainRenames([stored.base.renames ?? [], renames]) };
  return { ...stored, cib, base };
}

/**
 * The actions that `cib commit` would cause now, if the copy had this configuration.
 * @returns undefined if the copy was not made from a CIB that is within reach
 */
export async function impactOfCopy(
  session: Session,
  staged: Pick<Edits, 'cib' | 'renames'>,
  name?: string,
  at = session.now().getTime(),
): Promise<Impact | undefined> {
  const shadow = withStaged(await readShadow(session, name), staged);
  return withCluster(session, async (client) => {
    const branch = await Branch.open(shadow, client);
    if (!branch) return undefined;
    const edits = await editsOfCommit(session, client, shadow, branch);
    return impactOfEdits(edits, client, at, undefined, exposuresFor(session.env));
  }).catch(ignoreCibError);
}

/** Warn that the copy in use has a status of its own, unless the cluster is unchanged since the copy was made. */
export async function warnOfOwnStatus(session: Session): Promise<void> {
  const shadow = await readShadow(session).catch(ignoreCibError);
  const query = (client: CibClient) => client.call({ operation: 'query', options: { noChildren: true } });
  const present = shadow && (await withCluster(session, query).catch(ignoreCibError))?.output;
  if (!shadow || !present || (shadow.base && revisionIn(shadow.base.cib) === revisionIn(present))) return;
  const advice = shadow.base ? '; `cib rebase` updates it, and `cib plan` shows what a commit would do now' : '';
  session.say('warning', `this uses the status in shadow copy '${shadow.store.name}', not the cluster's${advice}`);
}
