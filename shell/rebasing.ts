/** Keeps the configuration that is being edited on top of the cluster's, by rebasing the staged edits. */
import { CibError } from '../cib/result/error.js';
import type { Element } from '../cib/xml/element.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import { revisionIn } from '../lib/editing/journal.js';
import { Conflicting, type Edits, editable, Reconciler, readCurrent, Workspace } from '../lib/editing/workspace.js';
import { conflictPolicy } from './change/settings.js';
import type { Message } from './level.js';
import type { Session } from './session.js';

/** A conflict that prevents the staged edits from being rebased. */
export interface StagedConflict {
  readonly workspace: Workspace;
  /** `revision` identifies the staged edits, and `stamp` the cluster's CIB, at the time of the conflict. */
  readonly revision: object;
  readonly stamp: string;
  readonly current: Element;
  readonly lines: readonly string[];
}

/** The root attributes that change with the configuration, or that affect the predicted impact. */
const STAMP_ATTRIBUTES = ['admin_epoch', 'epoch', 'cib-last-written', 'validate-with', 'have-quorum', 'dc-uuid'];

const stampOf = (cib: Element | undefined): string => STAMP_ATTRIBUTES.map((name) => cib?.get(name)).join(' ');

const warning = (text: string): Message => ({ level: 'warning', text });

const HEADLINE = 'the staged edits conflict with a change in the cluster:';
const ADVICE = 'resolve with `rebase`, `rebase mine` or `rebase theirs`; until then, `show` lacks later changes';

/**
 * Rebase a workspace if the cluster has changed, unless that conflicts.
 * @returns messages for the user. A conflict is returned once.
 */
export async function rebaseOnCluster(session: Session, workspace: Workspace): Promise<Message[]> {
  try {
    return await rebaseIfChanged(session, await session.cib(), workspace);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const revision = revisionIn(workspace.base);
    return [warning(`cannot read the current configuration (${error.message}); working on revision ${revision}`)];
  }
}

async function rebaseIfChanged(session: Session, client: CibClient, workspace: Workspace): Promise<Message[]> {
  const stamp = stampOf((await client.call({ operation: 'query', options: { noChildren: true } })).output);
  const previousConflict = session.conflict;
  if (previousConflict?.stamp === stamp && previousConflict.revision === workspace.revision) return [];
  if (stamp === stampOf(workspace.base)) {
    session.conflict = undefined;
    return [];
  }
  const { cib: current } = await readCurrent(client);
  if (!workspace.isChanged) {
    workspace.rebase(current, current, []);
    session.conflict = undefined;
    return [];
  }
  const { revision } = workspace;
  const { describe } = await conflictPolicy(session, 'rebase', undefined);
  try {
    const merged = await new Reconciler(client, workspace, { describe }).merge(current);
    // An interrupted command must not undo later edits.
    if (workspace.revision === revision) adopt(session, workspace, { ...merged, base: current });
    return workspace.isChanged ? [] : [{ level: 'info', text: 'the cluster now has all staged edits; none is left' }];
  } catch (error) {
    if (!(error instanceof Conflicting)) throw error;
    const lines = error.details;
    session.conflict = { workspace, revision, stamp: stampOf(current), current, lines };
    const isNew = lines.some((line) => !line.startsWith(' ') && !previousConflict?.lines.includes(line));
    return isNew ? [HEADLINE, ...lines, ADVICE].map(warning) : [];
  }
}

/** Replace the workspace's base and staged edits with the result of a merge. */
export function adopt(session: Session, workspace: Workspace, { base, cib, renames = [] }: Edits): void {
  workspace.rebase(base, editable(base, cib), renames);
  session.conflict = undefined;
}

/**
 * The staged edits as `commit` would write them now. If they conflict, this shows the conflicts, and gives what
 * `commit mine` would write.
 * @param level the severity of the conflict messages
 */
export async function pendingCommit(session: Session, level: Message['level'] = 'warning'): Promise<Workspace> {
  const workspace = await session.workspace({ showsConflicts: false });
  if (!session.conflict) return workspace;
  const { current, lines } = session.conflict;
  for (const line of [HEADLINE, ...lines]) session.say(level, line);
  session.say(level, '`commit` would stop at this; what follows is for `commit mine`');
  const merged = await new Reconciler(await session.cib(), workspace, { prefer: 'mine' }).merge(current);
  return Workspace.resumed(current, editable(current, merged.cib), [...workspace.changed], merged.renames);
}
