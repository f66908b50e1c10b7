import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ignoreCibError } from '../../../cib/result/error.js';
import { admitLiveAction } from '../../../lib/command/live-notice.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { parseAssignments } from '../../cluster-scripts/parameters.js';
import { recordedProgress, SCRIPT_RUN, type ScriptRun, textProgress } from '../../cluster-scripts/progress.js';
import { runScript, type ScriptHost } from '../../cluster-scripts/run.js';
import { type CommandResult, command } from '../../level.js';
import { succeeded } from '../../result.js';
import { Session } from '../../session.js';
import { SCRIPT_ARGUMENTS } from './arguments.js';
import { catalogOf } from './catalog.js';
import { replacementRefusal, stageStatements } from './replaced.js';

export const RUN = command({
  name: 'run',
  summary: 'Run a script',
  help:
    'Runs on all nodes, or on those in nodes=<a>,<b>. dry_run=yes only shows the actions. action=<number> with ' +
    'statefile=<file> runs a single action, numbered as in `verify`. A script replaces an existing resource only if crm runs with --force.',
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
  const run: Run = {};
  return {
    runner: await session.runner(),
    self: session.host,
    nodes: async () => (await session.workspace()).nodes,
    crm: (mode, file, force) => runInNewSession(session, run, mode, file, force),
    helpers: join(preferences.get('path.sharedir'), 'utils'),
    isRoot: process.getuid?.() === 0,
    async announceLiveActions() {
      const notice = await admitLiveAction(session.env, 'crm');
      if (notice !== undefined) session.say('warning', notice);
    },
  };
}

interface Run {
  /** The ids from before the script's first change. It may change what it has itself created. */
  olderIds?: ReadonlySet<string> | undefined;
}

/** A script commits in a separate session, independently of any staged edits. */
async function runInNewSession(session: Session, run: Run, mode: 'run' | 'load', file: string, force: boolean) {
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
  try {
    // The commands report a CIB or a file that cannot be read, and repeat the messages of this check.
    run.olderIds ??= await scriptSession.workspace().then(idsIn, ignoreCibError);
    scriptSession.dropWorkspace();
    const isOlder = (id: string): boolean => run.olderIds?.has(id) ?? true;
    const replaced = (mode === 'load' && (await replacedBy(scriptSession, file, isOlder).catch(ignoreCibError))) || [];
    captured = '';
    if (replaced.length > 0 && !force && !session.options.force)
      return { ok: false, output: replacementRefusal(replaced) };
    const ok =
      mode === 'load'
        ? (await runLine(scriptSession, `configure load update '${file}'`)).ok
        : (await runCommands(scriptSession, file)) === 0;
    for (const name of ok ? replaced : []) session.say('warning', `the script replaced the existing ${name}`);
    if (session.openWorkspace?.isChanged !== true) session.dropWorkspace();
    return { ok, output: captured.trim() };
  } finally {
    await scriptSession.disconnect();
  }
}

const idsIn = ({ objects }: Workspace): Set<string> => new Set(objects.map(({ id }) => id));

/** The names of the existing resources that a file would change. */
async function replacedBy(scriptSession: Session, file: string, isOlder: (id: string) => boolean): Promise<string[]> {
  try {
    const changed = await stageStatements(scriptSession, await scriptSession.workspace(), readFileSync(file, 'utf8'));
    return changed.flatMap(({ id, name }) => (isOlder(id) ? name : []));
  } finally {
    scriptSession.dropWorkspace();
  }
}
