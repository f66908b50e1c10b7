/** The node through which a client uses the cluster: this machine, or the host of `crm --host`. */
import { readdirSync, readFileSync, realpathSync, type Stats, statSync } from 'node:fs';
import { groupsOfUser, ownName } from './accounts.js';
import type { Environment } from './environment.js';
import type { Stream } from './net/stream.js';
import type { ProgramEnd } from './processes/program.js';

export type FileFacts = Pick<Stats, 'mode' | 'size' | 'mtimeMs' | 'ctimeMs'>;

/** Its methods for files throw system errors. */
export interface ClusterNode {
  /** Absent for this machine. */
  readonly remote?: RemoteAccess;
  /** Follows links. Undefined if there is no such file. */
  stat(path: string): FileFacts | undefined;
  list(directory: string): string[];
  realPath(path: string): string;
  read(path: string): Buffer;
  /**
   * Must precede the use of files that a host's survey lacks.
   * @param name for a directory: a glob pattern for its files
   */
  load(path: string, name?: string): Promise<void>;
  now(): number;
  userName(): string;
  isRoot(): boolean;
  groupsOf(user: string): string[];
}

export interface NodeProgram {
  readonly ended: Promise<ProgramEnd>;
  kill(): void;
}

export interface NodeProgramOptions {
  /** It changes nothing, so a host's recent reply may stand for it. */
  readonly isQuery?: boolean | undefined;
  readonly env: Environment;
  /** Milliseconds. */
  readonly timeout: number;
  readonly input?: string | Uint8Array | undefined;
  /** The program runs in a private directory, where the file of this name has the input. */
  readonly inputFile?: string | undefined;
  /** After a success, the file of this name in that directory takes the place of the standard output. */
  readonly outputFile?: string | undefined;
}

/** What takes the place of local sockets and processes. Without a connection, it fails with CibError `ENOTCONN`. */
export interface RemoteAccess {
  readonly hostName: string;
  readonly clusterName: string | undefined;
  /** The workstation's private directory for this cluster. */
  readonly directory: string;
  /** The environment of a program on the host. */
  readonly env: Environment;
  connect(daemon: string): Promise<{ stream: Stream; path: string }>;
  start(file: string, args: readonly string[], options: NodeProgramOptions): NodeProgram;
  planKey(): string | Buffer;
  /** Call before each request that changes the cluster. */
  noteWrite(): void;
}

export let clusterNode: ClusterNode = {
  stat: (path) => statSync(path, { throwIfNoEntry: false }),
  list: (directory) => readdirSync(directory),
  realPath: (path) => realpathSync(path),
  read: (path) => readFileSync(path),
  load: async () => {},
  now: () => Date.now(),
  userName: ownName,
  isRoot: () => process.getuid?.() === 0,
  groupsOf: groupsOfUser,
};

/** For the rest of this process. */
export function useClusterNode(node: ClusterNode): void {
  clusterNode = node;
}
