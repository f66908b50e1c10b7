import { CibError, fromFileError } from '../cib/result/error.js';
import { liveNotice } from '../lib/command/live-notice.js';
import { reportSuccess } from '../lib/command/success.js';
import { HELP_OUTPUT } from './answer/help.js';
import { withActualIds } from './clone-ids.js';
import { admit, canPreview, isNavigation } from './dry-run/admit.js';
import { isEditAttempt, noteEditAttempt } from './edit-attempt.js';
import { Reader } from './grammar/reader.js';
import type { Word } from './grammar/words.js';
import { throwIfInterrupted } from './interruption.js';
import type { Command, CommandResult } from './level.js';
import { safeguardOf } from './outcome/change.js';
import { report } from './report.js';
import type { Session } from './session.js';
import { show, storeResult } from './show.js';
import { isReadOnly } from './target.js';

const SAFEGUARD = /^--(?:if-plan(?:=.*)?|no-interrupt|rollback-on-failure)$/;

export const misplacedText = (option: string): string =>
  `${option} is an option of crm itself: write it before the command`;

/** Also those commands of an editing level that have no preview, such as `resource restart`. */
const mayEdit = ({ level }: Session, command: Command, words: readonly Word[]): boolean =>
  (command.previews || level.previews) === true &&
  !isNavigation(command) &&
  !isReadOnly({ levels: [], command, words });

export async function runCommand(session: Session, command: Command, words: readonly Word[]): Promise<CommandResult> {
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
  if (session.previews) admit(session.previews, command, session.level, words);
  else if (safeguardOf(session)) (await import('./outcome/safeguards.js')).admitCommand(session, command, words);
  if (session.previews?.hasRun) session.messages.holdWarnings();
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
  if (command.readsStatus && session.env['CIB_shadow'])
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
  if (!result.failed && command.previews !== false && isEditAttempt(command, given))
    change.editedLevel = session.level.name;
  change.written = { ...change.written, goals: result.goals };
  return result;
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
