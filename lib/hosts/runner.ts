import { shellLine } from '../os/processes/shell-line.js';
import { loginCommand } from './login-shell.js';

/** A program's exit status and output. */
export interface Ran {
  /** 127 if the program does not exist; 128 plus the signal number if it was killed. */
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A node's name or address; undefined for the local node. */
export type Host = string | undefined;

/**
 * Runs programs and accesses files, locally or on other nodes. Every method throws CibError `ENOTCONN`, with the node's
 * name, if the node is unreachable.
 */
export interface Runner {
  /** @param argv the program and its arguments, passed without shell expansion */
  run(host: Host, argv: readonly string[], input?: string | Uint8Array): Promise<Ran>;
  /**
   * Copies a local file to a node, with its permissions. A replaced file keeps its owner.
   * @throws CibError `EIO` if it cannot be written
   */
  copy(host: string, from: string, to: string): Promise<void>;
  /**
   * Undefined if the file does not exist.
   * @throws CibError `EIO` if it cannot be read
   */
  read(host: Host, path: string): Promise<Buffer | undefined>;
  /**
   * Writes a file atomically.
   * @throws CibError `EIO` if it cannot be written
   */
  write(host: Host, path: string, content: string | Uint8Array, mode?: number): Promise<void>;
}

/** Overrides for the SSH login. */
export interface Login {
  readonly user?: string;
  /** Commands run as the user who logs in, not as root through sudo. */
  readonly withoutSudo?: boolean;
  readonly forwardsAgent?: boolean;
  /** Requests to a host share one login. Not for an operation that reboots hosts. */
  readonly sharesConnection?: boolean;
  /** Additional arguments for ssh. */
  readonly options?: readonly string[];
}

/** A new host's key is recorded, and a changed key is refused. */
export const SSH_OPTIONS = ['-o', 'StrictHostKeyChecking=accept-new', '-o', 'ConnectTimeout=10', '-o', 'RequestTTY=no'];
export const BATCH_MODE = ['-o', 'BatchMode=yes'];

/**
 * The command that one remote node uses to run a program on another. Its output may include a login banner.
 * @param address `[user@]host`
 */
export const sshCommand = (address: string, argv: readonly string[]): string[] => [
  'ssh',
  ...SSH_OPTIONS,
  ...BATCH_MODE,
  '--',
  address,
  loginCommand(shellLine(argv)),
];

/** Splits `[user@]host`. */
export function parseAddress(address: string): { readonly user: string | undefined; readonly host: string } {
  const at = address.lastIndexOf('@');
  return { user: at > 0 ? address.slice(0, at) : undefined, host: address.slice(at + 1) };
}
