import { spawnSync } from 'node:child_process';
import { basename, dirname, join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { deleteSession, requireSession, saveSession, sessionNames } from '../../../lib/history/timeline/sessions.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { list, maybe, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { choice, optional, sequence, word } from '../../grammar/argument.js';
import { found } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { historyCache } from './context.js';
import { closeSavedSession, explorerOf, restoreSession, setExplorer } from './state.js';

const ACTIONS_REQUIRING_NAME = ['save', 'load', 'delete'];

const OUTPUT = object({
  session: maybe(text('The current session, if any')),
  sessions: maybe(list('session', text())),
  archive: maybe(text('Path of the session archive')),
});
type SessionResult = ValueOf<typeof OUTPUT>;

export const SESSION = command({
  name: 'session',
  summary: 'Save and restore history sessions',
  help: 'A session stores the report, time range and exclusions under a name. `pack` archives it in the home directory. Without an argument, shows the current session.',
  examples: ['session save monday', 'session load monday', 'session list'],
  effect: 'local',
  grammar: sequence({
    action: optional(choice('save', 'load', 'delete', 'pack', 'update', 'list')),
    name: optional(word(found('<name>', async ({ session }) => sessionNames(await historyCache(session))))),
  }),
  skill: 'administrator',
  async run({ action, name }, session): Promise<CommandResult<SessionResult> | undefined> {
    const cache = await historyCache(session);
    if (action === 'list') return { value: { sessions: sessionNames(cache) } };
    if (action === 'load' || action === 'delete') {
      if (name === undefined) throw new CibError('EINVAL', `Bad usage: 'session ${action}'`);
      if (action === 'load') setExplorer(session, await restoreSession(session, name));
      else await remove(session, name);
      return undefined;
    }
    const explorer = await explorerOf(session);
    if (action === undefined) return { value: explorer.session === undefined ? {} : { session: explorer.session } };
    const sessionName = name ?? (ACTIONS_REQUIRING_NAME.includes(action) ? undefined : explorer.session);
    if (sessionName === undefined) {
      const notLoadedMessage = 'need to load a history session before update/pack';
      throw new CibError(
        'EINVAL',
        ACTIONS_REQUIRING_NAME.includes(action) ? `Bad usage: 'session ${action}'` : notLoadedMessage,
      );
    }
    if (action === 'pack') return { value: { archive: pack(session, requireSession(cache, sessionName)) } };
    saveSession(cache, explorer, sessionName, action === 'update');
    return undefined;
  },
  output: OUTPUT,
  render: { text: resultText },
});

function resultText({ session, sessions, archive }: SessionResult): string {
  if (sessions) return sessions.map((each) => `${each}\n`).join('');
  return archive === undefined ? `current session: ${session ?? 'None'}\n` : `Report saved in '${archive}'\n`;
}

async function remove(session: Session, name: string): Promise<void> {
  deleteSession(await historyCache(session), name);
  closeSavedSession(session, name);
}

function pack({ env }: Session, directory: string): string {
  const archive = join(env['HOME'] ?? '/', `${basename(directory)}.tar.bz2`);
  const args = ['-C', dirname(directory), '-cjf', '-', basename(directory)];
  const { status, stdout, stderr } = spawnSync('tar', args, { maxBuffer: Infinity });
  if (status !== 0) throw new CibError('EIO', `could not pack report: ${stderr?.toString().trim() ?? ''}`);
  writeDurably(archive, stdout);
  return archive;
}
