import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ReportContext } from '../../../lib/history/context.js';
import { ownName } from '../../../lib/os/accounts.js';
import { nodeDirectories } from '../../../lib/os/fs/directories.js';
import type { Session } from '../../session.js';

export async function reportContext(session: Session): Promise<ReportContext> {
  const [preferences, { showAll }] = await Promise.all([session.preferences(), import('../../syntax/printer.js')]);
  return {
    env: session.env,
    host: session.host,
    now: session.now,
    sleep: (milliseconds) => session.sleep(milliseconds),
    cib: () => session.cib(),
    runner: (login) => session.runner(login),
    runTool: (name, args) => session.runTool(name, args),
    currentDc: () => session.currentDc(),
    say: (level, text) => session.say(level, text),
    cibDirectory: preferences.get('path.crm_config'),
    inputDirectory: preferences.get('path.pe_state_dir'),
    daemonUser: preferences.get('path.crm_daemon_user'),
    alone: preferences.isOn('core.no_ssh'),
    show: (cib) => showAll(cib),
  };
}

/** The user's directory for live reports and saved sessions. */
export async function historyCache(session: Session): Promise<string> {
  const { XDG_CACHE_HOME: userCache, HOME: home = '/' } = session.env;
  const systemCache = (await session.preferences()).get('path.cache');
  const name = `history-${ownName()}`;
  // Only root can create directories in the system's cache
  const isUsable =
    systemCache !== nodeDirectories({}).cache || process.getuid?.() === 0 || existsSync(join(systemCache, name));
  return isUsable ? join(systemCache, name) : join(userCache || join(home, '.cache'), 'crm', name);
}
