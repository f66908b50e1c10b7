import { CibError } from '../../cib/result/error.js';
import { NODE_PATHS, type NodeAccess, type NodeUnit } from '../clients/node/access.js';
import { type KnownHosts, parseKnownHosts } from '../clients/pcsd/known-hosts.js';
import type { Caller } from '../clients/pcsd/request.js';
import type { Log } from '../os/logging/log.js';

/**
 * Set in the environment of a `pcs` that root runs for another user. It disables validation by agents: parameters can
 * name programs to run, and the user's ACLs have not been checked yet.
 */
export const ON_BEHALF = 'PCSD_ON_BEHALF';

/** The only services that pcsd controls. */
export type ServiceName = NodeUnit | 'pacemaker_remote' | 'pcsd' | 'booth';

export interface ServiceState {
  readonly installed: boolean;
  readonly enabled: boolean;
  readonly running: boolean;
}

/** A program's exit status and output. */
export interface ProgramResult {
  readonly status: number;
  /** stdout, followed by stderr. */
  readonly output: string;
  readonly stdout?: string;
}

export interface RunOptions {
  /** Standard input; empty by default. */
  readonly input?: string | Uint8Array;
  /** The user whose ACLs apply to the program. */
  readonly user?: string;
  /** The user for whom `pcs` sends its requests to other hosts. */
  readonly caller?: Caller;
  /** The CIB file that the program uses instead of the live CIB. */
  readonly cibFile?: string;
}

/** The host on which requests run. Tests use a fake. Methods throw CibError. */
export interface PcsdHost {
  /** Undefined if there is no such file. */
  read(path: string): Buffer | undefined;
  /**
   * Writes a file atomically.
   * @param owner defaults to root
   */
  write(path: string, content: string | Uint8Array, mode: number, owner?: string): void;
  /** Removes directories recursively. */
  remove(path: string): void;
  /** The name of a subdirectory ends with a slash. */
  list(directory: string): readonly string[];
  /** `device` is a block device. Undefined if the path does not exist. */
  kind(path: string): 'device' | 'other' | undefined;
  state(service: ServiceName): Promise<ServiceState>;
  /** Whether the service is running, starting or stopping. Defaults to `state().running`. */
  needsStop?(service: ServiceName): Promise<boolean>;
  control(service: ServiceName, verb: 'start' | 'stop' | 'enable' | 'disable'): Promise<ProgramResult>;
  /** Runs a program without a shell. */
  run(program: string, args: readonly string[], options?: RunOptions): Promise<ProgramResult>;
  /** Undefined if the version cannot be determined. */
  version(service: 'corosync' | 'pacemaker' | 'pcsd'): Promise<string | undefined>;
  now(): number;
  readonly log: Log;
  /** The node's name in a lab, whose nodes share a host name and addresses. */
  readonly labNode?: string | undefined;
}

/** The same paths as upstream's pcsd, so that either can replace the other. */
export const PATHS = {
  ...NODE_PATHS,
  certificate: '/var/lib/pcsd/pcsd.crt',
  key: '/var/lib/pcsd/pcsd.key',
  tokens: '/var/lib/pcsd/pcs_users.conf',
} as const;

export const knownHostsOf = (host: PcsdHost): KnownHosts =>
  parseKnownHosts(host.read(PATHS.knownHosts)?.toString('utf8'));

export const accessTo = (host: PcsdHost): NodeAccess => ({
  read: async (path) => host.read(path),
  write: async (path, content, mode = 0o644, owner?) => host.write(path, content, mode, owner),
  list: async (directory) => host.list(directory),
  isPresent: async (path, kind) => host.kind(path) === (kind === 'disk' ? 'device' : 'other'),
  remove: async (paths) => paths.map((path) => host.remove(path)),
  async script(text, args, input = '') {
    const { status, output, stdout = '' } = await host.run('sh', ['-ec', text, ...args], { input });
    if (status !== 0) throw new CibError('EIO', `${args[0]} failed: ${output.slice(stdout.length).trim()}`);
    return stdout;
  },
  run: (name = '', ...args) => host.run(name, args).then(({ status, stdout }) => (status === 0 ? stdout : undefined)),
  state: (unit) => host.state(unit),
  // A lab's services cannot be disabled. Without corosync.conf, none of them starts.
  disable: async (unit) => (await host.state(unit)).enabled && host.control(unit, 'disable'),
});

export const PORT = 2224;
