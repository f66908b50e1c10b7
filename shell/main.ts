import { CibError, fromFileError } from '../cib/result/error.js';
import { UsageError } from '../lib/os/arguments/parse.js';
import { clusterNode } from '../lib/os/cluster-node.js';
import { shellLine } from '../lib/os/processes/shell-line.js';
import { isTerminal, writeAll } from '../lib/os/stdio.js';
import { useSystemZone } from '../lib/os/time/zone.js';
import type { Destination } from '../lib/remote/ssh.js';
import { isLevel } from './level.js';
import { recordedLine } from './line-mask.js';
import { briefHelp, type CommandLine, parseCommandLine, USAGE } from './options.js';
import { startupFile } from './preferences/startup.js';
import { takeDestination } from './remote/destination.js';
import { report } from './report.js';
import { answer, runLine } from './run.js';
import { type Environment, localHost, Session } from './session.js';
import { processConsole } from './terminal/console.js';

/** The version of crmsh that we are compatible with. */
const VERSION = 'crm 5.0.0 (metronome)';

const now = (): Date => new Date(clusterNode.now());

/**
 * `crm`: run one command, a script or an interactive shell.
 * @returns the exit status: 0 on success, 1 if a command failed, 2 for a usage error
 */
export async function runShell(args: readonly string[]): Promise<number> {
  useSystemZone();
  if (args[0] === '--compgen') return (await import('./complete/command-line.js')).completeFor(args.slice(1), now);
  let line: CommandLine;
  let destination: Destination | undefined;
  try {
    line = parseCommandLine(args);
    if (!line.show) destination = takeDestination(line.host, line.usesSudo, process.env);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    writeAll(2, `${USAGE}crm: ${error.message}\n`);
    return 2;
  }
  if (line.show === 'version') {
    writeAll(1, `${VERSION}\n`);
    return 0;
  }
  const env = { ...process.env };
  const console = processConsole(env, line.options.format === 'text' ? line.display : 'plain');
  if (line.show === 'help') {
    console.out(`${USAGE}\n${briefHelp()}\n`);
    return 0;
  }
  const [host, { ROOT }] = await Promise.all([destination && logIn(destination, env), import('./levels/root/root.js')]);
  const session = new Session(env, console, line.options, localHost(env), now);
  session.stack.push(ROOT);
  if (host instanceof CibError) return reportFailedLogin(session, host);
  try {
    return await runSession(session, args, line);
  } finally {
    host?.close();
  }
}

const logIn = async (destination: Destination, env: Environment) =>
  (await import('./remote/start.js')).useHost(destination, env).catch(fromFileError);

async function reportFailedLogin(session: Session, error: CibError): Promise<number> {
  const fail = async () => {
    report(session, error);
    return { ok: false, status: 1 };
  };
  return (await (session.options.format === 'text' ? fail() : answer(session, 'crm --host', fail))).status;
}

async function runSession(session: Session, args: readonly string[], line: CommandLine): Promise<number> {
  const startup = startupFile(session.env);
  try {
    await session.applyPreferences();
    await describeForJournal(session, args, line);
    if (startup !== undefined) await (await import('./batch.js')).runStartup(session, startup);
    const execute = () => (line.options.dryRun ? dryRun(session, line) : run(session, line));
    return line.profile === undefined
      ? await execute()
      : await (await import('./profile.js')).profiled(line.profile, execute);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    session.messages.command = '';
    report(session, error);
    return 1;
  } finally {
    await session.close();
  }
}

/** The daemon gets the command line with the connection, and so before `apply` knows whether a `--var` is a secret. */
async function describeForJournal(session: Session, args: readonly string[], { words }: CommandLine): Promise<void> {
  if (words.length === 0) return;
  const text = await recordedLine(session, session.level, await lineFor(session, words), words);
  const parts = (): string[] => text().split(/ (?=--var[ =])/i);
  session.outside.commandLine = ['crm', ...args.slice(0, -words.length), parts()[0]].join(' ');
  if (parts().length > 1) session.outside.restOfCommandLine = () => parts().slice(1).join(' ');
}

/** A script's preview follows its last line. */
async function dryRun(session: Session, line: CommandLine): Promise<number> {
  const status = await run(session, line);
  const { reportDryRun } = await import('./dry-run/report.js');
  const preview = () => {
    if (session.answer) session.answer.isResultText = true;
    return reportDryRun(session, { ok: status === 0, status });
  };
  const isText = session.options.format === 'text';
  return (await (isText ? preview() : answer(session, 'crm --dry-run', preview))).status;
}

async function run(session: Session, { words, file, cib }: CommandLine): Promise<number> {
  if (cib !== undefined && !(await runLine(session, `cib use ${cib}`, 'failure')).ok) return 1;
  if (words.length > 0) {
    const { ok, status, quits } = await runLine(session, await lineFor(session, words));
    // A level name alone starts a session at that level.
    if (quits || !ok || session.stack.length === 1) return status;
  }
  if (file === undefined && isTerminal(0) && isTerminal(1)) {
    const [{ runRepl }, { openHistory }] = await Promise.all([
      import('./terminal/repl.js'),
      import('./terminal/history.js'),
    ]);
    return runRepl(session, { input: process.stdin, output: process.stdout }, openHistory(session.env));
  }
  if (file === undefined && isTerminal(0)) return (await import('./plain-prompt.js')).runPlainPrompt(session);
  const { runScript } = await import('./batch.js');
  return runScript(session, file);
}

/** Join the arguments into a line. With `core.add_quotes`, those that contain spaces are quoted. */
async function lineFor(session: Session, words: readonly string[]): Promise<string> {
  const isForLab = words[0] === 'lab';
  if (!isForLab && !words.some(needsQuotes)) return words.join(' ');
  // Command names have no spaces, so an argument with spaces in that position is a whole command line.
  const [first = '', second = ''] = words;
  const level = session.level.entries.find(({ name }) => name === first);
  const whole = /\s/.test(first) ? 1 : level && isLevel(level) && /\s/.test(second) ? 2 : 0;
  if (whole > 0 && words.length === whole) return words.join(' ');
  // Lab commands pass arguments to programs verbatim. Elsewhere, quotes and backslashes are read as in crmsh.
  if (isForLab) return shellLine(words);
  return (await session.preferences()).isOn('core.add_quotes') ? lineOf(words) : words.join(' ');
}

/** Whether a word needs quoting. Quotes around a whole value are crm syntax: `ip="10.0.0.1"`. */
const needsQuotes = (word: string): boolean =>
  word === '' || /\s/.test(word) || (/["']/.test(word) && !/^[^"']*(["'])[^"']*\1$/.test(word));

/** Join words, quoting those that contain spaces or literal quotes. */
export function lineOf(words: readonly string[]): string {
  const line: string[] = [];
  for (let at = 0; at < words.length; ) {
    const count = countQuoted(words, at);
    line.push(...(count > 0 ? words.slice(at, at + count) : [quoteWord(words[at] as string)]));
    at += count || 1;
  }
  return line.join(' ');
}

/**
 * Scripts may pass a quoted value split into `"a` and `b"`.
 * @returns the number of its words, or 0
 */
function countQuoted(words: readonly string[], at: number): number {
  const [, quote] = /^(?:[\w-]+=)?(["'])[^"'\s]*$/.exec(words[at] ?? '') ?? [];
  if (quote === undefined) return 0;
  const following = words.slice(at + 1);
  const last = following.findIndex((word) => /["'\s]/.test(word));
  return following[last]?.indexOf(quote) === (following[last]?.length ?? 0) - 1 ? last + 2 : 0;
}

function quoteWord(word: string): string {
  if (!needsQuotes(word)) return word;
  if (!word.includes('"')) return `"${word.replaceAll('\\', '\\\\')}"`;
  return word.includes("'") ? `"${word.replace(/["\\]/g, '\\$&')}"` : `'${word}'`;
}
