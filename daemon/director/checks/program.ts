import type { Environment } from '../../../lib/os/environment.js';
import { type ProgramEnd, startProgram } from '../../../lib/os/processes/program.js';
import type { Check } from '../configuration/check.js';

/** @throws unless it ends well */
async function run(file: string, words: readonly string[], timeout: number, env: Environment): Promise<string> {
  const end = await startProgram(file, words, { env, timeout }).ended;
  if (end.kind === 'exited' && end.status === 0) return 'Success';
  throw new Error(`${file}: ${howItEnded(end)}`);
}

const howItEnded = (end: ProgramEnd): string => {
  if (end.kind === 'exited') return `status ${end.status}`;
  if (end.kind === 'refused') return end.code;
  return end.kind === 'timeout' ? 'timed out' : end.signal;
};

/** A command of the user's own, which is told the virtual server and the real one. */
export function checkExternal(
  { type, command, connectTime, arguments: given }: Check,
  env: Environment,
): Promise<string> {
  const [file = '', ...words] = command.split(/\s+/);
  if (type === 'external') return run(file, [...words, ...given], connectTime, env);
  return run('perl', [file, ...words, ...given], connectTime, env);
}

/** Whether a host answers at all. */
export function ping({ address, connectTime, attempts }: Check, env: Environment): Promise<string> {
  const seconds = String(Math.ceil(connectTime / 1000));
  // Ends at the first answer
  const words = ['-n', '-q', '-c', '1', '-W', seconds, address];
  const all = async (left: number): Promise<string> => {
    try {
      return await run('ping', words, connectTime + 1000, env);
    } catch (error) {
      if (left <= 1) throw error;
      return all(left - 1);
    }
  };
  return all(attempts);
}
