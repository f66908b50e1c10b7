/** The user's ssh, with a POSIX shell at its other end. */
import { spawn } from 'node:child_process';
import { CibError } from '../../cib/result/error.js';
import { beforeSignal } from '../os/before-signal.js';
import { printable } from '../os/logging/printable.js';
import { writeAll } from '../os/stdio.js';

export interface Destination {
  /** `[user@]host`, or anything else that ssh accepts. */
  readonly host: string;
  readonly usesSudo: boolean;
}

/** Only the first login may take as long as the user's configuration says, and only the prompt's may not ask. */
export type LoginKind = 'first' | 'command' | 'background';

export interface Ssh {
  write(data: string | Buffer): void;
  /** Call once the host has answered. */
  loggedIn(): void;
  close(): void;
}

const OPTIONS = ['ClearAllForwardings=yes', 'RemoteCommand=none', 'ServerAliveInterval=10'];

const OPTIONS_OF: Readonly<Record<LoginKind, readonly string[]>> = {
  first: [],
  command: ['ConnectTimeout=10'],
  background: ['ConnectTimeout=10', 'BatchMode=yes'],
};

/**
 * ssh keeps signals ignored. It has to outlive Ctrl-C, after which a command still releases what it holds. Before
 * OpenSSH 8.7, the options that could take our session away are errors.
 */
const RUN_SSH = `trap '' INT QUIT TERM HUP
session='-o StdinNull=no -o SessionType=default -o ForkAfterAuthentication=no'
ssh -F /dev/null $session -G localhost >/dev/null 2>&1 </dev/null || session=
exec ssh $session "$@"`;

const MAX_DIAGNOSTICS = 4096;

/** Whether sshd or sudo has rejected the credentials of a login. */
export const isDeniedLogin = (error: unknown): boolean =>
  error instanceof CibError &&
  /^cannot log in to .*(?:Permission denied|authentication failures|sudo: )/.test(error.message);

/** @param closed is called once, with the reason */
export function startSsh(
  { host, usesSudo }: Destination,
  kind: LoginKind,
  data: (chunk: Buffer) => void,
  closed: (error: CibError) => void,
): Ssh {
  const options = [...OPTIONS, ...OPTIONS_OF[kind]].flatMap((option) => ['-o', option]);
  const args = ['-T', ...options, '--', host, usesSudo ? 'sudo -n sh' : 'sh'];
  const child = spawn('/bin/sh', ['-c', RUN_SSH, 'sh', ...args]);
  let isLoggedIn = false;
  let isClosed = false;
  let diagnostics = '';
  const stopListening = beforeSignal(async () => child.kill('SIGKILL'));
  const end = (reason: string): void => {
    if (isClosed) return;
    isClosed = true;
    stopListening();
    const failure = isLoggedIn ? 'lost the connection to' : 'cannot log in to';
    closed(new CibError('ENOTCONN', `${failure} ${host}: ${printable(reason)}`));
  };
  child.stdin.on('error', () => {});
  child.stdout.on('data', data);
  child.stderr.on('data', (chunk: Buffer) => {
    // A login can need the user to touch a key, or to open a link.
    if (!isLoggedIn && kind !== 'background') writeAll(2, chunk);
    diagnostics = (diagnostics + chunk.toString()).slice(-MAX_DIAGNOSTICS);
  });
  child.on('error', ({ message }) => end(message));
  child.on('exit', (status, signal) => {
    const report = () => end(diagnostics.trim().split('\n').at(-1) || `ssh ended with ${signal ?? `status ${status}`}`);
    // A shared connection's master can keep the pipes open.
    const timer = setTimeout(report, 200);
    child.on('close', () => {
      clearTimeout(timer);
      report();
    });
  });
  return {
    write: (bytes) => void child.stdin.write(bytes),
    loggedIn() {
      isLoggedIn = true;
      diagnostics = '';
      stopListening();
    },
    close() {
      if (!isLoggedIn) child.kill('SIGKILL');
      end('closed');
      child.stdin.end(() => child.stdin.destroy());
      child.stdout.destroy();
      child.stderr.destroy();
      child.unref();
    },
  };
}
