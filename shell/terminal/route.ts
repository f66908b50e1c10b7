/** Routes a line typed at the prompt to the level that has its command. */
import { isEditAttempt } from '../edit-attempt.js';
import { scanWords } from '../grammar/words.js';
import { throwIfInterrupted } from '../interruption.js';
import { isLevel, type Level } from '../level.js';
import { entryOf, findInOtherLevels, isNamed } from '../lookup.js';
import { type LineResult, runLine } from '../run.js';
import type { Session } from '../session.js';
import { argumentsIn, isReadOnly, targetOf } from '../target.js';

export interface Route {
  /** The depth in the session's level stack at which the line runs. */
  readonly depth: number;
  readonly level: Level;
  /** The line to run, which differs from the typed line only in its leading level names. */
  readonly line: string;
  /** The levels that it enters, if it names nothing else. */
  readonly enters?: readonly string[];
  /** The whole name of a command that was given without its level. */
  readonly inferred?: string;
}

export type IsResource = (id: string) => Promise<boolean>;

/** Commands that leave levels. They are not routed, because they must see the whole level stack. */
const LEAVING = ['cd', 'up', 'back', 'quit'];

/**
 * Lookup order: the current level, its parents, the top level, then any other level if the name is unique.
 * An ambiguous command goes to `resource` if its first argument is a resource.
 */
export async function routeOf(stack: readonly Level[], line: string, isResource?: IsResource): Promise<Route> {
  const at = (depth: number, text: string): Route => ({ depth, level: stack[depth - 1] as Level, line: text });
  const [here, root] = [at(stack.length, line), stack[0] as Level];
  const [first, second] = scanWords(line);
  if (!first || first.text.startsWith('#')) return here;
  const isAbsolute = first.text === 'crm' && second !== undefined;
  // A whole name beats an abbreviation: `ra` is the level, though `resource` has `restart`.
  const isOfTop = isAbsolute || root.entries.some(({ name }) => name === first.text);
  if (!isOfTop && entryOf(here.level, first.text)) return here;
  const around = stack.findLastIndex(({ entries }) => entries.some((entry) => isNamed(entry, first.text)));
  if (around > 0 || around === stack.length - 1) return at(around + 1, line);
  const places = isAbsolute ? [] : await findInOtherLevels(root, first.text);
  const ofResource = places.filter(({ path }) => path[0] === 'resource');
  const isDecided = places.length > 1 && ofResource.length === 1 && second && (await isResource?.(second.text));
  const [place, ...others] = isDecided ? ofResource : places;
  if (!isAbsolute && (!place || others.length > 0)) return here;
  const omitted = place?.path.slice(0, -1) ?? [];
  const absolute = isAbsolute ? line.slice(second.start) : [...omitted, line].join(' ');
  const target = await targetOf(root, absolute);
  const { levels, command, words } = target;
  if (command && (command.everywhere || LEAVING.includes(command.name))) {
    return levels.length === 0 ? at(stack.length, absolute) : here;
  }
  if (command && omitted.length > 0 && !isReadOnly(target)) {
    // A stray word must not act on the cluster, nor a statement be committed because `configure` was forgotten.
    const isStatement = omitted[0] === 'configure' && isEditAttempt(command, argumentsIn(target));
    if (isStatement || words.length === 1) return here;
  }
  const about = {
    ...(words.length === 0 && { enters: levels.map(({ name }) => name) }),
    ...(command && omitted.length > 0 && { inferred: [...omitted, command.name].join(' ') }),
  };
  // Entering a level for a second time would also leave it, and leaving `configure` commits.
  const shared = stack.findLastIndex((level) => levels.includes(level));
  const skipped = scanWords(absolute)[levels.indexOf(stack[shared] as Level)]?.end;
  if (skipped !== undefined) return { ...at(shared + 1, absolute.slice(skipped)), ...about };
  const parent = stack.findLastIndex(({ entries }) =>
    entries.some((entry) => isLevel(entry) && entry.name === levels[0]?.name),
  );
  return { ...at(Math.max(0, parent) + 1, absolute), ...about };
}

/** Run a line by its route. Afterwards the session is where it was, unless the line names a level. */
export async function runRouted(session: Session, { depth, line, enters }: Route): Promise<LineResult> {
  const { stack } = session;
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

/** `resource stop` acts at once, as at the top level, instead of joining the staged edits. */
async function runInFork(session: Session, line: string): Promise<LineResult> {
  const other = session.fork();
  try {
    return await runLine(other, line);
  } finally {
    await other.disconnect();
    await session.applyPreferences();
  }
}
