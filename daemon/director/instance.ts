/** Finds, starts and stops the director process of a configuration file. */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { commandFor } from '../../lib/os/processes/subdaemon.js';

export interface Instance {
  readonly file: string;
  /** The file's base name, which identifies the instance. */
  readonly name: string;
  readonly pidFile: string;
}

const SEARCH_PATH = ['/etc/ha.d/', '/etc/ha.d/conf/', ''];
const DEFAULT_FILE = 'ldirectord.cf';

/** @throws CibError if there is no such file */
export function findInstance(given: string | undefined): Instance {
  const file = SEARCH_PATH.map((directory) => `${directory}${given ?? DEFAULT_FILE}`).find((path) => existsSync(path));
  if (file === undefined) throw new CibError('ENOENT', `Config file ${given ?? DEFAULT_FILE} not found`);
  const name = given === undefined ? 'ldirectord' : basename(given);
  return { file, name, pidFile: `/var/run/ldirectord.${name}.pid` };
}

export type State = { readonly kind: 'running'; readonly pid: number } | { readonly kind: 'stopped' | 'died' };

export function stateOf(instance: Instance): State {
  let pid: number;
  try {
    pid = Number(readFileSync(instance.pidFile, 'utf8'));
  } catch {
    return { kind: 'stopped' };
  }
  return isDirector(instance, pid) ? { kind: 'running', pid } : { kind: 'died' };
}

/**
 * Checks the command line, because the PID may have been reused, even by the agent or another instance. The word before
 * the action is the instance's file, or else the program. A zombie has an empty command line.
 */
export function isDirector({ name }: Instance, pid: number): boolean {
  try {
    const line = readFileSync(`/proc/${pid}/cmdline`, 'utf8');
    const [subject = '', action = ''] = line
      .split('\0')
      .filter((word) => /^[^-]/.test(word))
      .slice(-2);
    return (
      pid !== process.pid &&
      line.includes('ldirectord') &&
      /(?:start|reload)$/.test(action) &&
      basename(subject) === name
    );
  } catch {
    return false;
  }
}

/** Printed by the background process once it has started. */
export const READY = 'ready\n';

/**
 * Start the background process, and wait until it is ready.
 * @throws CibError with its output if it fails
 */
export async function startInstance(given: readonly string[]): Promise<void> {
  const [file, ...first] = commandFor('ldirectord');
  const { METRONOME_ARGV0: _, ...env } = process.env;
  const words = [...first, ...given, 'start', '--background'];
  const child = spawn(file, words, { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  const output = await new Promise<string>((resolve) => {
    let text = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (chunk: string) => {
        text += chunk;
        if (text.includes(READY)) resolve(READY);
      });
    child.once('error', (error) => resolve(error.message));
    child.once('close', () => resolve(text));
  });
  for (const stream of [child.stdout, child.stderr]) stream.destroy();
  child.unref();
  if (output !== READY) throw new CibError('ECHILD', output.trim().replace(/^ldirectord: /, ''));
}

/** @throws CibError `EPERM` if the process belongs to another user */
export function signalInstance(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH')
      throw new CibError('EPERM', `process ${pid} belongs to another user`);
  }
}
