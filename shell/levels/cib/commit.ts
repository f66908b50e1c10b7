import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { markIn, pushOf } from '../../../lib/editing/journal.js';
import {
  Branch,
  mergeOf,
  overwrittenBy,
  rebaseShadow,
  replacementBy,
  type Shadow,
} from '../../../lib/editing/shadow.js';
import type { Change } from '../../../lib/editing/transaction.js';
import type { Edits } from '../../../lib/editing/workspace.js';
import { commitNothing, commitReviewed } from '../../change/commit.js';
import { showVerdict } from '../../change/findings.js';
import { isInteractive, type Review } from '../../change/review-mode.js';
import { checkSettings, conflictPolicy, transactionSettings } from '../../change/settings.js';
import { shadowNames } from '../../complete/shadows.js';
import type { Grammar } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import type { CommitOption } from '../commit-words.js';
import { type CommitWords, reportDeadline, withCommitWords } from '../commit-words.js';
import { endStaging } from '../configure/commit.js';
import { admitReverts } from '../configure/file-history.js';
import { withStaged } from './present.js';
import { readShadow, SHADOW, switchCib, withCluster } from './shadow.js';

/** An optional shadow name, then options. A word that matches both an existing shadow and an option is the name. */
export function nameAndOptions(options: readonly CommitOption[]): Grammar<CommitWords & { name: string | undefined }> {
  const name: Grammar<{ name: string | undefined }> = {
    usage: '[<shadow>]',
    read(reader, session) {
      reader.expect(SHADOW);
      const { next } = reader;
      // The keyword `test` needs a file.
      const isKeyword = options.some((each) => each === next && each !== 'at') && (next !== 'test' || reader.left > 1);
      const isName = next !== undefined && (!isKeyword || shadowNames(session.env).includes(next));
      return { name: isName ? reader.any(SHADOW) : undefined };
    },
  };
  return withCommitWords(name, options);
}

export const COMMIT = command({
  name: 'commit',
  // The comment is stored separately.
  recordsNoArguments: true,
  summary: 'Commit a shadow copy to the cluster',
  help: "Merges the edits of the copy (by default the one in use, with its staged edits) with what changed in the cluster since the copy was made, verifies the result, shows its impact (on a terminal also its diff) and commits it as one change. If both sides changed the same setting, you choose or edit on a terminal; a script fails and nothing changes. `mine` or `theirs` resolves all conflicts, and `force` commits despite verification errors.\n\nA copy that you create and never try to edit is a backup: committing it reverts all later changes, which needs `replace`, or on a terminal your consent. A backup and `replace` overwrite the cluster's configuration, with a warning that names what was overwritten. So does an empty or imported copy, unless the history has its base. On a terminal, such a copy asks before it reverts a command. `merge` never replaces.\n\nWith `test`, the merged result must pass the failover tests in that file, even with `force`. With `confirm`, the cluster rolls the commit back unless `confirm` follows within that many minutes (default 10). `log` shows the `comment` and the name of the copy.",
  examples: [
    'commit',
    'commit test theirs',
    'commit test confirm 5',
    'commit test comment "longer timeouts"',
    'commit trial test failover.test',
    'commit backup replace',
  ],
  effect: 'edits',
  grammar: nameAndOptions(['merge', 'replace', 'mine', 'theirs', 'force', 'confirm', 'comment', 'test']),
  async run(words, session) {
    if (!words.name && !session.env['CIB_shadow']) throw new CibError('EINVAL', 'There is nothing to commit');
    const shadow = await storingStaged(session, await readShadow(session, words.name), words);
    const { name } = shadow.store;
    const settings = await transactionSettings(session, words, `cib commit ${name}`);
    const committed = await withCluster(session, async (client) => {
      const branch = await branchToMerge(session, shadow, client, words);
      if (branch && !branch.hasEdits) return commitNothing(session, client).then(() => undefined);
      const source = await changeOfCopy(session, shadow, branch, client, words);
      const asking = source.warnings && (await askingToReplace(session, shadow, client, source.edits, words));
      return commitReviewed(
        session,
        { client, source, settings },
        { ...words, ...asking, logsImpact: true, diff: 'show' },
      );
    });
    if (!committed) {
      const hint = `\`cib commit ${name} replace\` restores the copy as it is`;
      session.say('warning', `${session.command}: '${name}' has no uncommitted edits; ${hint}`);
      return undefined;
    }
    for (const warning of committed.warnings) session.say('warning', warning);
    if (session.previews) return undefined;
    // Keep the copy if a rollback may follow. Otherwise scripts expect to continue on the live CIB.
    if (session.temporaryShadow && isInUse(session, shadow) && !words.confirmWithin)
      await switchCib(session, undefined);
    if (!session.openWorkspace?.isChanged) await session.useShadow(session.env['CIB_shadow']);
    const text = `${session.command}: committed '${name}' shadow CIB to the cluster`;
    session.tell({ level: 'info', text, ...(session.change.written.version && { only: 'program' }) });
    if (committed.version) reportDeadline(session, words);
    return undefined;
  },
});

const isInUse = ({ env }: Session, { store }: Shadow): boolean => env['CIB_shadow'] === store.name;

const hasStagedEdits = (session: Session, shadow: Shadow): boolean =>
  isInUse(session, shadow) && session.openWorkspace?.isChanged === true;

/** The copy with the edits that are staged for it. */
export const withItsStaged = async (session: Session, shadow: Shadow): Promise<Shadow> =>
  hasStagedEdits(session, shadow) ? withStaged(shadow, await session.workspace()) : shadow;

/** Writes those edits to the copy first, because a commit makes the copy's content its base. */
async function storingStaged(session: Session, shadow: Shadow, { prefer, force }: CommitWords): Promise<Shadow> {
  if (session.previews || !hasStagedEdits(session, shadow)) return withItsStaged(session, shadow);
  const { isRefused, Transaction } = await import('../../../lib/editing/transaction.js');
  const { lineOptions, now } = session;
  const workspace = await session.workspace({ showsConflicts: false });
  const policy = await conflictPolicy(session, `cib commit ${shadow.store.name}`, prefer);
  // The line's options are meant for the cluster.
  session.lineOptions = undefined;
  try {
    const settings = {
      ...policy,
      now,
      env: session.gateEnv,
      checks: await checkSettings(session),
      acceptsErrors: force,
    };
    await new Transaction(await session.cib(), workspace, settings).commit({
      // The review of the cluster's change shows the warnings.
      verified: (verdict) => isRefused(verdict, force) && showVerdict(session, verdict),
    });
  } finally {
    session.lineOptions = lineOptions;
  }
  await endStaging(session, workspace);
  return readShadow(session, shadow.store.name);
}

/** @returns undefined if the copy replaces the cluster's configuration instead */
export async function branchToMerge(
  session: Session,
  shadow: Shadow,
  client: CibClient,
  { mode, prefer }: CommitWords,
): Promise<Branch | undefined> {
  if (mode === 'replace' && prefer === 'theirs')
    throw new CibError('EINVAL', "'theirs' cannot be combined with 'replace', which discards the cluster's changes");
  if (mode === 'replace') return undefined;
  if (mode === 'merge' || prefer !== undefined) return Branch.require(shadow, client);
  const branch = await Branch.open(shadow, client);
  // With staged edits, the user means to commit those, not to restore a backup.
  return branch?.isBackup && !hasStagedEdits(session, shadow) ? undefined : branch;
}

export async function changeOfCopy(
  session: Session,
  shadow: Shadow,
  branch: Branch | undefined,
  client: CibClient,
  words: CommitWords,
): Promise<Change> {
  if (branch) return mergeOf(branch);
  const isImported = words.mode !== 'replace' && !(await Branch.open(shadow, client));
  const merge = isImported ? await mergeOfImport(session, shadow, client, words) : undefined;
  return merge ?? replacementBy(shadow, client);
}

/**
 * A copy without a recorded base is judged like a pushed file.
 * @returns undefined if it replaces the configuration
 */
async function mergeOfImport(
  session: Session,
  shadow: Shadow,
  client: CibClient,
  { force }: CommitWords,
): Promise<Change | undefined> {
  const { cib } = shadow;
  const { name } = shadow.store;
  const request = { operation: 'replace', section: 'configuration', input: cib } as const;
  const copy = `shadow copy '${name}'`;
  const file = { name: copy, place: shadow.store.place, mark: markIn(cib.get('update-client') ?? ''), request };
  const push = await pushOf(client, file, session.now);
  if (!push) return undefined;
  const { edits, later, reverts } = push;
  await admitReverts(session, reverts, force);
  if (!edits || later?.action === 'restore') return undefined;
  const adapt: Change['adapt'] = (settings) => ({ ...settings, note: { ...settings.note, shadow: name } });
  if (later) session.say('warning', `${copy} is merged with the changes made since revision ${later.since}`);
  if (later) return { edits, adapt };
  // Merging the replacement keeps a change that arrives during this command.
  const { direct: _, ...replacement } = await replacementBy(shadow, client);
  return { ...replacement, edits, adapt };
}

/** @throws CibError if the replacement overwrites newer changes unasked, and the user cannot be asked */
async function askingToReplace(
  session: Session,
  shadow: Shadow,
  client: CibClient,
  edits: Edits,
  words: CommitWords,
): Promise<Pick<Review, 'question' | 'needsConsent'>> {
  const overwritten = overwrittenBy(edits.cib, shadow.base?.cib, edits.base).join(', ');
  if (overwritten === '') return {};
  const isRequested = words.mode === 'replace' || !(await Branch.open(shadow, client));
  const isAsked = isInteractive(session, words);
  if (isAsked) session.narrate(`This replaces the configuration and overwrites ${overwritten}.\n`);
  if (isRequested) return {};
  if (isAsked) return { question: 'Do you want to overwrite these newer changes?', needsConsent: true };
  const { name } = shadow.store;
  const problem = `'${name}' has no edits, and its commit would revert newer changes to ${overwritten}`;
  throw new CibError('ESTALE', `${problem}; nothing was changed (\`cib commit ${name} replace\` restores it)`);
}

export const REBASE = command({
  name: 'rebase',
  later: true,
  summary: "Rebase a shadow copy on the cluster's current configuration",
  help: "Brings the cluster's changes and its current status into the copy (by default the one in use) and keeps the copy's edits. Conflicts are resolved as in `commit`. The cluster is not changed.",
  examples: ['rebase', 'rebase test theirs'],
  effect: 'local',
  grammar: nameAndOptions(['mine', 'theirs']),
  async run(words, session) {
    const shadow = await readShadow(session, words.name);
    const { name } = shadow.store;
    if (hasStagedEdits(session, shadow)) {
      throw new CibError('EBUSY', 'there are staged edits: run `configure commit` or `configure refresh` first');
    }
    const policy = await conflictPolicy(session, `cib rebase ${name}`, words.prefer);
    const { revision, warnings } = await withCluster(session, async (client) =>
      rebaseShadow(await Branch.require(shadow, client), policy),
    );
    for (const warning of warnings) session.say('warning', warning);
    if (isInUse(session, shadow)) session.dropWorkspace();
    return remarks(`${session.command}: rebased '${name}' on revision ${revision}`);
  },
});
