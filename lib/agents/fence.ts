import { stripVTControlCharacters } from 'node:util';
import { toXmlText } from '../../cib/xml/characters.js';
import { endText, startProgram } from '../os/processes/program.js';

/** Device parameters for the fencer, which are not passed to the agent. */
export const FENCER_PARAMETERS = /^(?:pcmk_|CRM_meta_|provides$|stonith-timeout$|crm_feature_set$)/;

/** cluster-glue's STONITH plugins, such as `external/ssh` and `ibmhmc`, run through a wrapper. */
export const fenceProgram = (agent: string): string => (agent.startsWith('fence_') ? agent : 'fence_legacy');

/** How an action of a fence agent ended. */
export interface FenceRun {
  /** Undefined if the agent timed out or was killed. */
  readonly exit: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Runs an action of a fence agent on this host. Parameters go to standard input, so that `ps` shows no secrets.
 * @param file the agent's path
 * @param parameters the device's, without those that only the fencer uses
 */
export async function runFenceAgent(
  file: string,
  action: string,
  parameters: ReadonlyMap<string, string>,
  timeoutMs: number,
): Promise<FenceRun> {
  const input = fenceInput([['action', action], ...[...parameters].filter(([name]) => name !== 'action')]);
  const end = await startProgram(file, [], { env: process.env, timeout: timeoutMs, stdout: 'diagnostics', input })
    .ended;
  if (end.kind === 'refused') return { exit: 1, stdout: '', stderr: `${file} ${endText(end)}` };
  const exit = end.kind === 'exited' ? end.status : undefined;
  return { exit, stdout: plainOutput(end.stdout), stderr: plainOutput(end.stderr) };
}

/** An agent's output without terminal sequences, and without the characters that XML forbids. */
export const plainOutput = (text: string): string => toXmlText(stripVTControlCharacters(text));

/** One line per parameter. Line breaks are replaced, so that a value cannot inject another parameter. */
export const fenceInput = (parameters: Iterable<readonly [name: string, value: string]>): string =>
  [...parameters].map(([name, value]) => `${name}=${value.replaceAll('\n', ' ')}\n`).join('');
