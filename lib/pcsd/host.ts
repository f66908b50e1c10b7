import { CibError } from '../../cib/result/error.js';
import { NODE_PATHS, type NodeAccess, type NodeUnit } from '../clients/node/access.js';
import type { Log } from '../os/logging/log.js';

/**
 * Set in the environment of a `pcs` that root runs for somebody else. It lets no agent look at parameters: these name
 * programs to run, and whether the user may configure them is not known yet.
 */
export const ON_BEHALF = 'PCSD_ON_BEHALF';

/** Services that pcsd looks after; it touches no others. */
export type ServiceName = NodeUnit | 'pacemaker_remote' | 'pcsd' | 'booth';

export interface ServiceState {
  readonly installed: boolean;
  readonly enabled: boolean;
  readonly running: boolean;
}

/** What a program said, and its exit status. */
export interface Ran {
  readonly status: number;
  /** On both outputs, the standard one first. */
  readonly output: string;
  /** What it said on standard output alone. */
  readonly answer?: string;
}

export interface RunOptions {
  /** For its standard input, which is empty otherwise. */
  readonly input?: string | Uint8Array;
  /** For whom it works on the configuration: what he may not see and change there, it can't either. */
  readonly user?: string;
}

/** The host that requests are carried out on; tests hand in another. Methods throw CibError. */
export interface PcsdHost {
  /** Undefined if there is no such file. */
  read(path: string): Buffer | undefined;
  /** Write a file, whole or not at all. @param owner who it belongs to, if not root */
  write(path: string, content: string | Uint8Array, mode: number, owner?: string): void;
  /** Also a directory with its contents. */
  remove(path: string): void;
  /** The name of a subdirectory ends with a slash. */
  list(directory: string): readonly string[];
  /** What there is at a path: `device` is a block device; undefined if nothing is there. */
  kind(path: string): 'device' | 'other' | undefined;
  state(service: ServiceName): Promise<ServiceState>;
  /** Whether the service is running, starting or stopping. Defaults to `state().running`. */
  needsStop?(service: ServiceName): Promise<boolean>;
  control(service: ServiceName, verb: 'start' | 'stop' | 'enable' | 'disable'): Promise<Ran>;
  /** Run a program with these words; no shell reads them. */
  run(program: string, args: readonly string[], options?: RunOptions): Promise<Ran>;
  /** A version to compare with that of other hosts; undefined if there is none. */
  version(service: 'corosync' | 'pacemaker' | 'pcsd'): Promise<string | undefined>;
  now(): number;
  readonly log: Log;
}

/** Where things are. The same as for the pcsd of pcs, so that one can take over from the other. */
export const PATHS = {
  ...NODE_PATHS,
  certificate: '/var/lib/pcsd/pcsd.crt',
  key: '/var/lib/pcsd/pcsd.key',
  tokens: '/var/lib/pcsd/pcs_users.conf',
} as const;

export const accessTo = (host: PcsdHost): NodeAccess => ({
  read: async (path) => host.read(path),
  write: async (path, content, mode = 0o644, owner?) => host.write(path, content, mode, owner),
  list: async (directory) => host.list(directory),
  isPresent: async (path, kind) => host.kind(path) === (kind === 'disk' ? 'device' : 'other'),
  remove: async (paths) => paths.map((path) => host.remove(path)),
  async script(text, args, input = '') {
    const { status, output, answer = '' } = await host.run('sh', ['-ec', text, ...args], { input });
    if (status !== 0) throw new CibError('EIO', `${args[0]} failed: ${output.slice(answer.length).trim()}`);
    return answer;
  },
  run: (name = '', ...args) => host.run(name, args).then(({ status, answer }) => (status === 0 ? answer : undefined)),
  state: (unit) => host.state(unit),
  // A lab's services cannot be disabled. Without corosync.conf, none of them starts.
  disable: async (unit) => (await host.state(unit)).enabled && host.control(unit, 'disable'),
});

export const PORT = 2224;
