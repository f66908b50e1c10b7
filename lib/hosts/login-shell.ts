/**
 * sshd passes a command to the user's login shell. That may be csh or fish, and its startup files may print text.
 * So the login shell only starts `sh`, which marks where the command's output begins and ends.
 */
import { installPrefix } from '../os/processes/subdaemon.js';

/** A program's exit status and output. */
export interface RawResult {
  readonly status: number;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/**
 * Quotes a word for any shell. Inside single quotes, csh still interprets `!` and fish interprets `\`. The word must
 * not contain a newline, which csh quotes differently.
 */
const quoted = (word: string): string =>
  /^[\w-][\w=-]*$/.test(word) ? word : `'${word.replace(/['\\!]/g, "'\\$&'")}'`;

/** Runs the script whose lines are the arguments. */
const RUN_LINES = 'eval "$(printf "%s\\n" "$@")"';

/** The control characters keep the command line, in a trace or a process list, from looking like the markers. */
const BEGIN = '\x1ecrm-begin\x1e';
const END = '\x1ecrm-end\x1e';
const MARKED = [
  'mark() { printf "\\036crm-%s\\036%s" "$@"; }',
  'mark begin; mark begin >&2',
  `(${RUN_LINES})`,
  'mark end "$?;"; mark end >&2',
].join('; ');

const shellCommand = (prefix: readonly string[], wrapper: string, script: string): string =>
  [...prefix, 'sh', '-c', wrapper, 'sh', ...script.split('\n')].map(quoted).join(' ');

/** A command for any login shell that runs a POSIX script. Only its exit status is reliable. */
export const loginCommand = (script: string): string => shellCommand([], RUN_LINES, script);

/**
 * Like `loginCommand`, with the markers for `markedResult`. It adds the directories that sudo's `secure_path` or a
 * user's PATH may lack.
 * @param prefix a program that starts the shell, such as sudo
 */
export function markedCommand(script: string, prefix: readonly string[]): string {
  const directories = new Set([`${installPrefix() ?? '/usr/local'}/sbin`, '/usr/local/sbin', '/usr/sbin']);
  return shellCommand(prefix, `PATH=$PATH:${quoted([...directories].join(':'))}; ${MARKED}`, script);
}

export const hasStarted = ({ stdout }: RawResult): boolean => stdout.includes(BEGIN);

/** Extracts the script's result from the ssh result. Undefined if the script did not finish. */
export function markedResult({ stdout, stderr }: RawResult): RawResult | undefined {
  const begin = stdout.indexOf(BEGIN);
  const end = stdout.lastIndexOf(END);
  const status = /^(\d+);/.exec(stdout.toString('latin1', end + END.length))?.[1];
  if (begin < 0 || end < begin || status === undefined) return undefined;
  const errorBegin = stderr.indexOf(BEGIN);
  const errorEnd = stderr.lastIndexOf(END);
  // A startup file has redirected stderr, perhaps into the data.
  if (errorBegin < 0 || errorEnd < errorBegin) return undefined;
  return {
    status: Number(status),
    stdout: stdout.subarray(begin + BEGIN.length, end),
    stderr: stderr.slice(errorBegin + BEGIN.length, errorEnd),
  };
}

export const withoutMarkers = (text: string): string => text.replaceAll(BEGIN, '').replaceAll(END, '');
