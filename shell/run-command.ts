import { CibError, fromFileError } from '../cib/result/error.js';
import { admitLiveAction } from '../lib/command/live-notice.js';
import { reportSuccess } from '../lib/command/success.js';
import { clusterNode } from '../lib/os/cluster-node.js';
import { admit } from './admit.js';
import { HELP_OUTPUT } from './answer/help.js';
import { withActualIds } from './clone-ids.js';
import { changesCluster, type Effect, onlyReports } from './effect.js';
import { type Arguments, readArguments } from './grammar/take-options.js';
import type { Word } from './grammar/words.js';
import { throwIfInterrupted } from './interruption.js';
import { type Command, type CommandResult, effectOf } from './level.js';
import { COMMON, UP } from './levels/common.js';
import { usageError } from './line-mask.js';
import { report } from './report.js';
import type { Session } from './session.js';
import { show, storeResult } from './show.js';

/**
 * Parse a command's arguments, and run it with what its effect allows.
 * @param typed its arguments with the options
 */
export async function runCommand(
  session: Session,
  command: Command,
  given: Arguments,
  typed: readonly Word[],
): Promise<CommandResult> {
  if (session.answer) session.answer.ran = true;
  if (given.crm.has('help')) {
    await help(session, command, given.words.slice(1));
    return {};
  }
  const texts = typed.map(({ text }) => text);
  const remote = clusterNode.remote && (await import('./remote/line.js'));
  remote?.admitRemotely(session, command, texts);
  const mayEdit = command.effect === 'edits' || (session.level.edits === true && !isPassive(command));
  const changedBefore = session.answer?.changed;
  if (session.answer && mayEdit) session.answer.changed ??= false;
  if (command.needsLive && (await session.cib()).backend !== 'live') {
    throw new CibError('ENOTCONN', 'this command needs a running cluster');
  }
  if (command.skill) await checkSkill(session, command.skill);
  // Skip the staleness check for each of a script's statements: there may be thousands, and the commit merges anyway.
  if (command.isStatement && session.line > 0 && session.openWorkspace?.steps) session.mayBeStale = false;
  // Parsing a statement needs the CIB's schema, so reopen the workspace if a commit has closed it.
  if (command.isStatement) await session.workspace();
  const resolved = withOwnDryRun(session, command, {
    ...given,
    words: await withActualIds(session, command, given.words),
  });
  let input: unknown;
  try {
    input = readArguments(session, command, resolved);
  } catch (error) {
    if (mayEdit) await noteEditAttempt(session);
    report(session, usageError(command, given, fromFileError(error)));
    return { failed: true, ...(command.usageExitStatus !== undefined && { status: command.usageExitStatus }) };
  }
  const effect = effectOf(command, input);
  // Only the arguments show that a line such as `resource param ID show NAME` is a query.
  if (session.answer && onlyReports(effect)) session.answer.changed = changedBefore;
  remote?.admitRemotely(session, command, texts, input);
  admit(session, effect);
  if (changesCluster(effect)) (await session.preferences()).requireSafetyOptions();
  await prepare(session, command, effect);
  session.debug(`running ${session.command}`);
  const path = ['crm', ...session.command.split('.')];
  const { change } = session;
  change.add({ kind: 'began', effect });
  const result = await runAndShow(session, command, input, effect);
  if (!result.failed && !result.status && !session.previews) reportSuccess(path, texts);
  const edited = !result.failed && effect === 'edits' ? session.level.name : undefined;
  change.add({ kind: 'ended', edited, wants: { goals: result.goals, declared: result.declared } });
  if (result.goals?.length && change.has('changed') && !session.previews)
    await (await import('./change/deferred.js')).warnOfDeferred(session, result.goals);
  return result;
}

async function runAndShow(session: Session, command: Command, input: unknown, effect: Effect): Promise<CommandResult> {
  const { messages, answer } = session;
  messages.printsData = command.printsData === true || command.printsData?.(input) === true;
  if (answer) answer.isResultText = !messages.printsData;
  try {
    const run = ownDryRunOf(command) && session.previews ? withoutPreviews : runIn;
    const result = (await session.withEffect(effect, () => run(session, command, input))) ?? {};
    throwIfInterrupted();
    if (result.failed) session.answer?.failWith(result.reason);
    await session.withEffect(effect, () => show(session, command, result));
    return result;
  } finally {
    messages.printsData = false;
  }
}

/** It only reports, or is one of the commands of every level. */
const isPassive = ({ effect, run }: Command): boolean =>
  onlyReports(effect) || [...COMMON, UP].some((each) => each.run === run);

/** The name of the option with which a command shows its steps on the hosts, if it has one. */
const ownDryRunOf = ({ grammar }: Command): string | undefined =>
  Object.entries(grammar.options ?? {}).find(([, { flags }]) => flags.includes('--dry-run'))?.[0];

/** That option is crm's `--dry-run`, wherever this was given. */
function withOwnDryRun({ previews }: Session, command: Command, given: Arguments): Arguments {
  const name = previews && ownDryRunOf(command);
  return name ? { ...given, own: new Map([...given.own, [name, []]]) } : given;
}

const runIn = async (session: Session, command: Command, input: unknown): Promise<CommandResult | undefined> =>
  command.run(input, session);

/** The steps on the hosts depend on the running cluster, not on a dry run's copy of its CIB. */
async function withoutPreviews(session: Session, command: Command, input: unknown): Promise<CommandResult | undefined> {
  const other = session.fork({ dryRun: false });
  other.messages = session.messages;
  try {
    return await command.run(input, other);
  } finally {
    await other.disconnect();
  }
}

/** The warnings and records that precede a command. */
async function prepare(session: Session, command: Command, effect: Effect): Promise<void> {
  if (effect === 'edits') await noteEditAttempt(session);
  if (session.options.force && !onlyReports(effect) && effect !== 'session')
    await (await import('./preferences/saved-force.js')).warnOfSavedForce(session);
  const notice =
    effect === 'acts' || (effect === 'inspects' && ownDryRunOf(command))
      ? await admitLiveAction(session.env, 'crm')
      : undefined;
  if (notice !== undefined) session.say('warning', notice);
  if (command.readsStatus && session.env['CIB_shadow'])
    await (await import('./levels/cib/present.js')).warnOfOwnStatus(session);
}

/** Mark the shadow copy in use as edited, even if the edit fails or changes nothing. */
export async function noteEditAttempt({ env, level, previews }: Session): Promise<void> {
  if (env['CIB_shadow'] && level.edits && !previews)
    (await import('../lib/clients/cib/shadow.js')).markEditAttempt(env);
}

async function help(session: Session, command: Command, words: readonly Word[]): Promise<void> {
  const { commandHelp, helpText } = await import('./help.js');
  const value = (await command.helpOn?.(words.map(({ text }) => text))) ?? commandHelp(command);
  if (!session.answer) session.unmaskedConsole.out(helpText(value, session.console.paint));
  else await storeResult(session, session.answer, { output: HELP_OUTPUT }, value);
}

const SKILLS = ['operator', 'administrator', 'expert'];

export async function checkSkill(session: Session, needed: 'administrator' | 'expert'): Promise<void> {
  const skillLevel = (await session.preferences()).get('core.skill_level');
  if (SKILLS.indexOf(skillLevel) < SKILLS.indexOf(needed))
    throw new CibError('EACCES', `ACL ${needed} skill level required`);
}
