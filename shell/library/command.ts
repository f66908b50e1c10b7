/** The commands that a program can run: those on the CIB and its daemons, which need no terminal and change no host. */

import { shellLine } from '../../lib/os/processes/shell-line.js';
import type { Effect } from '../effect.js';
import { ROOT } from '../levels/root/root.js';
import { recordedLine } from '../line-mask.js';
import { runLine } from '../run.js';
import type { Session } from '../session.js';
import { argumentsOf, effectOfLine, targetOf } from '../target.js';
import { invalid } from './arguments.js';
import type { Action } from './calls.js';
import { MetronomeError } from './error.js';

const LEVELS = ['resource', 'node', 'configure', 'cib', 'maintenance', 'site', 'ra', 'history'];
const QUERIES = ['status', 'get', 'describe', 'expect', 'verify', 'audit'];
/** Their state would not outlast the call. */
const SESSION_LEVELS = ['cibstatus', 'template'];

/** @param path a command's levels and name */
export const isRunnable = (path: readonly string[]): boolean =>
  [...LEVELS, ...QUERIES].includes(path[0] ?? '') && !SESSION_LEVELS.includes(path.at(-2) ?? '');

/** A `copy` is a file or a shadow copy. */
export type Source = 'live' | 'copy' | 'text';

/** Hosts, files and most daemons ignore CIB_user, so these would run with the rights of the process. */
const NEEDS_OWN_RIGHTS: readonly Effect[] = ['inspects', 'local', 'operates', 'acts'];
/** Hosts only add details to their answers, and such a handle gets no access to hosts. */
const ANSWERED_FROM_CIB = ['resource why', 'audit', 'configure audit', 'configure simulate'];
const NEEDS_MORE_THAN_TEXT: readonly Effect[] = ['local', 'acknowledges', 'operates'];
/** Shadow copies and logs belong to this machine's cluster, which is not that of the text. */
const LEVELS_OF_MACHINE = ['cib', 'history'];

/** @throws MetronomeError for any other command */
export async function commandOf(
  session: Session,
  words: readonly string[],
  source: Source,
  isDryRun = false,
): Promise<Action> {
  const line = shellLine(words);
  const target = await targetOf(ROOT, line);
  const { levels, command, path, words: rest } = target;
  if (![...LEVELS, ...QUERIES].includes((path[0] ?? rest[0])?.text ?? ''))
    throw invalid(`the first word must be one of ${[...LEVELS, ...QUERIES].join(', ')}`);
  if (rest.length === 0) throw invalid(`expected a command after ${line}`);
  const level = levels.at(-1)?.name ?? '';
  if (SESSION_LEVELS.includes(level)) throw invalid(`${level} needs a session of crm`);
  const name = `${level} ${command?.name}`.trim();
  // A line that is not valid only fails.
  const effect = effectOfLine(session, target) ?? 'reads';
  if (command && argumentsOf(session, command, target).crm.has('opt')) throw invalid('a call takes no -o');
  if (source !== 'live' && effect === 'acts')
    throw invalid(`${name} acts on the nodes, and so needs a handle on the live cluster`);
  if (source === 'text' && command && (LEVELS_OF_MACHINE.includes(level) || NEEDS_MORE_THAN_TEXT.includes(effect)))
    throw invalid(`${name} needs more than a CIB, and so cannot run on XML text`);
  if (session.env['CIB_user'] && NEEDS_OWN_RIGHTS.includes(effect) && !ANSWERED_FROM_CIB.includes(name))
    throw new MetronomeError('denied', `${name} needs more than the CIB, so CIB_user cannot limit it`);
  return () => {
    session.stack.push(ROOT);
    return runLine(session, isDryRun ? `--dry-run ${line}` : line);
  };
}

/** The words as the journal records them. */
export const recordedCommand = async (session: Session, words: readonly string[]): Promise<string> =>
  (await recordedLine(session, ROOT, shellLine(words), words))();
