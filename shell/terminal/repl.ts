import { RESOURCES } from '../../cib/document/elements.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { clockTextOf } from '../../cib/time/text.js';
import { differingObjects } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { printable, replaceControlCharacters } from '../../lib/os/logging/printable.js';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import { scanWords } from '../grammar/words.js';
import { Interrupted, interruptible, throwIfInterrupted } from '../interruption.js';
import { resourcesOf } from '../levels/selector.js';
import type { LineResult } from '../run.js';
import type { Session } from '../session.js';
import { targetOf } from '../target.js';
import { assist } from './assistance.js';
import { Editor, type LineInput, type Output } from './editor/editor.js';
import type { Input } from './editor/keyboard.js';
import { decoratorFor } from './highlight/decorator.js';
import { NameCache } from './highlight/names.js';
import type { HistoryFile } from './history.js';
import { Observer } from './observer.js';
import { outputFor, pipelineOf } from './pipeline.js';
import { promptText } from './prompt.js';
import { type IsResource, type Route, runRouted } from './route.js';
import { secretTestOf } from './secret-lines.js';

export interface Streams {
  readonly input: Input;
  readonly output: Output;
}

/** The prompt for a continuation line. */
const CONTINUATION_PROMPT = '> ';

/** Signals that end the shell. */
const EXIT_SIGNALS = ['SIGHUP', 'SIGTERM'] as const;
/** The conventional exit status after SIGHUP. */
const SIGHUP_EXIT_STATUS = 129;

/**
 * Run the interactive shell. Ctrl-C discards the typed line or cancels the running command, but keeps staged edits.
 * @returns the exit status
 */
export async function runRepl(session: Session, { input, output }: Streams, history: HistoryFile): Promise<number> {
  if (session.previews)
    throw new CibError('EINVAL', '--dry-run needs a command or a script; at the prompt, give it to a command');
  const editor = new Editor(input, output, session.env);
  const names = new NameCache(session);
  const observer = new Observer(session, {
    changed() {
      names.expire();
      editor.refresh();
    },
    announce(first = '', ...more) {
      editor.announce(
        `${clockTextOf(session.now())} ${session.console.paint.state.warn('NOTICE')}: ${printable(first)}`,
      );
      for (const line of more) editor.announce(replaceControlCharacters(line));
    },
  });
  session.editor = editor;
  const lines = [...history.lines];
  const saved = [...history.lines];
  session.prompter = async (question, isAnswer) => {
    throwIfInterrupted();
    editor.holdBack(isAnswer);
    return answerText(await editor.read(question));
  };
  let last: LineResult = { ok: true, status: 0 };
  const onExitSignal = () => editor.hangUp();
  for (const signal of EXIT_SIGNALS) process.on(signal, onExitSignal);
  try {
    for (let before = ''; !last.quits; ) {
      if (before === '') await observer.beforePrompt();
      const prompt = before === '' ? promptOf(session, observer, editor) : CONTINUATION_PROMPT;
      const decorator = await decoratorFor(session, names, before, saved);
      const answer = await editor.read(prompt, { ...assist(session, before, lines), decorator });
      observer.afterPrompt();
      if (answer === 'end' && editor.ended) return await saveAndHangUp(session);
      if (answer === 'interrupted') before = '';
      else if (answer === 'end') last = await runCancellable(session, editor, output, 'quit');
      else if (answer.line.trimEnd().endsWith('\\'))
        before = (await continued(before, answer.line)).trimEnd().slice(0, -1);
      else {
        const whole = await continued(before, answer.line);
        before = '';
        addToHistory(lines, whole);
        const hasSecret = await secretTestOf(session, whole);
        last = await runCancellable(session, editor, output, whole).finally(() => {
          if (hasSecret()) return;
          addToHistory(saved, whole);
          history.add(whole);
        });
        if (!last.ok) stopPaste(session, editor);
      }
    }
    output.write('bye\n');
    return last.status;
  } catch (error) {
    // An internal error must not lose the staged edits.
    await saveAndHangUp(session);
    throw error;
  } finally {
    observer.close();
    editor.close();
    for (const signal of EXIT_SIGNALS) process.off(signal, onExitSignal);
  }
}

/** Cached by workspace revision, because the prompt is redrawn on every key press. */
const stagedCounts = new WeakMap<object, number>();

/** The objects that a commit would create, change or delete. A change of the schema alone counts as one. */
function stagedObjects({ base, cib, revision, isUnedited }: Workspace): number {
  const count = stagedCounts.get(revision) ?? Math.max(1, differingObjects(base, cib, isUnedited).length);
  stagedCounts.set(revision, count);
  return count;
}

function promptOf(session: Session, observer: Observer, editor: Editor): () => string {
  const { prompt: place, cibName, openWorkspace, console, now } = session;
  const sessionState = () => ({
    place,
    isShadow: cibName !== 'live',
    stagedEdits: openWorkspace?.isChanged ? stagedObjects(openWorkspace) : 0,
    hasConflict: session.conflict !== undefined && openWorkspace?.isChanged === true,
  });
  return () =>
    promptText({ ...sessionState(), ...observer.facts, now: now().getTime() }, editor.size.columns, console.paint);
}

/** Run a line with the interactive extensions: commands of other levels, and pipes. */
export async function runTyped(session: Session, line: string): Promise<LineResult> {
  const namesResource = (id: string): Promise<boolean> => isResource(session, id);
  const { route: typed, program } = await pipelineOf(
    session,
    await withScriptLevel(session, line, namesResource),
    namesResource,
  );
  const route = await withHome(session, typed);
  if (route.inferred && !route.onlyReports) session.say('info', `running "${route.inferred}"`);
  if (program === undefined) return runRouted(session, route);
  try {
    const { result, text } = await outputFor(session, program, () => runRouted(session, route));
    throwIfInterrupted();
    if (result.ok || text !== '') await session.console.runInTerminal?.('/bin/sh', ['-c', program], text);
    session.editor?.endLine();
    return result;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    session.say('error', error.located);
    return { ok: false, status: 1 };
  }
}

async function isResource(session: Session, id: string): Promise<boolean> {
  session.mayBeStale = true;
  const workspace = await session.workspace().catch(ignoreCibError);
  return workspace !== undefined && resourcesOf(workspace, id).some(({ element }) => RESOURCES.has(element.name));
}

/** Discards the rest of a paste after a failure. Later lines, especially `commit`, may depend on the failed line. */
function stopPaste(session: Session, editor: Editor): void {
  const count = editor.dropPasted();
  if (count > 0) session.say('warning', `${count} pasted ${count === 1 ? 'line was' : 'lines were'} not run`);
}

/** The user can no longer be asked, so save the staged edits as a draft. */
async function saveAndHangUp(session: Session): Promise<number> {
  const { saveEdits } = await import('../drafts/offer.js');
  await saveEdits(session);
  return SIGHUP_EXIT_STATUS;
}

/** Keeps the history newest first, without duplicates. */
function addToHistory(lines: string[], line: string): void {
  if (line.trim() === '') return;
  const known = lines.indexOf(line);
  if (known >= 0) lines.splice(known, 1);
  lines.unshift(line);
}

function answerText(answer: LineInput): string {
  if (answer === 'interrupted') throw new Interrupted();
  return answer === 'end' ? 'n' : answer.line;
}

/** Run a line. Ctrl-C cancels it, and keeps the staged edits. */
async function runCancellable(session: Session, editor: Editor, output: Output, line: string): Promise<LineResult> {
  const stack = [...session.stack];
  const { result, cancel } = interruptible(() => runTyped(session, line).catch(interruption));
  let interrupt = () => {};
  const cancelled = new Promise<'cancelled'>((resolve) => {
    interrupt = () => {
      output.write('\n');
      void cancel().then(() => resolve('cancelled'));
    };
  });
  process.on('SIGINT', interrupt);
  editor.onInterrupt = interrupt;
  try {
    const outcome = await Promise.race([result, cancelled]);
    if (outcome !== 'cancelled') return outcome;
    session.stack.splice(0, session.stack.length, ...stack);
    return { ok: false, status: 1 };
  } finally {
    process.off('SIGINT', interrupt);
    editor.onInterrupt = undefined;
  }
}

function interruption(error: unknown): 'cancelled' {
  if (!(error instanceof Interrupted)) throw error;
  return 'cancelled';
}

/** Expands an unquoted `~` or `~/` at the start of a word. A statement's words are the cluster's, and stay. */
async function withHome({ env }: Session, route: Route): Promise<Route> {
  const home = env['HOME'];
  if (!home || !route.line.includes('~')) return route;
  const { command } = await targetOf(route.level, route.line);
  if (command?.isStatement || command?.raw) return route;
  let { line } = route;
  for (const { start } of scanWords(line).toReversed())
    if (/^~(\/|\s|$)/.test(line.slice(start))) line = line.slice(0, start) + shellLine([home]) + line.slice(start + 1);
  return { ...route, line };
}

/** `describe` is also an alias of `script show`, and keeps that meaning for a script that names no resource. */
export async function withScriptLevel(session: Session, line: string, isResource: IsResource): Promise<string> {
  const name = /^\s*describe\s+(\w[\w.-]*)(?!.*--node)/.exec(line)?.[1];
  if (name === undefined || (await isResource(name))) return line;
  const catalog = await (await import('../levels/script/catalog.js')).catalogOf(session);
  return catalog.names.includes(name) ? `crm script ${line}` : line;
}

async function continued(before: string, line: string): Promise<string> {
  return before === '' ? line : (await import('../syntax/continuations.js')).joinTyped(before, line);
}
