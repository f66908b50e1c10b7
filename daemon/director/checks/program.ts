import type { Environment } from '../../../lib/os/environment.js';
import { endText, type ProgramEnd, startProgram } from '../../../lib/os/processes/program.js';
import type { Check } from '../configuration/check.js';

/** @throws unless the program exits with status 0 */
async function run(file: string, args: readonly string[], timeout: number, env: Environment): Promise<string> {
  const end = await startProgram(file, args, { env, timeout, stdout: 'diagnostics' }).ended;
  if (end.kind === 'exited' && end.status === 0) return 'Success';
  throw new Error(`${file}: ${describeExit(end)}`);
}

const describeExit = (end: ProgramEnd): string => {
  if (end.kind === 'exited') return `status ${end.status}`;
  if (end.kind === 'refused') return end.code;
  return end.kind === 'signalled' ? end.signal : endText(end);
};

/** Run `checkcommand` with the virtual and the real server as arguments. */
export function checkExternal(
  { type, command, connectTime, arguments: serverArgs }: Check,
  env: Environment,
): Promise<string> {
  const [file = '', ...args] = command.split(/\s+/);
  if (type === 'external') return run(file, [...args, ...serverArgs], connectTime, env);
  return run('perl', [file, ...args, ...serverArgs], connectTime, env);
}

export function ping({ address, connectTime, attempts }: Check, env: Environment): Promise<string> {
  const seconds = String(Math.ceil(connectTime / 1000));
  // Exits at the first reply
  const args = ['-n', '-q', '-c', '1', '-W', seconds, address];
  const attempt = async (left: number): Promise<string> => {
    try {
      return await run('ping', args, connectTime + 1000, env);
    } catch (error) {
      if (left <= 1) throw error;
      return attempt(left - 1);
    }
  };
  return attempt(attempts);
}
