import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { uptime } from 'node:os';
import { membersOf, startTimeOf } from './process.js';

/** The files of the run directory. They are in memory, so the calls are synchronous. Each throws system errors. */
export interface RunFiles {
  exists(path: string): boolean;
  read(path: string): string;
  /** `write` and `append` create a file that only its owner can read. */
  write(path: string, text: string): void;
  append(path: string, text: string): void;
  rename(from: string, to: string): void;
  remove(path: string): void;
  list(directory: string): string[];
  makeDirectory(path: string): void;
  /** Fails unless it is empty. */
  removeDirectory(path: string): void;
}

/** The process table and the run files, as one process sees them. Both are lost at a reboot. */
export interface LocalSystem {
  readonly pid: number;
  readonly files: RunFiles;
  /** In clock ticks since the boot; undefined if the process has exited. */
  startTimeOf(pid: number): string | undefined;
  /** The ids of the processes in a process group. */
  membersOf(group: number): number[];
  uptimeMs(): number;
  /**
   * A negative id names a process group.
   * @throws if the process has exited
   */
  kill(pid: number, signal: NodeJS.Signals): void;
}

const PRIVATE = { mode: 0o600 };

export const localSystem: LocalSystem = {
  get pid() {
    return process.pid;
  },
  files: {
    exists: (path) => existsSync(path),
    read: (path) => readFileSync(path, 'utf8'),
    write: (path, text) => writeFileSync(path, text, PRIVATE),
    append: (path, text) => appendFileSync(path, text, PRIVATE),
    rename: (from, to) => renameSync(from, to),
    remove: (path) => unlinkSync(path),
    list: (directory) => readdirSync(directory),
    makeDirectory: (path) => void mkdirSync(path, { recursive: true, mode: 0o755 }),
    removeDirectory: (path) => rmdirSync(path),
  },
  startTimeOf,
  membersOf,
  uptimeMs: () => 1000 * uptime(),
  kill: (pid, signal) => void process.kill(pid, signal),
};
