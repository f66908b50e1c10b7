import { RESOURCES } from '../../../cib/document/elements.js';
import { groupBy } from '../../../cib/order/lists.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { Comment } from '../../../cib/xml/element.js';
import { type OnForceable, revise, UnshownEffect } from '../../../lib/editing/edits.js';
import { type ConfiguredObject, commentsOf, objectKey, type PlacedDraft } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import type { Session } from '../../session.js';
import type { ExcerptContext } from '../../source/excerpt-context.js';
import { storedComment } from '../../syntax/comment.js';
import { PLAIN } from '../../syntax/paint.js';
import { linesIn } from '../../syntax/read.js';
import { selectShown } from './selection.js';
import { shownStatements, shownText } from './show.js';
import { readStatements, refuseEmpty, unlessForced, warnOfOrder } from './statements.js';
import { xmlOf } from './xml.js';

/** A part of the configuration as editable text. */
export interface Excerpt {
  readonly text: string;
  readonly xml: boolean;
  readonly context: ExcerptContext;
  /**
   * Stage the edited text.
   * @throws CibError with line and column
   */
  take(changed: string): Promise<void>;
}

/**
 * @param words selectors, optionally preceded by `xml`
 * @param secret the names whose values are masked in crm syntax. A mask that is left as it is keeps its value
 */
export async function excerptOf(
  session: Session,
  workspace: Workspace,
  words: readonly string[],
  secret?: RegExp,
): Promise<Excerpt> {
  const xml = words[0] === 'xml';
  const selectors = xml ? words.slice(1) : words;
  const text = xml ? xmlOf(workspace, selectors) : await shownText(session, workspace, selectors, PLAIN, secret);
  const draftsOf = (version: string) => readStatements(session, workspace, version, { xml, replaces: true });
  const stage = async (changed: string, judge: (mayBeRename: boolean) => OnForceable): Promise<void> => {
    const drafts = await draftsOf(secret ? await unmasked(session, workspace, selectors, changed, secret) : changed);
    if (!xml) keepLastComments(session, drafts, changed);
    if (selectors.length === 0) refuseEmpty(session, drafts, 'the edited text');
    await warnOfOrder(session, workspace, drafts);
    // Ignore parse errors in the original text: the user may be editing the configuration to repair them.
    const readOriginal = async () => (await draftsOf(text).catch(ignoreCibError)) ?? [];
    const shown = selectShown(workspace, selectors);
    const remarks = await revise(
      workspace,
      readOriginal,
      drafts,
      shown,
      judge(replacesResource(workspace, shown, drafts)),
    );
    for (const remark of remarks) session.say('info', remark);
  };
  return {
    text,
    xml,
    get context() {
      return { cib: workspace.cib, shown: selectShown(workspace, selectors).map(objectKey) };
    },
    async take(changed) {
      let effects: readonly UnshownEffect[] = [];
      try {
        await stage(changed, (mayBeRename) => (errors, warnings) => {
          if (errors.every((each) => each instanceof UnshownEffect)) effects = errors;
          if (effects.length > 0 && !mayBeRename && !session.canAsk && !session.options.no) {
            for (const { verb, subject } of effects)
              session.say('warning', `this edit also ${verb}s ${subject}, which the text does not show`);
            return unlessForced(session)([], warnings);
          }
          unlessForced(session)(session.canAsk || session.options.no ? errors : withAdvice(errors), warnings);
        });
      } catch (error) {
        const mayAccept = session.canAsk || session.options.yes;
        if (effects.length === 0 || !mayAccept || !(await session.ask(questionAbout(effects)))) throw error;
        await stage(changed, () => () => undefined);
      }
    },
  };
}

/** One resource goes and another comes. If that was meant as a rename, the new one would run without its constraints. */
function replacesResource(
  workspace: Workspace,
  shown: readonly ConfiguredObject[],
  drafts: readonly PlacedDraft[],
): boolean {
  const isResource = ({ element }: ConfiguredObject | PlacedDraft): boolean => RESOURCES.has(element.name);
  const kept = new Set(drafts.map(({ element }) => element.id));
  return (
    shown.some((each) => isResource(each) && !kept.has(each.id)) &&
    drafts.some((each) => isResource(each) && !workspace.findResource(each.element.id ?? ''))
  );
}

function withAdvice(errors: readonly CibError[]): readonly CibError[] {
  const last = errors.at(-1);
  if (!(last instanceof UnshownEffect)) return errors;
  const advice = 'to accept these changes outside the text, run crm with --yes';
  return errors.with(-1, new CibError(last.code, last.message, last.place, [advice]));
}

function questionAbout(effects: readonly UnshownEffect[]): string {
  const clauses = [...groupBy(effects, ({ verb }) => verb)].map(
    ([verb, same]) => `${verb}s ${same.map(({ subject }) => subject).join(', ')}`,
  );
  return `Outside the text, this edit ${clauses.join(', and ')}. Do you want to go on?`;
}

/** A comment is stored with the statement below it. Those that have none go to the last statement. */
function keepLastComments(session: Session, drafts: PlacedDraft[], text: string): void {
  const lines = linesIn({ text }).map((line) => line.text);
  const comments = lines.slice(lines.findLastIndex((line) => !line.startsWith('#')) + 1);
  const at = drafts.findLastIndex(({ isImplied }) => !isImplied);
  const last = drafts[at];
  if (!last || comments.length === 0) return;
  const { element } = last;
  for (const comment of comments) element.insert(new Comment(storedComment(comment)), commentsOf(element).length);
  drafts[at] = { ...last, isUnchanged: false };
  session.say('info', 'the comment at the end now stands above the last statement');
}

/** Restores the statements that are as they were printed, so that their objects keep their XML. */
async function unmasked(
  session: Session,
  workspace: Workspace,
  selectors: readonly string[],
  edited: string,
  secret: RegExp,
): Promise<string> {
  const masked = await shownStatements(session, workspace, selectors, PLAIN, secret);
  const clear = await shownStatements(session, workspace, selectors);
  let text = `\n${edited}\n`;
  for (const [at, statement] of masked.entries())
    if (statement !== clear[at]) text = text.replace(`\n${statement}`, () => `\n${clear[at]}`);
  return text.slice(1, -1);
}
