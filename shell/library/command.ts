/** The commands that a program can run: those on the CIB and its daemons, which need no terminal and change no host. */
import { shellLine } from '../../lib/os/processes/shell-line.js';
import { canPreview } from '../dry-run/admit.js';
import { ROOT } from '../levels/root/root.js';
import { runLine } from '../run.js';
import { targetOf } from '../target.js';
import { invalid } from './arguments.js';
import type { Action } from './calls.js';

const LEVELS = ['resource', 'node', 'configure', 'cib', 'maintenance', 'site', 'ra', 'history'];
const QUERIES = ['status', 'get', 'describe', 'expect', 'verify', 'audit'];
/** Their state would not outlast the call. */
const SESSION_LEVELS = ['cibstatus', 'template'];

/** A `copy` is a file or a shadow copy. */
export type Source = 'live' | 'copy' | 'text';

/** @throws MetronomeError for any other command */
export async function commandOf(words: readonly string[], source: Source): Promise<Action> {
  const [first = ''] = words;
  if (![...LEVELS, ...QUERIES].includes(first))
    throw invalid(`the first word must be one of ${[...LEVELS, ...QUERIES].join(', ')}`);
  const line = shellLine(words);
  const { levels, command, words: rest } = await targetOf(ROOT, line);
  if (rest.length === 0) throw invalid(`expected a command after ${line}`);
  const level = levels.at(-1);
  if (level && SESSION_LEVELS.includes(level.name)) throw invalid(`${level.name} needs a session of crm`);
  if (source !== 'live' && command && level && (command.actsLive ?? level.actsLive))
    throw invalid(`${level.name} ${command.name} acts on the nodes, and so needs a handle on the live cluster`);
  // Shadow copies and hosts belong to this machine's cluster, which is not that of the text.
  if (source === 'text' && command && level && (level.name === 'cib' || !canPreview(command, level)))
    throw invalid(`${level.name} ${command.name} needs more than a CIB, and so cannot run on XML text`);
  return (session) => {
    session.stack.push(ROOT);
    return runLine(session, line);
  };
}
