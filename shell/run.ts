import { CibError, fromFileError } from '../cib/result/error.js';
import { liveNotice } from '../lib/command/live-notice.js';
import { reportSuccess } from '../lib/command/success.js';
import type { Answer } from './answer/answer.js';
import { HELP_OUTPUT } from './answer/help.js';
import { withActualIds } from './clone-ids.js';
import { canPreview, isNavigation } from './dry-run/admit.js';
import { isEditAttempt, noteEditAttempt } from './edit-attempt.js';
import { Reader } from './grammar/reader.js';
import { splitWords, typographicQuote, type Word } from './grammar/words.js';
import { throwIfInterrupted } from './interruption.js';
import { type Command, type CommandResult, type Entry, isLevel } from './level.js';
import { entryOf, findEntry, findInOtherLevels, isNamed } from './lookup.js';
import { goDown, goUp } from './navigate.js';
import { type LineChange, reportingOf, safeguardOf } from './outcome/change.js';
import { report } from './report.js';
import { linesText, noteStaged } from './result.js';
import type { Session } from './session.js';
import { isReadOnly } from './target.js';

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
  session.answer = answer;
  let result: LineResult;
  try {
    result = await action();
  } finally {
    session.answer = undefined;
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
  const result = await action();
  if (!change.hasCommitted || reportingOf(session) === undefined) return result;
  throwIfInterrupted();
  return (await import('./outcome/conclude.js')).conclude(session, result);
}

/** Run a non-empty line. */
const executeLine = (session: Session, text: string): Promise<LineResult> =>
  concluded(session, () => executeWords(session, text));

async function executeWords(session: Session, text: string): Promise<LineResult> {
  const { level, isConfiguring } = session;
  const depth = session.stack.length;
  session.command = '';
  session.commandArguments = [];
  session.errors = [];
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
      if (namesCurrentLevel(session, first)) continue;
      const entry = await findEntryFor(session, first);
      if (!isLevel(entry)) {
        command = entry;
        result = await runCommand(session, entry, [{ ...first, text: entry.name }, ...argumentsOf(entry, words, text)]);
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
  const { answer } = session;
  if (!ok && command?.ifRejected && answer?.value !== undefined)
    await show(session, command, { value: command.ifRejected(answer.value) });
  return { ok, status: status ?? (ok ? 0 : 1), quits };
}

/**
 * Whether the line was `configure commit`. If splitting it into words failed, `command` is empty, so match the text.
 */
const isCommit = ({ command, level }: Session, text: string): boolean =>
  command === 'configure.commit' ||
  (command === '' && level.name === 'configure' && /^(configure\s+)?commit\b/.test(text));

/** The current level's name is accepted as a prefix: `cib use live` in `cib`. */
const namesCurrentLevel = ({ stack, level }: Session, { text }: Word): boolean =>
  stack.length > 1 && text === level.name && !level.entries.some((entry) => isNamed(entry, text));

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
  session.command = [...path, word.text].join('.');
  const entry = await requireEntry(session, word.text).catch(async (error) => {
    await noteEditAttempt(session);
    throw error;
  });
  if (entry.name === word.text) return entry;
  if (entry.aliases?.includes(word.text) && !word.text.startsWith('-')) {
    session.say('warning', `This command '${word.text}' is deprecated, please use '${entry.name}'`);
  }
  session.say('info', `"${word.text}" is accepted as "${entry.name}"`);
  session.command = [...path, entry.name].join('.');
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

const SAFEGUARD = /^--(?:if-plan(?:=.*)?|no-interrupt|rollback-on-failure)$/;

const misplacedText = (option: string): string => `${option} is an option of crm itself: write it before the command`;

/** Also those commands of an editing level that have no preview, such as `resource restart`. */
const mayEdit = ({ level }: Session, command: Command, words: readonly Word[]): boolean =>
  (command.previews || level.previews) === true &&
  !isNavigation(command) &&
  !isReadOnly({ levels: [], command, words });

async function runCommand(session: Session, command: Command, words: readonly Word[]): Promise<CommandResult> {
  const last = words.at(-1)?.text;
  if (session.answer) session.answer.ran = true;
  if (words.length > 1 && (last === '--help' || last === '-h') && !(command.runsProgram && words.length > 2)) {
    await help(session, command, words.slice(1, -1));
    return {};
  }
  if (session.answer && mayEdit(session, command, words)) session.answer.changed ??= false;
  const changesCib = canPreview(command, session.level);
  // As an argument, it could be taken for a name, and the command would run without its protection.
  const misplaced =
    changesCib && words.find(({ text, start, end }) => SAFEGUARD.test(text) && end - start === text.length);
  if (misplaced) throw new CibError('EINVAL', misplacedText(misplaced.text));
  if (session.previews) (await import('./dry-run/admit.js')).admit(session.previews, command, session.level, words);
  else if (safeguardOf(session)) (await import('./outcome/safeguards.js')).admitCommand(session, command, words);
  if (session.previews?.hasRun) session.holdWarnings();
  await noteEditAttempt(session, command, words);
  if (session.options.force)
    await (await import('./preferences/saved-force.js')).warnOfSavedForce(session, command, words);
  if (command.needsLive && (await session.cib()).backend !== 'live') {
    throw new CibError('ENOTCONN', 'this command needs a running cluster');
  }
  if (command.skill) await checkSkill(session, command.skill);
  // Skip the staleness check for each of a script's statements: there may be thousands, and the commit merges anyway.
  if (command.isStatement && session.line > 0 && session.openWorkspace?.steps) session.mayBeStale = false;
  // Parsing a statement needs the CIB's schema, so reopen the workspace if a commit has closed it.
  if (command.isStatement) await session.workspace();
  const resolved = await withActualIds(session, command, words);
  let input: unknown;
  try {
    input = parseArguments(session, command, resolved);
  } catch (error) {
    report(session, fromFileError(error));
    return { failed: true, ...(command.usageExitStatus !== undefined && { status: command.usageExitStatus }) };
  }
  if ((session.prompter || session.line > 0) && !command.isStatement) {
    session.commandArguments = await recordedArguments(session, words);
  }
  const notice = (command.actsLive ?? session.level.actsLive) ? await liveNotice(session.env, 'crm') : undefined;
  if (notice !== undefined) session.say('warning', notice);
  if (command.readsStatus && session.env['CIB_shadow'] && !session.options.regression)
    await (await import('./levels/cib/present.js')).warnOfOwnStatus(session);
  session.debug(`running ${session.command}`);
  const path = ['crm', ...session.command.split('.')];
  const { change } = session;
  if (changesCib) change.rerun = (other) => command.run(input, other);
  const result = (await command.run(input, session)) ?? {};
  throwIfInterrupted();
  if (result.failed) session.answer?.failWith(result.reason);
  await show(session, command, result);
  const given = words.slice(1).map(({ text }) => text);
  if (!result.failed && !result.status && !session.previews) reportSuccess(path, given);
  if (!result.failed && isIdleEdit(session, command, given))
    await (await import('./levels/review.js')).commitNothing(session, await session.cib());
  change.written = { ...change.written, goals: result.goals };
  return result;
}

/** A single edit that changes nothing reaches no commit, but --if-plan and --follow still have to answer for it. */
function isIdleEdit(session: Session, command: Command, given: readonly string[]): boolean {
  const { options, level, wasConfiguring, line, openWorkspace } = session;
  if (options.ifPlan === undefined && reportingOf(session) !== 'follow') return false;
  const isSingle = level.name === 'configure' && !wasConfiguring && line === 0;
  return isSingle && !openWorkspace?.isChanged && command.previews !== false && isEditAttempt(command, given);
}

/**
 * The arguments to record in the journal, cut off at the first that names a secret. `commit` records no arguments,
 * because its comment is stored separately.
 */
async function recordedArguments(session: Session, [name, ...words]: readonly Word[]): Promise<string[]> {
  if (name?.text === 'commit' || words.length === 0) return [];
  const texts = words.map(({ text }) => text);
  // A probe can hold a password in any form.
  if (/(?:^|\.)test$/.test(session.command)) return [];
  if (name?.text === 'secret') return texts.slice(0, 3);
  const secret = await (await import('./levels/secrets.js')).secretNames(session);
  const { maskedLine } = await import('../lib/editing/objects.js');
  // The value may be the next argument.
  const at = texts.map((text) => `${text} value`).findIndex((text) => maskedLine(text, secret) !== text);
  return at < 0 ? texts : [...texts.slice(0, at), '...'];
}

async function help(session: Session, command: Command, words: readonly Word[]): Promise<void> {
  const { commandHelp, helpText } = await import('./help.js');
  const value = (await command.helpOn?.(words.map(({ text }) => text))) ?? commandHelp(command);
  if (!session.answer) session.console.out(helpText(value, session.console.paint, session.isOnTerminal));
  else await storeResult(session, session.answer, { output: HELP_OUTPUT }, value);
}

/** @throws CibError for invalid arguments */
function parseArguments(session: Session, command: Command, words: readonly Word[]): unknown {
  const reader = new Reader(words);
  reader.any({ title: command.name });
  const input = command.grammar.read(reader, session);
  reader.finish();
  return input;
}

const SKILLS = ['operator', 'administrator', 'expert'];

export async function checkSkill(session: Session, needed: 'administrator' | 'expert'): Promise<void> {
  const skillLevel = (await session.preferences()).get('core.skill_level');
  if (SKILLS.indexOf(skillLevel) < SKILLS.indexOf(needed))
    throw new CibError('EACCES', `ACL ${needed} skill level required`);
}

/** Print a command's messages and result. */
export async function show(
  session: Session,
  command: Pick<Command, 'render' | 'output'>,
  { messages = [], value }: CommandResult,
): Promise<void> {
  for (const message of messages) session.tell(message);
  if (value !== undefined && session.options.format === 'text') {
    const text = command.render?.text?.(value, session) ?? (Array.isArray(value) ? linesText(value) : String(value));
    await print(session, text);
    const note = command.render?.note?.(value);
    if (note) session.console.err(note);
  } else if (value !== undefined && session.answer) await storeResult(session, session.answer, command, value);
  if (!session.previews?.hasRun) session.releaseWarnings();
}

async function storeResult(
  session: Session,
  answer: Answer,
  { render, output }: Pick<Command, 'render' | 'output'>,
  value: unknown,
): Promise<void> {
  answer.value = value;
  if (session.options.format !== 'xml') return;
  const { resultOf } = await import('./answer/xml.js');
  answer.elements = render?.xml ? render.xml(value, session) : resultOf(value, output);
}

/** In an interactive shell, output longer than the screen goes to the pager. */
async function print(session: Session, text: string): Promise<void> {
  const { page } = session.console;
  const paged = page && session.prompter && text.split('\n').length > (session.console.rows ?? 0);
  if (!paged) session.console.out(text);
  else if (!(await page((await session.preferences()).get('core.pager'), text))) session.console.out(text);
}
