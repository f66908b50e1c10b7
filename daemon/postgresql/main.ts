/** `metronome-postgresql ACTION`: the agent `ocf:metronome:PostgreSQL`. See docs/design/postgresql.md. */
import { writeAll } from '../../lib/os/stdio.js';
import { type ActionResult, Actions } from './actions.js';
import { resourceOf } from './parameters.js';
import { runFilesOf } from './residence.js';
import { RunFiles } from './run-files.js';
import { PROGRAM, runKeeper } from './supervise.js';

const OCF_ERROR = 1;
const OCF_UNIMPLEMENTED = 3;

const ACTIONS: ReadonlyMap<string, (actions: Actions) => ActionResult | Promise<ActionResult>> = new Map([
  ['start', (actions: Actions) => actions.start()],
  ['stop', (actions: Actions) => actions.stop()],
  ['monitor', (actions: Actions) => actions.monitor()],
  ['promote', (actions: Actions) => actions.promote()],
  ['demote', (actions: Actions) => actions.demote()],
  ['reload-agent', async (actions: Actions) => actions.reload()],
  ['validate-all', async (actions: Actions) => actions.validate()],
]);

export async function runPostgresql([name = '', directory]: readonly string[]): Promise<number> {
  const { env } = process;
  if (name === 'keep' && directory) {
    await runKeeper(new RunFiles(directory), env);
    return 0;
  }
  if (name === 'notify') return 0;
  const action = ACTIONS.get(name);
  if (!action) {
    const isHelp = ['--help', '--version'].includes(name);
    writeAll(
      isHelp ? 1 : 2,
      `Usage: ${PROGRAM} ACTION\nThe cluster runs it. See: crm ra info ocf:metronome:PostgreSQL\n`,
    );
    return isHelp ? 0 : OCF_UNIMPLEMENTED;
  }
  const files = runFilesOf(env, resourceOf(env));
  const { exit, reason } = await Promise.resolve(action(new Actions(files, env))).catch(
    ({ message }: Error): ActionResult => ({ exit: OCF_ERROR, reason: message }),
  );
  if (reason) writeAll(2, `ocf-exit-reason:${reason.replaceAll('\n', ' ')}\n`);
  return exit;
}
