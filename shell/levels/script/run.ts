import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ignoreCibError } from '../../../cib/result/error.js';
import { liveNotice } from '../../../lib/command/live-notice.js';
import { differingObjects } from '../../../lib/editing/objects.js';
import { parseAssignments } from '../../cluster-scripts/parameters.js';
import { recordedProgress, SCRIPT_RUN, type ScriptRun, textProgress } from '../../cluster-scripts/progress.js';
import { runScript, type ScriptHost } from '../../cluster-scripts/run.js';
import { type CommandResult, command } from '../../level.js';
import { succeeded } from '../../result.js';
import { Session } from '../../session.js';
import { SCRIPT_ARGUMENTS } from './arguments.js';
import { catalogOf } from './catalog.js';

export const RUN = command({
  name: 'run',
  summary: 'Run a script',
  help:
    'Runs on all nodes, or on those in nodes=<a>,<b>. dry_run=yes only shows the actions. action=<number> with ' +
    'statefile=<file> runs a single action, numbered as in `verify`.',
  examples: ['run virtual-ip id=vip ip=10.0.0.1', 'run virtual-ip id=vip ip=10.0.0.1 dry_run=yes'],
  effect: 'operates',
  grammar: SCRIPT_ARGUMENTS,
  async run({ name, parameters }, session): Promise<CommandResult<ScriptRun> | undefined> {
    const script = await (await catalogOf(session)).load(name);
    const scriptHost = await scriptHostOf(session);
    if (!session.answer)
      return succeeded(await runScript(script, parseAssignments(parameters), textProgress(session), scriptHost));
    const record = recordedProgress(session);
    const ok = await runScript(script, parseAssignments(parameters), record, scriptHost);
    return { value: record.run, failed: !ok };
  },
  output: SCRIPT_RUN,
});

export async function scriptHostOf(session: Session): Promise<ScriptHost> {
  const preferences = await session.preferences();
  return {
    runner: await session.runner(),
    self: session.host,
    nodes: async () => (await session.workspace()).nodes,
    crm: (mode, file, force) => runInNewSession(session, mode, file, force),
    helpers: join(preferences.get('path.sharedir'), 'utils'),
    isRoot: process.getuid?.() === 0,
    async announceLiveActions() {
      const notice = await liveNotice(session.env, 'crm');
      if (notice !== undefined) session.say('warning', notice);
    },
  };
}

/** A script commits in a separate session, independently of any staged edits. */
async function runInNewSession(session: Session, mode: 'run' | 'load', file: string, force: boolean) {
  const [{ runLine }, { runScript: runCommands }, { ROOT }] = await Promise.all([
    import('../../run.js'),
    import('../../batch.js'),
    import('../root/root.js'),
  ]);
  let captured = '';
  const capture = (text: string) => {
    captured += text;
  };
  const { ask: _, ...console } = { ...session.console, out: capture, err: capture };
  const options = { ...session.options, no: !force, force, wait: true, format: 'text' as const };
  const scriptSession = new Session({ ...session.env }, console, options, session.host, session.now, session.outside);
  scriptSession.stack.push(ROOT);
  const load = async (): Promise<boolean> => (await runLine(scriptSession, `configure load update '${file}'`)).ok;
  try {
    const ok =
      mode === 'load'
        ? await warningOfReplaced(session, scriptSession, file, load)
        : (await runCommands(scriptSession, file)) === 0;
    if (session.openWorkspace?.isChanged !== true) session.dropWorkspace();
    return { ok, output: captured.trim() };
  } finally {
    await scriptSession.disconnect();
  }
}

/** Runs `load`, and warns of each existing resource that the file has changed. A repeated run changes none. */
async function warningOfReplaced(
  session: Session,
  scriptSession: Session,
  file: string,
  load: () => Promise<boolean>,
): Promise<boolean> {
  // `load` reports a CIB that cannot be read.
  const configuration = () => scriptSession.workspace().then(({ base }) => base.clone(), ignoreCibError);
  const before = await configuration();
  if (!(await load())) return false;
  scriptSession.dropWorkspace();
  const after = await configuration();
  // Other users may have changed resources meanwhile.
  const words = new Set(readFileSync(file, 'utf8').split(/[\s"']+/));
  for (const { earlier } of before && after ? differingObjects(before, after) : []) {
    if (earlier?.kind.section === 'resources' && words.has(earlier.id))
      session.say('warning', `the script replaced the existing ${earlier.kind.name} ${earlier.id}`);
  }
  return true;
}
