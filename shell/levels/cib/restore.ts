import { invertRenames, type Renames } from '../../../cib/merge/recorded.js';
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
import { restoreObjects, Workspace } from '../../../lib/editing/workspace.js';
import type { Grammar } from '../../grammar/argument.js';
import { fromSources, orAnyName } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { planOf, planText } from '../../plan/plan.js';
import { type Restored, restored } from '../../plan/restored.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { reportDeadline, withCommitWords } from '../commit-words.js';
import { historyCommit } from '../review.js';
import { secretNames } from '../secrets.js';
import { journalOf } from './log.js';
import { REVISION_OR_TIME, revisionFor, TIME_HELP, utcText } from './revision.js';

const OPTIONS = ['force', 'confirm', 'comment', 'test'] as const;

const OBJECT = orAnyName(fromSources('<id>', (sources) => sources.ids()));
const TIME_WORD = /^(?:[^a-z_].*|.*[ ,].*|ago|utc|gmt|[ap]\.?m\.?|(?:mon|tues|wednes|thurs|fri|satur|sun)day)$/i;
const TIME_OF_DAY = /^\d\d?(?::\d|h\d|h$| ?[ap]\.?m)/i;
const UNIT = /^(?:[smhdwy]|(?:sec|second|min|minute|hr|hour|day|week|month|year)s?)$/i;
const MONTH =
  /^(?:jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|(?:nov|dec)(?:ember)?)\.?$/i;

/**
 * Separates an unquoted time from the ids after it. The parser of times cannot decide that: it takes `mongo` for a
 * Monday, and the whole configuration would be restored.
 */
export function splitTime(words: readonly string[]): { when: string; ids: string[] } {
  const isOfTime = (word: string, at: number): boolean =>
    TIME_WORD.test(word) ||
    word === 'Z' ||
    (/^today$/i.test(word) && TIME_OF_DAY.test(words.slice(0, at).join(' '))) ||
    (/^(?:\d+(?:st|nd|rd|th|\.\d*)?|an?)$/.test(words[at - 1] ?? '') && (UNIT.test(word) || MONTH.test(word)));
  const isRevision = /^\d+\.\d\S* \D/.test(words.join(' ')) && !UNIT.test(words[1] ?? '') && words[1] !== 'ago';
  const length = isRevision ? 1 : Math.max(1, words.findLastIndex(isOfTime) + 1);
  return { when: words.slice(0, length).join(' '), ids: words.slice(length) };
}

const SOURCE: Grammar<{ when: string; ids: string[] }> = {
  usage: '<revision>|<time> [<id> ...]',
  read(reader) {
    const words = [reader.any(REVISION_OR_TIME)];
    // A time needs no quotes.
    while (!reader.done && !OPTIONS.some((keyword) => keyword === reader.next)) words.push(reader.any(OBJECT));
    reader.expect(OBJECT);
    return splitTime(words);
  },
};

export const RESTORE = command({
  name: 'restore',
  later: true,
  summary: 'Go back to the configuration of an earlier revision or time',
  help: `Reverts all later changes at once; \`undo\` reverts a single one. Shows the diff and the planned actions, asks on a terminal, and commits the result as a new change, which \`undo\` can revert. The options are those of \`commit\`. ${TIME_HELP}\n\nWith IDs, restores only those objects and their members, and deletes those that did not exist then. If a reference would dangle, nothing changes, and the error names the object to add.\n\nThe list of nodes and the state that agents keep in the configuration, such as promotion scores, stay as they are now.\n\nA name such as 0.12.0@node3 stands for a dropped configuration that \`status\` lists; run the command on that node. 0.12.0 alone also does, unless the cluster has had that revision too: then write 0.12 for the cluster's.`,
  examples: ['restore 0.12.0', 'restore 0.12.0 website', 'restore "1 hour ago"', 'restore 0.12.0 --dry-run'],
  effect: 'edits',
  grammar: withCommitWords(SOURCE, OPTIONS),
  async run({ when, ids, ...words }, session) {
    const client = await journalOf(session);
    const journal = await readJournal(client);
    const dropped = await droppedConfiguration(client, journal, when);
    const revision = dropped ? when : await revisionFor(session, journal, when);
    const past = dropped
      ? restored(journal.cib, await inSchemaOf(journal.cib, dropped.cib), [], () => false)
      : await restoredAt(journal, revision);
    const whole = { ...past, renames: dropped ? undefined : renamesSince(journal, revision) };
    const { cib, kept, renames } = ids.length > 0 ? limitedTo(ids, journal.cib, whole, session) : whole;
    const part = ids.length > 0 ? `${ids.join(', ')} of ` : '';
    const changes = await planOf(journal.cib, cib, await secretNames(session), renames);
    if (kept.length > 0)
      session.say('warning', `not restored, because the cluster or an agent maintains it: ${kept.join(', ')}`);
    if (changes.length > 0 && !session.previews) {
      const made = dropped ? undefined : entryOf(journal.entries, revision);
      const date = made ? ` of ${utcText(made.time)} UTC` : '';
      session.narrate(
        `Restoring ${part}${dropped ? 'the dropped ' : ''}revision ${revision}${date} makes these changes:\n${planText(changes, session.console.paint)}`,
      );
    }
    const options = { ...words, question: 'Do you want to restore it?' };
    const edits = { base: journal.cib, cib, renames, purpose: 'undo' } as const;
    const { version } = await historyCommit(
      session,
      ['cib restore', revision, ...ids].join(' '),
      options,
      'run the command again',
    )(edits);
    if (!session.previews) await dropped?.markRestored();
    if (!version)
      return remarks(`the configuration${part && ` of ${ids.join(', ')}`} is already that of revision ${revision}`);
    reportDeadline(session, words);
    return remarks(`${part}revision ${revision} restored; to revert that: crm cib undo ${revisionOf(version)}`);
  },
});

type Restoration = Restored & { readonly renames: Renames | undefined };

function limitedTo(ids: readonly string[], current: Element, whole: Restoration, session: Session): Restoration {
  const workspace = new Workspace(current);
  workspace.edit((editor) => {
    for (const text of restoreObjects(editor, whole.cib, ids, invertRenames(whole.renames ?? [])))
      session.say('warning', text);
    return [];
  });
  const isNamed = (name: string): boolean =>
    ids.some((id) => id === name || workspace.find(id)?.element.some((part) => part.get('name') === name));
  return { cib: workspace.cib, renames: workspace.renames, kept: whole.kept.filter(isNamed) };
}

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
