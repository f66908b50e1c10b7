import type { Element } from '../../../cib/xml/element.js';
import {
  configurationAt,
  droppedConfiguration,
  entriesAfter,
  entryOf,
  type Journal,
  readJournal,
  renamesSince,
  revisionOf,
} from '../../../lib/editing/journal.js';
import type { Grammar } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { planOf, planText } from '../../plan/plan.js';
import { type Restored, restored } from '../../plan/restored.js';
import { remarks } from '../../result.js';
import { type CommitWords, commitWords, reportDeadline } from '../commit-words.js';
import { historyCommit } from '../review.js';
import { secretNames } from '../secrets.js';
import { journalOf } from './log.js';
import { REVISION_OR_TIME, revisionFor, TIME_HELP, utcText } from './revision.js';

const OPTIONS = ['force', 'confirm', 'comment', 'test'];

const GRAMMAR: Grammar<CommitWords & { when: string }> = {
  usage: '<revision>|<time> [force] [confirm [<minutes>]] [comment <text>] [test <file>]',
  read(reader, session) {
    const words = [reader.any(REVISION_OR_TIME)];
    // A time needs no quotes.
    while (!reader.done && !/^-/.test(reader.next ?? '') && !OPTIONS.includes(reader.next ?? ''))
      words.push(reader.any(REVISION_OR_TIME));
    return { when: words.join(' '), ...commitWords(reader, session, OPTIONS) };
  },
};

export const RESTORE = command({
  name: 'restore',
  later: true,
  summary: 'Go back to the configuration of an earlier revision or time',
  help: `Reverts all later changes at once; \`undo\` reverts a single one. Shows the diff and the planned actions, asks on a terminal, and commits the result as a new change, which \`undo\` can revert. The options are those of \`commit\`. ${TIME_HELP}\n\nThe list of nodes and the state that agents keep in the configuration, such as promotion scores, stay as they are now.\n\nA name such as 0.12.0@node3 stands for a dropped configuration that \`status\` lists; run the command on that node. 0.12.0 alone also does, unless the cluster has had that revision too: then write 0.12 for the cluster's.`,
  examples: ['restore 0.12.0', 'restore "1 hour ago"', 'restore 0.12.0 --dry-run'],
  grammar: GRAMMAR,
  previews: true,
  async run({ when, ...words }, session) {
    const client = await journalOf(session);
    const journal = await readJournal(client);
    const dropped = await droppedConfiguration(client, journal, when);
    const revision = dropped ? when : await revisionFor(session, journal, when);
    const { cib, kept } = dropped
      ? restored(journal.cib, await inSchemaOf(journal.cib, dropped.cib), [], () => false)
      : await restoredAt(journal, revision);
    const changes = await planOf(journal.cib, cib, await secretNames(session));
    if (kept.length > 0)
      session.say('warning', `not restored, because the cluster or an agent maintains it: ${kept.join(', ')}`);
    if (changes.length > 0 && !session.previews) {
      const made = dropped ? undefined : entryOf(journal.entries, revision);
      const date = made ? ` of ${utcText(made.time)} UTC` : '';
      session.narrate(
        `Restoring ${dropped ? 'the dropped ' : ''}revision ${revision}${date} makes these changes:\n${planText(changes, session.console.paint)}`,
      );
    }
    const options = { ...words, question: 'Do you want to restore it?' };
    const renames = dropped ? undefined : renamesSince(journal, revision);
    const edits = { base: journal.cib, cib, renames, purpose: 'undo' } as const;
    const { version } = await historyCommit(
      session,
      `cib restore ${revision}`,
      options,
      'run the command again',
    )(edits);
    if (!session.previews) await dropped?.markRestored();
    if (!version) return remarks(`the configuration is already that of revision ${revision}`);
    reportDeadline(session, words);
    return remarks(`revision ${revision} restored; to revert that: crm cib undo ${revisionOf(version)}`);
  },
});

async function restoredAt(journal: Journal, revision: string): Promise<Restored> {
  const later = entriesAfter(journal, revision);
  const byTool = later.filter(({ client }) => client === 'crm_attribute').map(({ patch, undo }) => patch + undo);
  const isByTool = ({ id }: Element): boolean =>
    byTool.some((text) => text.includes(`"${id}"`) || text.includes(`'${id}'`));
  return restored(
    journal.cib,
    await inSchemaOf(journal.cib, configurationAt(journal, revision)),
    renamesSince(journal, revision),
    isByTool,
  );
}

/** The schema is not restored, so upgrade a configuration from before it was raised. */
async function inSchemaOf(current: Element, past: Element): Promise<Element> {
  const to = current.get('validate-with');
  if (to === undefined || to === past.get('validate-with')) return past;
  const { root } = await (await import('../../../cib/upgrade/upgrade.js')).upgrade(past, { to });
  return root;
}
