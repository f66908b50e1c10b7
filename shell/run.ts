import { CibError, fromFileError } from '../cib/result/error.js';
import { clusterNode } from '../lib/os/cluster-node.js';
import { reasonOfExit } from './answer/reason.js';
import { audienceOf } from './audience.js';
import { EXIT_FAILED_CHANGE, failedChange, reportingOf, safeguardOf } from './change/options.js';
import { LineChange } from './change/steps.js';
import { redirected } from './console.js';
import { onlyReports } from './effect.js';
import { looksLikeOption, OptionScanner } from './grammar/take-options.js';
import { backslashLossOf, checkWords, LOST_BACKSLASH, typographicQuote, type Word } from './grammar/words.js';
import { throwIfInterrupted } from './interruption.js';
import { type Command, type CommandResult, type Entry, isLevel } from './level.js';
import { type Line, readLine } from './line.js';
import { recordedArguments } from './line-mask.js';
import { entryAt, namesItself, unknownCommand } from './lookup.js';
import { goDown, goUp } from './navigate.js';
import { report } from './report.js';
import { noteStaged } from './result.js';
import { noteEditAttempt, runCommand } from './run-command.js';
import type { Session } from './session.js';
import { show } from './show.js';
import { undeclared } from './supply.js';
import { PLAIN } from './syntax/paint.js';
import { effectOfLine } from './target.js';

export { show };

export interface LineResult {
  readonly ok: boolean;
  /** The exit status if this is the only command. */
  readonly status: number;
  /** A change was written, but did not work. */
  readonly isFailedChange?: boolean;
  /** That is the verdict of `--follow`, and not of `--wait`. */
  readonly wasFollowed?: boolean;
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
export async function runLine(session: Session, typed: string, printWhen: PrintWhen = 'always'): Promise<LineResult> {
  const text = typed.trim();
  if (text === '' || text.startsWith('#')) return DONE;
  session.effect = 'edits';
  session.lineOptions = undefined;
  session.lineAudience = undefined;
  const line = await readLine(session, text);
  const { options, given, path } = line;
  // An option can stand between the name of a secret and its value.
  if (options && given) session.mask.addLine([...path, ...given.words].map((word) => word.text).join(' '));
  session.lineOptions = options;
  const audience = audienceOf(session);
  session.lineAudience = audience;
  try {
    return await printing(session, line, printWhen);
  } finally {
    // A cancelled line can end after the next one has begun.
    if (session.lineOptions === options) session.lineOptions = undefined;
    if (session.lineAudience === audience) session.lineAudience = undefined;
  }
}

function printing(session: Session, line: Line, printWhen: PrintWhen): Promise<LineResult> {
  const execute = () => (printWhen === 'always' ? executeOrPreview(session, line) : executeLine(session, line));
  if (session.options.format === 'text') return execute();
  const path = session.stack.slice(1).map(({ name }) => name);
  const print = () => answer(session, ['crm', ...path, line.masked()].join(' '), execute, printWhen);
  return line.options?.format ? redirected({ ...session.unmaskedConsole, paint: PLAIN, color: false }, print) : print();
}

/** In a dry run, a single command shows its preview. A script shows one at its end. */
async function executeOrPreview(session: Session, line: Line): Promise<LineResult> {
  // A report needs the state of this session, such as the source of `history`.
  if (line.options?.dryRun && !session.previews && !onlyReports(effectOfLine(session, line)))
    return (await import('./dry-run/line.js')).dryRunOf(session, (other) => executeLine(other, line));
  const result = await executeLine(session, line);
  if (session.line > 0) await session.previews?.endStep(`line ${session.line}`, session.options, session.now);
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
  const { AnswerBuilder } = await import('./answer/answer.js');
  const answer = new AnswerBuilder(request, session.mask.hide);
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
  answer.isFailedChange = result.isFailedChange === true;
  const compact = session.line > 0 || session.prompter !== undefined;
  // A script goes on after an unstored change, but no document calls it a success.
  const { unstored } = answer;
  if (unstored !== undefined) answer.messages.push({ level: 'error', text: unstored });
  const code = unstored !== undefined || (answer.isUncertain && status === 1) ? EXIT_FAILED_CHANGE : status;
  const isOk = ok && unstored === undefined;
  const document = session.options.format === 'xml' ? answer.xml(code, isOk) : answer.json(code, isOk, compact);
  session.unmaskedConsole.out(document);
  return result;
}

/** Run an action, and then wait for the change that it has made, or follow it, as the options say. */
export async function concluded(session: Session, action: () => Promise<LineResult>): Promise<LineResult> {
  const run = () => runAndConclude(session, action);
  return clusterNode.remote ? (await import('./remote/line.js')).overConnection(session, run) : run();
}

async function runAndConclude(session: Session, action: () => Promise<LineResult>): Promise<LineResult> {
  const change = new LineChange();
  session.change = change;
  try {
    const line = await action();
    const result = !line.ok && change.has('awaited') ? failedChange(session, line) : line;
    if (!change.has('changed') || (reportingOf(session) === undefined && !session.audience.isOnTerminal)) return result;
    throwIfInterrupted();
    return await (await import('./change/conclude.js')).conclude(session, result);
  } finally {
    if (change.watch) await (await import('./change/log.js')).closeLog(change.watch.log);
  }
}

/** Run a non-empty line. */
const executeLine = (session: Session, line: Line): Promise<LineResult> =>
  concluded(session, () => executeWords(session, line));

/**
 * Enter the line's levels, and run its command.
 * @returns undefined if it has none
 */
async function dispatch(session: Session, line: Line): Promise<CommandResult | undefined> {
  const { line: text, path, leading, words, command, given } = line;
  checkWords(text, words);
  const quote = typographicQuote(text);
  if (quote) session.say('warning', `typographic quote ${quote} is not treated as a quote: use " or '`);
  const { queue, rollbackOnFailure } = session.options;
  // Before a level reads the CIB.
  if (
    (queue || (rollbackOnFailure && !(command?.isStatement && session.line > 0))) &&
    effectOfLine(session, line) === 'edits'
  )
    await (await import('./change/other-trial.js')).awaitTurn(session);
  const [name, ...typed] = words;
  if (!name && leading.length > 0) throw new CibError('EINVAL', `${leading[0]?.text} needs a command`);
  for (const word of [...path, ...(name ? [name] : [])]) {
    if (namesItself(session.level, word.text)) continue;
    const entry = await findEntryFor(session, word, words);
    if (isLevel(entry)) await goDown(session, entry);
  }
  if (!command || !given) return undefined;
  const losses = (command.split ? given.words : typed).flatMap((word) => backslashLossOf(word, text) ?? []);
  if (losses.includes('error') && !session.options.force && !onlyReports(effectOfLine(session, line)))
    throw new CibError('EINVAL', LOST_BACKSLASH.error);
  if (losses.length > 0) session.say('warning', LOST_BACKSLASH.warning);
  return runCommand(session, command, given, typed);
}

/** Dispatch a line and report its error. If it fails or is cancelled, the edits that it has staged are dropped. */
async function dispatchAtomically(session: Session, line: Line): Promise<CommandResult | undefined> {
  const { change, openWorkspace: before } = session;
  let result: CommandResult | undefined = { failed: true };
  try {
    result = await dispatch(session, line);
  } catch (error) {
    // File errors are expected failures too.
    report(session, fromFileError(error));
  } finally {
    const { openWorkspace: after } = session;
    // Edits that the line has only carried over to another CIB are those of earlier lines.
    const isCarriedOver = after !== before && after?.isResumed;
    // A cancelled line can end after the next one has begun.
    if (result?.failed && !isCarriedOver && session.change === change) after?.discard();
  }
  return result;
}

async function executeWords(session: Session, line: Line): Promise<LineResult> {
  const { line: text, command } = line;
  const { level, isConfiguring } = session;
  const depth = session.stack.length;
  session.messages.beginLine();
  session.commandArguments = () => recordedArguments(line);
  session.wasConfiguring = isConfiguring;
  session.dropStaleWorkspace();
  session.mayBeStale = true;
  let result = await dispatchAtomically(session, line);
  session.mayBeStale = false;
  if (result?.failed && /:\d+(\s|$)/.test(text))
    await (await import('./complete/correct.js')).explainInstance(session, text);
  if (result?.failed && session.audience.isOnTerminal)
    await session.withEffect('reads', async () =>
      (await import('./complete/correct.js')).correct(session, level, text),
    );
  const staged = session.openWorkspace?.checkpoint(text);
  if (staged && !keepsStaged(session, isConfiguring)) result = { failed: true };
  // Check only inside `configure`. A command run from another level is checked by the commit that follows.
  else if (staged && isConfiguring) {
    const { acceptStaged } = await import('./levels/configure/mistakes.js');
    if (!(await acceptStaged(session, staged, command?.isStatement === true))) result = { failed: true };
    else noteStaged(session);
  }
  if (session.remarkIfStaged && !result?.failed) session.say('info', session.remarkIfStaged);
  session.remarkIfStaged = undefined;
  if (session.openWorkspace && wasToCommit(session, line) && result?.failed) session.commitWithheld = 'failed';
  if (!result) return DONE;
  const { status, changedLevel, quits, acceptsInterruption } = result;
  let ok = result.failed !== true;
  // Leave the levels that this line entered, also after an error.
  while (!changedLevel && !quits && session.stack.length > depth)
    ok = (await forceLeave(session, acceptsInterruption)) && ok;
  if (!ok) await completeFailure(session, command);
  return { ok, status: status || (ok ? 0 : 1), quits };
}

/** Undoes what a line has staged if its command only reports, or if its safeguard would not cover the later commit. */
function keepsStaged(session: Session, isLeftStaged: boolean): boolean {
  const { openWorkspace, lineOptions: options = {}, change } = session;
  const safeguard = isLeftStaged && safeguardOf({ options });
  if (safeguard || onlyReports(change.effect)) {
    openWorkspace?.undo();
    const misplaced = `${safeguard} applies only to its line, and this one commits nothing: give it to \`commit\``;
    report(session, safeguard ? new CibError('EINVAL', misplaced) : undeclared(session, 'stage edits'));
    return false;
  }
  const unused = (['wait', 'follow', 'comment'] as const).find((name) => options[name] !== undefined);
  if (isLeftStaged && unused) session.say('warning', `the edit is only staged: give --${unused} to \`commit\``);
  return true;
}

/** Completes the messages and the document of a line that has failed, perhaps only in the commit after its command. */
async function completeFailure(session: Session, command: Command | undefined): Promise<void> {
  const { answer, env } = session;
  if (env['CIB_shadow']) (await import('./levels/cib/shadow.js')).warnOfMissingCopy(session);
  answer?.failWith(reasonOfExit(answer.toolStatus));
  if (command?.ifRejected && answer?.value !== undefined)
    await show(session, command, { value: command.ifRejected(answer.value) });
}

/** Whether a failed line was `configure commit`, or may have been meant to commit under an option that it got wrong. */
function wasToCommit({ level, change }: Session, { command, leading, words }: Line): boolean {
  if (level.name === 'configure' && command?.name === 'commit') return true;
  const hasOption = [...leading, ...words].some(({ text }) => looksLikeOption(text));
  return hasOption && change.effect === undefined && (command === undefined || command.effect === 'session');
}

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

async function findEntryFor(session: Session, word: Word, words: readonly Word[]) {
  const path = session.stack.slice(1).map(({ name }) => name);
  session.messages.command = [...path, word.text].join('.');
  const entry = await requireEntry(session, word.text).catch(async (error) => {
    await noteEditAttempt(session);
    const scanner = new OptionScanner();
    if (looksLikeOption(word.text)) scanner.read(words, 0);
    throw scanner.fault ? new CibError('EINVAL', scanner.fault.problem) : error;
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
  const entry = entryAt(root, level, name);
  if (entry) return entry;
  throw await unknownCommand(root, level, name);
}
