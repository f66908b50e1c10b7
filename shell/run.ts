import { CibError, fromFileError } from '../cib/result/error.js';
import { reasonOfExit } from './answer/reason.js';
import { canPreview } from './dry-run/admit.js';
import { noteEditAttempt } from './edit-attempt.js';
import { hasLostBackslash, LOST_BACKSLASH, splitWords, typographicQuote, type Word } from './grammar/words.js';
import { throwIfInterrupted } from './interruption.js';
import { type Command, type CommandResult, type Entry, isLevel } from './level.js';
import { entryOf, findEntry, findInOtherLevels, namesItself } from './lookup.js';
import { goDown, goUp } from './navigate.js';
import { type LineChange, reportingOf } from './outcome/change.js';
import { report } from './report.js';
import { noteStaged } from './result.js';
import { misplacedText, runCommand } from './run-command.js';
import type { Session } from './session.js';
import { show } from './show.js';

export { show };

export interface LineResult {
  readonly ok: boolean;
  /** The exit status if this is the only command. */
  readonly status: number;
  /** A followed change was written, but did not work. */
  readonly isFailedChange?: boolean;
  /** The shell exits. */
  readonly quits?: boolean | undefined;
}

const DONE: LineResult = { ok: true, status: 0 };

/** When a line prints its JSON or XML document. A preparatory line does so only on failure. */
type PrintWhen = 'always' | 'failure' | 'never';

/**
 * Run a line: level names, then a command. A line that ends at a level enters it; after a command, the previous level
 * is restored. With JSON or XML output, the line prints one document.
 */
export async function runLine(session: Session, line: string, printWhen: PrintWhen = 'always'): Promise<LineResult> {
  const text = line.trim();
  if (text === '' || text.startsWith('#')) return DONE;
  session.mask.add(text);
  const execute = () => (printWhen === 'always' ? executeOrPreview(session, text) : executeLine(session, text));
  if (session.options.format === 'text') return execute();
  const path = session.stack.slice(1).map(({ name }) => name);
  return answer(session, ['crm', ...path, text].join(' '), execute, printWhen);
}

const DRY_RUN_WORD = /\s+--dry-run$/;

/** In a dry run, a single command shows its preview. A script shows one at its end. */
async function executeOrPreview(session: Session, text: string): Promise<LineResult> {
  const line = text.replace(DRY_RUN_WORD, '');
  if (line !== text) {
    const { dryRunOf, isPreviewable } = await import('./dry-run/line.js');
    if (await isPreviewable(session, line))
      return session.previews
        ? executeOrPreview(session, line)
        : dryRunOf(session, (other) => executeLine(other, line));
  }
  const result = await executeLine(session, text);
  if (!session.previews || session.line > 0) return result;
  return (await import('./dry-run/report.js')).reportDryRun(session, result);
}

/** Run an action, and print its result and messages as one document. */
export async function answer(
  session: Session,
  request: string,
  action: () => Promise<LineResult>,
  printWhen: PrintWhen = 'always',
): Promise<LineResult> {
  const { Answer } = await import('./answer/answer.js');
  const answer = new Answer(session.mask.hide(request));
  session.messages.answer = answer;
  let result: LineResult;
  try {
    result = await action();
  } finally {
    session.messages.answer = undefined;
  }
  const { ok, status } = result;
  // Entering a level prints no document.
  const silent = !answer.ran && ok && answer.messages.length === 0;
  if (silent || (ok && printWhen === 'failure')) return result;
  if (printWhen === 'never') {
    for (const { level, text } of answer.messages) session.say(level, text);
    return result;
  }
  const compact = session.line > 0 || session.prompter !== undefined;
  session.console.out(session.options.format === 'xml' ? answer.xml(status, ok) : answer.json(status, ok, compact));
  return result;
}

/** Run an action, and then wait for the change that it has made, or follow it, as the options say. */
export async function concluded(session: Session, action: () => Promise<LineResult>): Promise<LineResult> {
  const change: LineChange = {};
  session.change = change;
  try {
    const result = await action();
    if (!change.hasCommitted || reportingOf(session) === undefined) return result;
    throwIfInterrupted();
    return await (await import('./outcome/conclude.js')).conclude(session, result);
  } finally {
    if (change.log) await (await import('./outcome/observe.js')).closeLog(change);
  }
}

/** Run a non-empty line. */
const executeLine = (session: Session, text: string): Promise<LineResult> =>
  concluded(session, () => executeWords(session, text));

async function executeWords(session: Session, text: string): Promise<LineResult> {
  const { level, isConfiguring } = session;
  const depth = session.stack.length;
  session.messages.command = '';
  session.commandArguments = [];
  session.messages.errors = [];
  session.wasConfiguring = isConfiguring;
  session.dropStaleWorkspace();
  session.mayBeStale = true;
  let command: Command | undefined;
  let result: CommandResult | undefined;
  try {
    let words = splitWords(text);
    const quote = typographicQuote(text);
    if (quote) session.say('warning', `typographic quote ${quote} is not treated as a quote: use " or '`);
    for (; words.length > 0; words = words.slice(1)) {
      const [first] = words as [Word];
      if (namesItself(session.level, first.text)) continue;
      const entry = await findEntryFor(session, first);
      if (!isLevel(entry)) {
        command = entry;
        const args = argumentsOf(entry, words, text);
        if (args.some((word) => hasLostBackslash(word, text))) session.say('warning', LOST_BACKSLASH);
        result = await runCommand(session, entry, [{ ...first, text: entry.name }, ...args]);
        break;
      }
      await goDown(session, entry);
    }
  } catch (error) {
    // File errors are expected failures too.
    report(session, fromFileError(error));
    result = { failed: true };
  }
  session.mayBeStale = false;
  if (result?.failed && /:\d+(\s|$)/.test(text))
    await (await import('./complete/correct.js')).explainInstance(session, text);
  if (
    result?.failed &&
    /\s--follow$/.test(text) &&
    (command ? canPreview(command, session.level) : session.level.previews)
  )
    session.say('error', misplacedText('--follow'));
  if (result?.failed && session.isOnTerminal)
    await (await import('./complete/correct.js')).correct(session, level, text);
  const staged = session.openWorkspace?.checkpoint(text);
  // Check only inside `configure`. A command run from another level is checked by the commit that follows.
  if (staged && isConfiguring) {
    const { acceptStaged } = await import('./levels/configure/mistakes.js');
    if (!(await acceptStaged(session, staged, command?.isStatement === true))) result = { failed: true };
    else noteStaged(session);
  }
  if (session.openWorkspace && isCommit(session, text) && result?.failed) session.commitWithheld = 'failed';
  if (!result) return DONE;
  const { status, changedLevel, quits, acceptsInterruption } = result;
  let ok = result.failed !== true;
  // Leave the levels that this line entered, also after an error.
  while (!changedLevel && !quits && session.stack.length > depth)
    ok = (await forceLeave(session, acceptsInterruption)) && ok;
  if (!ok) await completeFailure(session, command);
  return { ok, status: status || (ok ? 0 : 1), quits };
}

/** Completes the document of a line that has failed, perhaps only in the commit after its command. */
async function completeFailure(session: Session, command: Command | undefined): Promise<void> {
  const { answer, change } = session;
  answer?.failWith(reasonOfExit(change.toolStatus));
  if (command?.ifRejected && answer?.value !== undefined)
    await show(session, command, { value: command.ifRejected(answer.value) });
}

/**
 * Whether the line was `configure commit`. If splitting it into words failed, `command` is empty, so match the text.
 */
const isCommit = ({ command, level }: Session, text: string): boolean =>
  command === 'configure.commit' ||
  (command === '' && level.name === 'configure' && /^(configure\s+)?commit\b/.test(text));

/** Leave the current level, even if its `leave` hook throws. */
async function forceLeave(session: Session, acceptsInterruption: boolean | undefined): Promise<boolean> {
  try {
    return await goUp(session, true, acceptsInterruption);
  } catch (error) {
    report(session, fromFileError(error));
    session.dropWorkspace();
    session.stack.pop();
    return false;
  }
}

async function findEntryFor(session: Session, word: Word) {
  const path = session.stack.slice(1).map(({ name }) => name);
  session.messages.command = [...path, word.text].join('.');
  const entry = await requireEntry(session, word.text).catch(async (error) => {
    await noteEditAttempt(session);
    throw error;
  });
  if (entry.name === word.text) return entry;
  if (entry.aliases?.includes(word.text) && !word.text.startsWith('-')) {
    session.say('warning', `This command '${word.text}' is deprecated, please use '${entry.name}'`);
  }
  session.say('info', `"${word.text}" is accepted as "${entry.name}"`);
  session.messages.command = [...path, entry.name].join('.');
  return entry;
}

/** @throws CibError that names the levels that have the command */
async function requireEntry({ level, stack: [root = level] }: Session, name: string): Promise<Entry> {
  const entry = entryOf(level, name) ?? root.entries.find((each) => each.name === name && 'everywhere' in each);
  if (entry) return entry;
  const suggestions = (await findInOtherLevels(root, name)).map(({ path }) => `\`crm ${path.join(' ')}\``);
  if (suggestions.length === 0) return findEntry(level, name);
  throw new CibError('EINVAL', `No such command at this level (use ${suggestions.join(' or ')})`);
}

function argumentsOf(command: Command, words: readonly Word[], line: string): Word[] {
  const rest = words.slice(1);
  if (command.split) return [...command.split(rest, line)];
  if (!command.raw || rest.length === 0) return [...rest];
  const { start } = rest[0] as Word;
  const raw = line.slice(start);
  // A single quoted argument loses its quotes.
  return rest.length === 1 && /^['"]/.test(raw) ? [...rest] : [{ text: raw, start, end: line.length }];
}
