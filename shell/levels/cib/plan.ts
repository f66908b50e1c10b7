import { forced } from '../../../lib/clients/cib/forced.js';
import { type CommitPlan, planCommit } from '../../../lib/editing/commit.js';
import { EXIT_CHANGES } from '../../../lib/editing/impact.js';
import { command } from '../../level.js';
import { planOf } from '../../plan/plan.js';
import { PREVIEW, type Preview } from '../../plan/preview.js';
import { report } from '../../report.js';
import type { Session } from '../../session.js';
import type { CommitWords } from '../commit-words.js';
import { conflictPolicy, reviewerFor } from '../review.js';
import { warnIfRestricted } from '../schedule.js';
import { secretNames } from '../secrets.js';
import { commitShadow, nameAndOptions } from './commit.js';
import { readShadow, withCluster } from './shadow.js';

export const PLAN = command({
  name: 'plan',
  later: true,
  summary: 'Preview the commit of a shadow copy: its diff, findings and actions',
  help: "Merges the copy (by default the one in use) with the cluster's present configuration, verifies the result, and lists what the cluster would start, stop or move in its present state. On a terminal it also warns of a new single point of failure. Nothing is changed, so anyone can review a colleague's copy. The options are those of `commit`.\n\nThe exit status is 0 without changes, 2 with changes, and 1 if the commit would be refused.",
  examples: ['plan', 'plan test', 'plan test theirs'],
  grammar: nameAndOptions('[merge|replace] [mine|theirs] [force] [test <file>]', [
    'merge',
    'replace',
    'mine',
    'theirs',
    'force',
    'test',
  ]),
  async run(words, session) {
    const { edits, verdict, impact, refusal } = await planFor(session, words);
    const changes = edits ? await planOf(edits.base, edits.cib, await secretNames(session)) : [];
    for (const text of verdict.errors) session.say('error', text);
    for (const { level, text } of verdict.findings) session.say(level, text);
    const schema = edits?.cib.get('validate-with');
    const isUpgrade = schema !== undefined && schema !== edits?.base.get('validate-with');
    const value: Preview = { changes, ...(isUpgrade && { schema }), ...(impact && { impact }) };
    if (!refusal)
      return { value, status: changes.length > 0 || isUpgrade || impact?.effects.length ? EXIT_CHANGES : 0 };
    report(session, refusal);
    return { ...(edits && { value }), failed: true };
  },
  ...PREVIEW,
});

async function planFor(session: Session, words: CommitWords & { name: string | undefined }): Promise<CommitPlan> {
  const shadow = await readShadow(session, words.name);
  const policy = await conflictPolicy(session, `cib commit ${shadow.store.name}`, words.prefer);
  const settings = await reviewerFor(session, words);
  const call = { dryRun: true, withoutQuorum: words.force };
  return withCluster(session, (client) =>
    planCommit(settings, async (reviewer) => {
      await warnIfRestricted(session, client);
      const request = { ...policy, chooser: undefined, call, reviewer };
      const result = await commitShadow(session, shadow, words.force ? forced(client) : client, words, request);
      for (const text of result?.warnings ?? []) session.say('warning', text);
    }),
  );
}
