import { endText, startProgram } from '../os/processes/program.js';

/** How an action of a fence agent ended. */
export interface FenceRun {
  /** Exit status of the agent; undefined if it took too long or was killed. */
  readonly exit: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Run an action of a fence agent on this host. A fence agent reads its parameters from standard
 * input, a line each: secrets stay out of process lists.
 * @param file of the agent
 * @param parameters of the device, without those that only Pacemaker heeds
 */
export async function runFenceAgent(
  file: string,
  action: string,
  parameters: ReadonlyMap<string, string>,
  timeoutMs: number,
): Promise<FenceRun> {
  const input = fenceInput([['action', action], ...[...parameters].filter(([name]) => name !== 'action')]);
  const end = await startProgram(file, [], { env: process.env, timeout: timeoutMs, input }).ended;
  if (end.kind === 'refused') return { exit: 1, stdout: '', stderr: `${file} ${endText(end)}` };
  return { exit: end.kind === 'exited' ? end.status : undefined, stdout: end.stdout, stderr: end.stderr };
}

/** A line for each parameter: a value cannot smuggle in another. */
export const fenceInput = (parameters: Iterable<readonly [name: string, value: string]>): string =>
  [...parameters].map(([name, value]) => `${name}=${value.replaceAll('\n', ' ')}\n`).join('');
