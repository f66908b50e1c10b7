/** Power control for a lab copy. The fence agent runs outside all nodes, so it survives their power-off. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { COPY_FILES, NODE_MARK } from '../lab.js';
import { endText, startProgram } from './program.js';
import { commandFor } from './subdaemon.js';

type PowerAction = 'on' | 'off' | 'reboot';

const SWITCH_TIMEOUT_MS = 60_000;

function switchCommand(lab: string, action: PowerAction, node: string) {
  const [file, ...args] = commandFor('fence_lab');
  const { METRONOME_ARGV0: _, ...inherited } = process.env;
  const env = { ...inherited, METRONOME_LAB: lab, [NODE_MARK]: join(lab, COPY_FILES) };
  return { file, args, options: { env, timeout: SWITCH_TIMEOUT_MS, input: `action=${action}\nplug=${node}\n` } };
}

export async function switchPower(lab: string, action: PowerAction, node: string): Promise<void> {
  const { file, args, options } = switchCommand(lab, action, node);
  const end = await startProgram(file, args, { ...options, stdout: 'diagnostics' }).ended;
  if (end.kind !== 'exited' || end.status !== 0)
    throw new Error(`Could not switch ${node} ${action}: ${end.stderr.trim() || endText(end)}`);
}

/** Returns only if it failed. */
export function powerOffSelf(lab: string, node: string): void {
  const { file, args, options } = switchCommand(lab, 'off', node);
  spawnSync(file, args, options);
}
