/** The director of one configuration file: where it is, whether it runs, and how it is started and stopped. */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { commandFor } from '../../lib/os/processes/subdaemon.js';

export interface Instance {
  readonly file: string;
  /** By which it is told from others: the file's, without its directories. */
  readonly name: string;
  readonly pidFile: string;
}

const PLACES = ['/etc/ha.d/', '/etc/ha.d/conf/', ''];
const USUAL = 'ldirectord.cf';

/** @throws CibError if there is no such file */
export function findInstance(given: string | undefined): Instance {
  const file = PLACES.map((place) => `${place}${given ?? USUAL}`).find((path) => existsSync(path));
  if (file === undefined) throw new CibError('ENOENT', `Config file ${given ?? USUAL} not found`);
  const name = given === undefined ? 'ldirectord' : basename(given);
  return { file, name, pidFile: `/var/run/ldirectord.${name}.pid` };
}

export type State = { readonly kind: 'running'; readonly pid: number } | { readonly kind: 'stopped' | 'died' };

export function stateOf({ pidFile }: Instance): State {
  let pid: number;
  try {
    pid = Number(readFileSync(pidFile, 'utf8'));
  } catch {
    return { kind: 'stopped' };
  }
  return isDirector(pid) ? { kind: 'running', pid } : { kind: 'died' };
}

/** Its number may be somebody else's by now; and who has ended has no command line, even if nobody has buried it. */
function isDirector(pid: number): boolean {
  try {
    return /ldirectord/.test(readFileSync(`/proc/${pid}/cmdline`, 'utf8'));
  } catch {
    return false;
  }
}

/** What the process in the background says when it has begun. */
export const READY = 'ready\n';

/** Start it in the background. Returns when connections are spread. @throws CibError with what it said otherwise */
export async function startInstance(given: readonly string[]): Promise<void> {
  const [file, ...first] = commandFor('ldirectord');
  const { METRONOME_ARGV0: _, ...env } = process.env;
  const words = [...first, ...given, 'start', '--background'];
  const child = spawn(file, words, { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  const said = await new Promise<string>((resolve) => {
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
  if (said !== READY) throw new CibError('ECHILD', said.trim().replace(/^ldirectord: /, ''));
}

const PAUSE = 20;

/** @throws CibError `EPERM` if it is somebody else's */
export function signalInstance(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    if (isDirector(pid)) throw new CibError('EPERM', `process ${pid} belongs to another user`);
  }
}

/** Ask it to end, and wait until it has. @throws CibError `EPERM` */
export async function stopInstance(pid: number): Promise<void> {
  signalInstance(pid, 'SIGTERM');
  while (isDirector(pid)) await new Promise((resolve) => setTimeout(resolve, PAUSE));
}
