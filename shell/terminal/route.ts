/** Routes a line typed at the prompt to the level that has its command. */

import { COLUMNS } from '../../lib/status/rows/columns.js';
import { onlyReports } from '../effect.js';
import { scanWords } from '../grammar/words.js';
import { throwIfInterrupted } from '../interruption.js';
import { isLevel, type Level } from '../level.js';
import { entryOf, findInOtherLevels, isNamed } from '../lookup.js';
import { type LineResult, runLine } from '../run.js';
import type { Session } from '../session.js';
import { argumentsOf, effectOfLine, optionsAt, targetOf } from '../target.js';

export interface Route {
  /** The depth in the session's level stack at which the line runs. */
  readonly depth: number;
  readonly level: Level;
  /** The line to run, which differs from the typed line only in its leading level names. */
  readonly line: string;
  /** The levels to enter, if the line consists only of level names. */
  readonly enters?: readonly string[];
  /** The whole name of a command that was given without its level. */
  readonly inferred?: string;
  readonly onlyReports?: boolean;
  /** The inferred command changes something at once, although the user is in `configure`, where edits are staged. */
  readonly isUnstaged?: boolean;
}

export type IsResource = (id: string) => Promise<boolean>;

/** Commands that leave levels. They are not routed, because they must see the whole level stack. */
const NAVIGATION_COMMANDS = ['cd', 'up', 'back', 'quit'];

/**
 * Lookup order: the current level, its parents, the top level, then any other level if the name is unique.
 * An ambiguous command goes to `resource` if its first argument is a resource.
 */
export async function routeOf(session: Session, line: string, isResource?: IsResource): Promise<Route> {
  const words = scanWords(line);
  const options = optionsAt(words, words[0]?.text === 'crm' ? 1 : 0);
  const [first] = options;
  const end = options.at(-1)?.end;
  if (!first) return routeOfCommand(session, line, isResource);
  const route = await routeOfCommand(session, line.slice(0, first.start) + line.slice(end), isResource);
  // `runLine` refuses options that have no command.
  if (route.enters) return { depth: 1, level: session.stack[0] as Level, line: line.slice(first.start) };
  return { ...route, line: `${line.slice(first.start, end)} ${route.line}` };
}

async function routeOfCommand(session: Session, line: string, isResource?: IsResource): Promise<Route> {
  const { stack } = session;
  const at = (depth: number, text: string): Route => ({ depth, level: stack[depth - 1] as Level, line: text });
  const here = at(stack.length, line);
  const root = stack[0] as Level;
  const [first, second] = scanWords(line);
  if (!first || first.text.startsWith('#')) return here;
  if (await isNodeCommand(root, first.text, second?.text)) return routeOfCommand(session, `crm ${line}`, isResource);
  const isAbsolute = first.text === 'crm' && second !== undefined;
  // A whole name beats an abbreviation: `ra` is the level, though `resource` has `restart`.
  const isTopLevel = isAbsolute || root.entries.some((entry) => entry.name === first.text && !('later' in entry));
  const local = isTopLevel ? undefined : entryOf(here.level, first.text);
  // `get` abbreviates `get_property`, except before the name of a table.
  const isTable = first.text === 'get' && local?.name === 'get_property' && Object.hasOwn(COLUMNS, second?.text ?? '');
  if (local && !isTable) return here;
  const enclosingIndex = stack.findLastIndex(({ entries }) => entries.some((entry) => isNamed(entry, first.text)));
  if (enclosingIndex > 0 || enclosingIndex === stack.length - 1) return at(enclosingIndex + 1, line);
  const matches = isAbsolute ? [] : await findInOtherLevels(root, first.text);
  const resourceMatches = matches.filter(({ path }) => path[0] === 'resource');
  const targetsResource =
    matches.length > 1 && resourceMatches.length === 1 && second && (await isResource?.(second.text));
  // For other arguments, a name that `resource` shares with a command of crmsh keeps crmsh's meaning.
  const ofCrmsh = matches.filter(({ entry }) => !('later' in entry));
  const candidates = resourceMatches.length > 0 && ofCrmsh.length > 0 ? ofCrmsh : matches;
  const [match, ...otherMatches] = targetsResource ? resourceMatches : candidates;
  if (!isAbsolute && (!match || otherMatches.length > 0)) return here;
  const omitted = match?.path.slice(0, -1) ?? [];
  const absolute = isAbsolute ? line.slice(second.start) : [...omitted, line].join(' ');
  const target = await targetOf(root, absolute);
  const { levels, command, words } = target;
  if (command && (command.everywhere || NAVIGATION_COMMANDS.includes(command.name))) {
    return levels.length === 0 ? at(stack.length, absolute) : here;
  }
  // An invalid line changes nothing, but a statement's words cannot be judged here.
  const effect = effectOfLine(session, target) ?? (command?.isStatement ? 'edits' : 'reads');
  if (command && omitted.length > 0 && !onlyReports(effect)) {
    // Do not infer the level for a lone word, which may be a typo that would change the cluster, for a `configure`
    // statement, which would be committed immediately, or for a command that acts on hosts.
    const isStatement = omitted[0] === 'configure' && effect === 'edits';
    const isLone = argumentsOf(session, command, target).words.length === 1;
    if (isStatement || isLone || effect === 'acts') return here;
  }
  const routeDetails = {
    ...(words.length === 0 && target.leading.length === 0 && { enters: [...new Set(levels)].map(({ name }) => name) }),
    ...(command &&
      omitted.length > 0 && {
        inferred: [...omitted, command.name].join(' '),
        onlyReports: onlyReports(effect),
        isUnstaged: stack.some(({ name }) => name === 'configure') && !onlyReports(effect),
      }),
  };
  // Reuse a level that is already on the stack: re-entering `configure` would commit on leaving it again.
  const shared = stack.findLastIndex((level) => levels.includes(level));
  const skipped = target.path[levels.indexOf(stack[shared] as Level)]?.end;
  if (skipped !== undefined) {
    const options = target.leading
      .filter(({ end }) => end < skipped)
      .map(({ start, end }) => absolute.slice(start, end));
    return { ...at(shared + 1, options.join(' ') + absolute.slice(skipped)), ...routeDetails };
  }
  const parent = stack.findLastIndex(({ entries }) =>
    entries.some((entry) => isLevel(entry) && entry.name === levels[0]?.name),
  );
  return { ...at(Math.max(0, parent) + 1, absolute), ...routeDetails };
}

/** In `configure`, `node` also begins a statement. No node is named like a command. */
async function isNodeCommand(root: Level, first: string, second: string | undefined): Promise<boolean> {
  const entry = first === 'node' && second !== undefined ? entryOf(root, first) : undefined;
  return entry !== undefined && isLevel(entry) && (await entry.load()).entries.some(({ name }) => name === second);
}

/** Run a line by its route. Afterwards the session is where it was, unless the line names a level. */
export async function runRouted(session: Session, route: Route): Promise<LineResult> {
  const { stack } = session;
  const { depth, line, enters, inferred, isUnstaged } = route;
  const question = `\`${inferred}\` is not staged: it takes effect at once. Do you want to run it?`;
  if (isUnstaged && !(await isHarmless(session, route)) && !(await session.ask(question))) {
    if (/^resource (param|meta|utilization)|^node (attribute|utilization)/.test(inferred ?? ''))
      session.say('info', '`set` and `unset` stage such a change');
    return { ok: false, status: 1 };
  }
  if (enters) return runLine(session, `cd /${enters.join('/')}`);
  if (depth === stack.length) return runLine(session, line);
  if (depth === 1 && session.openWorkspace?.isChanged) return runInFork(session, line);
  const skipped = stack.splice(depth);
  const result = await runLine(session, line);
  throwIfInterrupted();
  stack.splice(depth, stack.length, ...skipped);
  // The command may have changed the configuration that it read.
  if (depth === 1 && !session.openWorkspace?.isChanged) session.dropWorkspace();
  return result;
}

/** Whether a line only shows a plan or help. */
async function isHarmless(session: Session, { level, line }: Route): Promise<boolean> {
  const target = await targetOf(level, line);
  const given = target.command && argumentsOf(session, target.command, target);
  return given !== undefined && (given.crm.has('dry-run') || given.crm.has('help'));
}

/** Runs in a separate session, so that a command such as `resource stop` applies immediately and is not staged. */
async function runInFork(session: Session, line: string): Promise<LineResult> {
  const other = session.fork();
  other.forkedFrom = session;
  try {
    return await runLine(other, line);
  } finally {
    await other.disconnect();
    await session.applyPreferences();
  }
}
