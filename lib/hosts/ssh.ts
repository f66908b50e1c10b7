import { spawn } from 'node:child_process';
import { accessSync, chmodSync, existsSync, constants as fileAccess, mkdirSync, readFileSync, statSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname } from 'node:path';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import { systemAccounts } from '../os/accounts.js';
import { writeDurably } from '../os/fs/write.js';
import { isCopy, nodeFile, withheld } from '../os/lab.js';
import { HostError } from '../os/processes/host-error.js';
import { shellLine } from '../os/processes/shell-line.js';
import { installPrefix } from '../os/processes/subdaemon.js';
import { sudoerOf } from '../os/sudo.js';
import { hasStarted, markedCommand, markedResult, type RawResult, withoutMarkers } from './login-shell.js';
import { BATCH_MODE, type Host, type Login, parseAddress, type Runner, SSH_OPTIONS } from './runner.js';

export interface SshSettings extends Login {
  /** Names of this node: what is asked of them is done here. */
  readonly self: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  /** `user@host`: whom to log in as. */
  readonly users: readonly string[];
  /** Never connect to other nodes. */
  readonly disabled: boolean;
  /** User that programs run as here, by sudo. */
  readonly as?: string | undefined;
  /** The program that runs a shell's line on a host which takes no ssh to reach. */
  inside?(host: string, line: string): readonly string[] | undefined;
  /** Where such a host has a file, if not where others have it. */
  place?(host: string, path: string): string;
  /** Takes what is run. */
  trace?(text: string): void;
  /** Somebody can answer what ssh asks. */
  readonly interactive: boolean;
}

/** What ssh itself exits with if it does not get through. */
const UNREACHED = 255;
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

/** Runs a shell's line on another host, as root or through sudo. */
function remoteShell(
  settings: SshSettings,
): (address: string, line: string, input?: string | Uint8Array) => Promise<RawResult> {
  const { env, forwardsAgent } = settings;
  const options = [
    ...SSH_OPTIONS,
    // A node that dies meanwhile does not say so.
    ...['-o', 'ServerAliveInterval=10', '-o', 'ServerAliveCountMax=3'],
    ...(forwardsAgent ? ['-o', 'ForwardAgent=yes'] : []),
    ...(settings.sharesConnection ? sharingOptions() : []),
    ...(settings.options ?? []),
  ];
  const sudo = ['sudo', '-n', '-H', ...(forwardsAgent ? ['--preserve-env=SSH_AUTH_SOCK'] : [])];
  let mayPrompt = settings.interactive;
  const refusingRoot = new Set<string>();
  return async function remote(address, line, input): Promise<RawResult> {
    const { host, user: given } = parseAddress(address);
    const inside = settings.inside?.(host, line);
    if (inside) return execute(inside, env, input);
    if (isCopy(env)) throw new HostError('ENOTCONN', host, 'a copy of a cluster connects to no other host');
    if (settings.disabled) throw new HostError('ENOTCONN', host, 'ssh is disabled by the option core.no_ssh');
    if (host === '' || host.startsWith('-') || address.startsWith('-'))
      throw new CibError('EINVAL', `invalid node name '${address}'`);
    const configured = settings.users.map(parseAddress).find((each) => each.host === host)?.user;
    const user = settings.user ?? given ?? configured ?? (refusingRoot.has(host) ? sudoerOf(env) : undefined);
    const isRoot = user === undefined || user === 'root';
    const needsSudo = !isRoot && !settings.withoutSudo && settings.user === undefined;
    const login = [...(isRoot ? [] : sudoerKeys(env)), '--', user === undefined ? host : `${user}@${host}`];
    settings.trace?.(`on ${host}: ${line}`);
    const command = markedCommand(line, needsSudo ? sudo : []);
    const done = await execute(['ssh', ...(mayPrompt ? [] : BATCH_MODE), ...options, ...login, command], env, input);
    const result = done.status === UNREACHED ? undefined : markedResult(done);
    if (result) return result;
    // After Ctrl-C at a password prompt, the rollback must not ask again.
    if (done.status === INTERRUPTED) mayPrompt = false;
    const error = loginError(host, done, needsSudo ? user : undefined);
    const isRefused = error.code === 'EACCES' || (!hasStarted(done) && done.stderr.includes('Permission denied ('));
    if (!isRefused || user !== undefined || !sudoerOf(env)) throw error;
    refusingRoot.add(host);
    return remote(address, line, input);
  };
}

/** Explains why ssh returned no result. @param sudoer the user who logged in to run sudo */
function loginError(host: string, done: RawResult, sudoer: string | undefined): CibError {
  const { status, stdout } = done;
  const isKilled = status === INTERRUPTED || (status > 128 && hasStarted(done));
  const stderr = withoutMarkers(done.stderr);
  if (status === UNREACHED || isKilled || stderr === `${SSH_NOT_FOUND}\n`) return unreached(host, stderr);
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

function unreached(host: string, stderr: string): CibError {
  const reason = stderr.trim() === '' ? '' : `: ${lastLine(stderr)}`;
  const forget = /^ +(ssh-keygen -f .*)/m.exec(stderr)?.[1] ?? shellLine(['ssh-keygen', '-R', host]);
  const remedy = isHostKeyChanged(stderr) ? ` If ${host} was reinstalled, remove its old key: ${forget}` : '';
  return new HostError('ENOTCONN', host, `cannot be reached by ssh${reason}${remedy}`);
}

/** sudo's `secure_path` may lack the directory of our own commands. */
function withOwnCommands(env: SshSettings['env']): SshSettings['env'] {
  const prefix = sudoerOf(env) && env['PATH'] && installPrefix();
  return prefix ? { ...env, PATH: `${env['PATH']}:${prefix}/sbin` } : env;
}

/** Runs programs here, and on other nodes by ssh. */
export function sshRunner(settings: SshSettings): Runner {
  const isHere = (host: Host): host is undefined => host === undefined || settings.self.includes(host);
  const remote = remoteShell(settings);
  const at = (host: Host, path: string): string =>
    host === undefined || isHere(host) ? nodeFile(settings.env, path) : (settings.place?.(host, path) ?? path);

  async function write(host: Host, name: string, content: string | Uint8Array, mode = 0o644, keepsOwner = false) {
    const path = at(host, name);
    if (isHere(host)) return writeHere(path, content, mode);
    const done = await remote(host, writing(path, mode, Buffer.byteLength(content), keepsOwner), content);
    if (done.status !== 0) throw failed(host, `cannot write ${path}`, done);
  }
  return {
    async run(host, argv, input) {
      const problem = withheld(settings.env, argv[0] ?? '');
      if (problem !== undefined) return { status: 127, stdout: '', stderr: `${problem}\n` };
      const local = settings.as ? ['sudo', '-E', '-u', settings.as, ...argv] : argv;
      if (isHere(host)) settings.trace?.(shellLine(local));
      const { stdout, ...done } = isHere(host)
        ? await execute(local, withOwnCommands(settings.env), input)
        : await remote(host, shellLine(argv), input);
      return { ...done, stdout: stdout.toString('utf8') };
    },
    async copy(host, from, to) {
      // Nodes of a lab share some.
      if (settings.place?.(host, to) === nodeFile(settings.env, from)) return;
      const content = readHere(from);
      if (!content) throw new CibError('ENOENT', `${from}: No such file`);
      await write(host, to, content, statSync(from).mode & 0o7777, true);
    },
    async read(host, name) {
      const path = at(host, name);
      if (isHere(host)) return readHere(path);
      const done = await remote(host, `test -e ${shellLine([path])} || exit 66; ${shellLine(['cat', '--', path])}`);
      if (done.status === 66) return undefined;
      if (done.status !== 0) throw failed(host, `cannot read ${path}`, done);
      return done.stdout;
    },
    write,
  };
}

/** A shell's commands that write a file beside its place, and then put it there. */
function writing(path: string, mode: number, bytes: number, keepsOwner: boolean): string {
  const file = shellLine([path]);
  // The nodes of a lab share some files.
  const part = `${file}.part$$`;
  const directory = shellLine([dirname(path)]);
  const cleanUp = shellLine(['trap', `rm -f ${part}`, 'EXIT']);
  const bits = mode.toString(8);
  // A broken connection looks like the end of the input.
  const receive = `cat > ${part} && [ $(wc -c < ${part}) = ${bytes} ] && sync ${part}`;
  // This fails for a new file, and for a user who may not give files away.
  const chown = keepsOwner ? `{ chown --reference=${file} ${part} 2>/dev/null || :; } && ` : '';
  return `${cleanUp}; umask 077 && mkdir -p ${directory} && ${receive} && ${chown}chmod ${bits} ${part} && mv -f ${part} ${file}`;
}

function readHere(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw fromSystemError(error, `${path}: ${(error as Error).message}`);
  }
}

function writeHere(path: string, content: string | Uint8Array, mode: number): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeDurably(path, content, mode);
    chmodSync(path, mode);
  } catch (error) {
    throw fromSystemError(error, `${path}: ${(error as Error).message}`);
  }
}

const failed = (host: string, what: string, { status, stderr }: { status: number; stderr: string }): CibError =>
  new HostError('EIO', host, `${what}: ${lastLine(stderr) || `exit status ${status}`}`);

const lastLine = (text: string): string => text.trim().split('\n').at(-1) ?? '';

function execute(
  [program = '', ...args]: readonly string[],
  env: SshSettings['env'],
  input: string | Uint8Array = '',
): Promise<RawResult> {
  return new Promise((resolve) => {
    const [out, err]: [Buffer[], Buffer[]] = [[], []];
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
    // It may end without reading what it is given.
    child.stdin.on('error', () => {});
    child.stdin.end(input);
  });
}
