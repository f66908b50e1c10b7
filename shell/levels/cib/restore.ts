import { invertRenames, type Renames } from '../../../cib/merge/recorded.js';
import { isTime } from '../../../cib/time/moment.js';
import type { Element } from '../../../cib/xml/element.js';
import { revisionOf } from '../../../lib/editing/journal.js';
import { TAG } from '../../../lib/editing/objects.js';
import { Configuration, restoreObjects, Workspace } from '../../../lib/editing/workspace.js';
import { historyCommit } from '../../change/commit.js';
import type { Grammar } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { planOf, planText } from '../../plan/plan.js';
import { type Restored, restored } from '../../plan/restored.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { reportDeadline, withCommitWords } from '../commit-words.js';
import { secretNames } from '../secrets.js';
import { idsAcross } from '../selector.js';
import {
  configurationInUse,
  configurationNamed,
  type NamedConfiguration,
  OBJECT,
  OPERAND,
  OPERAND_HELP,
  renamesBetween,
} from './operand.js';
import { utcText } from './revision.js';

const OPTIONS = ['force', 'confirm', 'comment', 'test'] as const;

/** Words that cannot be ids. */
const PART_OF_TIME = /^(?:[\d+-].*|.*[ ,].*|ago)$/i;
/** Other abbreviations that could end a time, such as `mon` and `ms`, are common ids. */
const END_OF_TIME = /^(?:[smhdwZ]|hrs?|(?:sec|min)s?|[aApP]\.?[mM]\.?|(?!(?:mon|tue|wed|thu|fri|sat|sun)s?$).{3,})$/;

/** How many words name the configuration, since a time needs no quotes. */
export function operandLength(words: readonly string[], now: Date): number {
  const longestTime = words.findLastIndex(
    (last, at) => END_OF_TIME.test(last) && isTime(words.slice(0, at + 1).join(' '), now),
  );
  return (
    1 +
    Math.max(
      0,
      longestTime,
      words.findLastIndex((text) => PART_OF_TIME.test(text)),
    )
  );
}

const SOURCE: Grammar<{ when: string; ids: string[] }> = {
  usage: '<config> [<id> ...]',
  read(reader, session) {
    const words = [reader.any(OPERAND)];
    // A time needs no quotes.
    while (!reader.done && !OPTIONS.some((keyword) => keyword === reader.next)) words.push(reader.any(OBJECT));
    reader.expect(OBJECT);
    const length = operandLength(words, session.now());
    return {
      when: words.slice(0, length).join(' '),
      ids: words.slice(length),
    };
  },
};

export const RESTORE = command({
  name: 'restore',
  later: true,
  summary: 'Restore the configuration, or some objects, from a revision or a shadow copy',
  help: `Reverts all later changes at once; \`undo\` reverts a single one. Shows the diff and the planned actions, asks on a terminal, and commits the result as a new change, which \`undo\` can revert. The options are those of \`commit\`. Unlike \`commit\`, it does not merge a copy with later changes.\n\n${OPERAND_HELP}\n\nWith IDs or patterns, restores only those objects and their members, and deletes those that <config> lacks. If a reference would dangle, nothing changes, and the error names the object to add.\n\nThe list of nodes and the state that agents keep in the configuration, such as promotion scores, stay as they are now.\n\nA name such as 0.12.0@node3 stands for a dropped configuration that \`status\` lists; run the command on that node.`,
  examples: [
    'restore 0.12.0',
    'restore 0.12.0 website',
    'restore "1 hour ago"',
    'restore test website',
    'restore 0.12.0 --dry-run',
  ],
  effect: 'edits',
  grammar: withCommitWords(SOURCE, OPTIONS),
  async run({ when, ids, ...words }, session) {
    const isShadow = Boolean(session.env['CIB_shadow']);
    const current = await configurationInUse(session);
    const source = await configurationNamed(session, when, !isShadow);
    const whole = await restoredFrom(source, current);
    const { cib, kept, renames } = ids.length > 0 ? limitedTo(ids, current.cib, whole, session) : whole;
    const part = ids.length > 0 ? `${ids.join(', ')} of ` : '';
    const changes = await planOf(current.cib, cib, await secretNames(session), renames);
    if (kept.length > 0)
      session.say('warning', `not restored, because the cluster or an agent maintains it: ${kept.join(', ')}`);
    if (changes.length > 0 && !session.previews) {
      const date = source.past?.time === undefined ? '' : ` of ${utcText(source.past.time)} UTC`;
      session.narrate(
        `Restoring ${part}${source.markRestored ? 'the dropped ' : ''}${source.title}${date} makes these changes:\n${planText(changes, session.console.paint)}`,
      );
    }
    const options = { ...words, isShadow, question: 'Do you want to restore it?' };
    const edits = { base: current.cib, cib, renames, purpose: 'undo' } as const;
    const { version } = await historyCommit(
      session,
      ['cib restore', source.name, ...ids].join(' '),
      options,
      'run the command again',
    )(edits);
    // The rest of a dropped configuration stays available.
    if (!session.previews && !isShadow && ids.length === 0) await source.markRestored?.();
    if (!version)
      return remarks(`the configuration${part && ` of ${ids.join(', ')}`} is already that of ${source.title}`);
    reportDeadline(session, words);
    const advice = isShadow ? ` in ${current.title}` : `; to revert that: crm cib undo ${revisionOf(version)}`;
    return remarks(`${part}${source.title} restored${advice}`);
  },
});

type Restoration = Restored & { readonly renames: Renames | undefined };

function limitedTo(words: readonly string[], current: Element, whole: Restoration, session: Session): Restoration {
  const present = new Configuration(current);
  const ids = idsAcross([new Configuration(whole.cib), present], words);
  for (const tag of words.filter((text) => present.find(text)?.kind === TAG))
    session.say('warning', `this restores the tag ${tag} itself; for its resources, write tag:${tag}`);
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

async function restoredFrom(source: NamedConfiguration, current: NamedConfiguration): Promise<Restoration> {
  const byTool = source.later.filter(({ client }) => client === 'crm_attribute').map(({ patch, undo }) => patch + undo);
  const isByTool = ({ id }: Element): boolean =>
    byTool.some((text) => text.includes(`"${id}"`) || text.includes(`'${id}'`));
  const renames = renamesBetween(current, source);
  return { ...restored(current.cib, await inSchemaOf(current.cib, source.cib), renames ?? [], isByTool), renames };
}

/** The schema is not restored, so upgrade a configuration from before it was raised. */
async function inSchemaOf(current: Element, past: Element): Promise<Element> {
  const to = current.get('validate-with');
  if (to === undefined || to === past.get('validate-with')) return past;
  const { root } = await (await import('../../../cib/upgrade/upgrade.js')).upgrade(past, { to });
  return root;
}
