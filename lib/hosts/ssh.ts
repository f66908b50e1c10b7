import { spawn } from 'node:child_process';
import { accessSync, chmodSync, existsSync, constants as fileAccess, mkdirSync, readFileSync, statSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname } from 'node:path';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import { systemAccounts } from '../os/accounts.js';
import { writeDurably } from '../os/fs/write.js';
import { isLabCopy, labRestriction, nodeFile } from '../os/lab.js';
import { HostError } from '../os/processes/host-error.js';
import { shellLine } from '../os/processes/shell-line.js';
import { installPrefix } from '../os/processes/subdaemon.js';
import { sudoerOf } from '../os/sudo.js';
import { hasStarted, markedCommand, markedResult, type RawResult, withoutMarkers } from './login-shell.js';
import { BATCH_MODE, type Host, type Login, parseAddress, type Runner, SSH_OPTIONS } from './runner.js';
import { SudoLogins } from './ssh-logins.js';

export interface SshSettings extends Login {
  /** The local node's names. Requests for them run without SSH. */
  readonly self: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The login for each host, as `user@host`. */
  readonly users: readonly string[];
  /** Never connect to other nodes. */
  readonly disabled: boolean;
  /** The user that runs local programs, through sudo. */
  readonly as?: string | undefined;
  /** The command that runs a shell line on a host that needs no SSH, such as a lab node. */
  inside?(host: string, line: string): readonly string[] | undefined;
  /** Maps a path to its location for such a host. */
  place?(host: string, path: string): string;
  /** Logs each command. */
  trace?(text: string): void;
  /** Whether ssh may prompt the user. */
  readonly interactive: boolean;
  /** Keeps the working logins between commands; `/run` by default. */
  readonly runDirectory?: string;
}

/** The exit status of ssh after a connection failure. */
const SSH_FAILURE = 255;
const INTERRUPTED = 128 + constants.signals.SIGINT;
export const SSH_NOT_FOUND = 'ssh: command not found';

export const KEY_FILES = ['id_ed25519', 'id_ecdsa', 'id_rsa'];

/** Under sudo, the caller's keys are offered after root's. Naming any key turns ssh's defaults off. */
function sudoerKeys(env: SshSettings['env']): string[] {
  const sudoer = sudoerOf(env);
  const homes =
    sudoer === undefined ? [] : ['root', sudoer].flatMap((name) => systemAccounts().byName(name)?.home ?? []);
  const files = homes.flatMap((home) => KEY_FILES.map((name) => `${home}/.ssh/${name}`));
  return files.filter((file) => existsSync(file)).flatMap((file) => ['-o', `IdentityFile="${file}"`]);
}

/** The socket is in /run, where only root can create one. ssh removes it once the connection has been idle. */
function sharingOptions(): string[] {
  try {
    accessSync('/run', fileAccess.W_OK);
  } catch {
    return [];
  }
  return ['-o', 'ControlMaster=auto', '-o', `ControlPath=/run/crm-ssh-${process.pid}-%C`, '-o', 'ControlPersist=5'];
}

/** Runs a shell command on another host, as root or through sudo. */
function remoteShell(
  settings: SshSettings,
): (address: string, line: string, input?: string | Uint8Array) => Promise<RawResult> {
  const { env, forwardsAgent } = settings;
  const options = [
    ...SSH_OPTIONS,
    // A crashed node does not close the connection.
    '-o',
    'ServerAliveInterval=10',
    '-o',
    'ServerAliveCountMax=3',
    ...(forwardsAgent ? ['-o', 'ForwardAgent=yes'] : []),
    ...(settings.sharesConnection ? sharingOptions() : []),
    ...(settings.options ?? []),
  ];
  const sudo = ['sudo', '-n', '-H', ...(forwardsAgent ? ['--preserve-env=SSH_AUTH_SOCK'] : [])];
  let mayPrompt = settings.interactive;
  const sudoer = sudoerOf(env);
  const sudoLogins = sudoer === undefined ? undefined : new SudoLogins(sudoer, settings.runDirectory ?? '/run');

  /** @returns the error of a refused login; others are thrown */
  async function runAs(user: string | undefined, host: string, line: string, input?: string | Uint8Array) {
    const isRoot = user === undefined || user === 'root';
    const needsSudo = !isRoot && !settings.withoutSudo && settings.user === undefined;
    const login = [...(isRoot ? [] : sudoerKeys(env)), '--', user === undefined ? host : `${user}@${host}`];
    settings.trace?.(`on ${host}: ${line}`);
    const command = markedCommand(line, needsSudo ? sudo : []);
    const done = await execute(['ssh', ...(mayPrompt ? [] : BATCH_MODE), ...options, ...login, command], env, input);
    const result = done.status === SSH_FAILURE ? undefined : markedResult(done);
    if (result) return result;
    // After Ctrl-C at a password prompt, the rollback must not ask again.
    if (done.status === INTERRUPTED) mayPrompt = false;
    const error = loginError(host, done, needsSudo ? user : undefined);
    if (error.code === 'EACCES' || (!hasStarted(done) && done.stderr.includes('Permission denied ('))) return error;
    throw error;
  }

  return async (address, line, input) => {
    const { host, user: given } = parseAddress(address);
    const inside = settings.inside?.(host, line);
    if (inside) return execute(inside, env, input);
    if (isLabCopy(env)) throw new HostError('ENOTCONN', host, 'a copy of a cluster connects to no other host');
    if (settings.disabled) throw new HostError('ENOTCONN', host, 'ssh is disabled by the option core.no_ssh');
    if (host === '' || host.startsWith('-') || address.startsWith('-'))
      throw new CibError('EINVAL', `invalid node name '${address}'`);
    const named = settings.user ?? given ?? settings.users.map(parseAddress).find((each) => each.host === host)?.user;
    const logins = named === undefined ? sudoLogins : undefined;
    let refusal: CibError | undefined;
    for (const user of logins?.toTry(host) ?? [named]) {
      const result = await runAs(user, host, line, input);
      if (!(result instanceof CibError)) {
        logins?.record(host, user);
        return result;
      }
      refusal = result;
    }
    throw refusal;
  };
}

/**
 * Explains why ssh returned no result.
 * @param sudoer the user who logged in to run sudo
 */
function loginError(host: string, done: RawResult, sudoer: string | undefined): CibError {
  const { status, stdout } = done;
  const isKilled = status === INTERRUPTED || (status > 128 && hasStarted(done));
  const stderr = withoutMarkers(done.stderr);
  if (status === SSH_FAILURE || isKilled || stderr === `${SSH_NOT_FOUND}\n`) return unreachableError(host, stderr);
  if (hasStarted(done))
    return new HostError(
      'EIO',
      host,
      "incomplete output from ssh: check the login shell's startup files for redirections",
    );
  // Cloud images accept root's key, but only to print the name of another user.
  const messages = stderr.replace(/^Warning: Permanently added.*/m, '');
  const reason = lastLine(messages) || lastLine(stdout.toString()) || `exit status ${status}`;
  const problem = sudoer ? `${sudoer} needs sudo without a password` : 'the SSH login did not run the command';
  return new HostError('EACCES', host, `${problem}: ${reason}`);
}

export const isHostKeyChanged = (stderr: string): boolean => stderr.includes('REMOTE HOST IDENTIFICATION HAS CHANGED');

function unreachableError(host: string, stderr: string): CibError {
  const reason = stderr.trim() === '' ? '' : `: ${lastLine(stderr)}`;
  const removeKeyCommand = /^ +(ssh-keygen -f .*)/m.exec(stderr)?.[1] ?? shellLine(['ssh-keygen', '-R', host]);
  const remedy = isHostKeyChanged(stderr) ? ` If ${host} was reinstalled, remove its old key: ${removeKeyCommand}` : '';
  return new HostError('ENOTCONN', host, `cannot be reached by ssh${reason}${remedy}`);
}

/** sudo's `secure_path` may lack the directory of our own commands. */
function withOwnCommands(env: SshSettings['env']): SshSettings['env'] {
  const prefix = sudoerOf(env) && env['PATH'] && installPrefix();
  return prefix ? { ...env, PATH: `${env['PATH']}:${prefix}/sbin` } : env;
}

/** Runs programs here, and on other nodes by ssh. */
export function sshRunner(settings: SshSettings): Runner {
  const isLocal = (host: Host): host is undefined => host === undefined || settings.self.includes(host);
  const remote = remoteShell(settings);
  const resolvePath = (host: Host, path: string): string =>
    host === undefined || isLocal(host) ? nodeFile(settings.env, path) : (settings.place?.(host, path) ?? path);

  async function write(host: Host, name: string, content: string | Uint8Array, mode = 0o644, original?: string) {
    const path = resolvePath(host, name);
    if (isLocal(host)) return writeLocal(path, content, mode);
    const done = await remote(host, writeScript(path, mode, Buffer.byteLength(content), original), content);
    if (done.status !== 0) throw fileError(host, `cannot write ${path}`, done);
  }
  return {
    async run(host, argv, input) {
      const problem = labRestriction(settings.env, argv[0] ?? '');
      if (problem !== undefined) return { status: 127, stdout: '', stderr: `${problem}\n` };
      const local = settings.as ? ['sudo', '-E', '-u', settings.as, ...argv] : argv;
      if (isLocal(host)) settings.trace?.(shellLine(local));
      const { stdout, ...done } = isLocal(host)
        ? await execute(local, withOwnCommands(settings.env), input)
        : await remote(host, shellLine(argv), input);
      return { ...done, stdout: stdout.toString('utf8') };
    },
    async copy(host, from, to) {
      // The nodes of a lab share some files.
      if (settings.place?.(host, to) === nodeFile(settings.env, from)) return;
      const content = readLocal(from);
      if (!content) throw new CibError('ENOENT', `${from}: No such file`);
      await write(host, to, content, statSync(from).mode & 0o7777, from);
    },
    async read(host, name) {
      const path = resolvePath(host, name);
      if (isLocal(host)) return readLocal(path);
      const done = await remote(host, `test -e ${shellLine([path])} || exit 66; ${shellLine(['cat', '--', path])}`);
      if (done.status === 66) return undefined;
      if (done.status !== 0) throw fileError(host, `cannot read ${path}`, done);
      return done.stdout;
    },
    write,
  };
}

/** The permissions that all directories above a local file grant. */
function commonDirectoryMode(path: string): number {
  const parent = dirname(path);
  return parent === path ? 0o755 : statSync(parent).mode & commonDirectoryMode(parent);
}

/**
 * A script that writes its input to a temporary file, and renames that to the path.
 * @param original the local file of a copy
 */
function writeScript(path: string, mode: number, bytes: number, original: string | undefined): string {
  const directoryMask = 0o077 & ~(original === undefined ? 0 : commonDirectoryMode(original));
  return [
    `file=${shellLine([path])}`,
    // Another user's link is replaced, since it could point anywhere.
    'if [ -L "$file" ] && [ "$(stat -c %u "$file")" = "$(id -u)" ]; then file=$(readlink -m "$file"); fi',
    'if [ -e "$file" ] && [ ! -f "$file" ]; then echo "$file is not a regular file" >&2; exit 1; fi',
    // The nodes of a lab share some files.
    'part=$file.part$$',
    `trap 'rm -f "$part"' EXIT`,
    `umask 0${directoryMask.toString(8)} && mkdir -p "$(dirname "$file")" && umask 077`,
    // A broken connection looks like the end of the input.
    `cat > "$part" && [ $(wc -c < "$part") = ${bytes} ] && sync "$part"`,
    // chown fails if the file is new, or if the user may not change ownership.
    ...(original === undefined ? [] : ['{ chown --reference="$file" "$part" 2>/dev/null || :; }']),
    `chmod ${mode.toString(8)} "$part" && mv -fT "$part" "$file"`,
  ].join(' && ');
}

function readLocal(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw fromSystemError(error, `${path}: ${(error as Error).message}`);
  }
}

function writeLocal(path: string, content: string | Uint8Array, mode: number): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeDurably(path, content, mode);
    // The path may be a link to /dev/null.
    if (statSync(path).isFile()) chmodSync(path, mode);
  } catch (error) {
    throw fromSystemError(error, `${path}: ${(error as Error).message}`);
  }
}

const fileError = (host: string, what: string, { status, stderr }: { status: number; stderr: string }): CibError =>
  new HostError('EIO', host, `${what}: ${lastLine(stderr) || `exit status ${status}`}`);

const lastLine = (text: string): string => text.trim().split('\n').at(-1) ?? '';

function execute(
  [program = '', ...args]: readonly string[],
  env: SshSettings['env'],
  input: string | Uint8Array = '',
): Promise<RawResult> {
  return new Promise((resolve) => {
    const out: Buffer[] = [];
    const err: Buffer[] = [];
    const child = spawn(program, args, { env: env as NodeJS.ProcessEnv, stdio: ['pipe', 'pipe', 'pipe'] });
    child.stdout.on('data', (chunk: Buffer) => out.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => err.push(chunk));
    child.on('error', (error: NodeJS.ErrnoException) => {
      const problem = error.code === 'ENOENT' ? 'command not found' : error.message;
      resolve({ status: 127, stdout: Buffer.alloc(0), stderr: `${program}: ${problem}\n` });
    });
    child.on('close', (code, signal) => {
      const status = code ?? 128 + (signal ? (constants.signals[signal] ?? 0) : 0);
      resolve({ status, stdout: Buffer.concat(out), stderr: Buffer.concat(err).toString('utf8') });
    });
    // The program may exit without reading its input.
    child.stdin.on('error', () => {});
    child.stdin.end(input);
  });
}
