import { spawn } from 'node:child_process';

export interface SpawnOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdio: readonly [input: number | 'ignore', output: number, errors: number];
  readonly user?: { readonly uid: number; readonly gid: number } | undefined;
  /** Start it in its own session and process group. */
  readonly detached: boolean;
  readonly exited: (status: number | null, signal: NodeJS.Signals | null) => void;
  /** Called if the spawn fails. Some spawn errors are thrown instead. */
  readonly failed: (error: unknown) => void;
}

/**
 * Starts a process. The executable is built with `build/bun/spawn.js` instead of this file.
 * @returns its id
 * @throws system errors
 */
export function spawnProcess(file: string, args: readonly string[], options: SpawnOptions): number | undefined {
  const { env, stdio, user, detached, exited, failed } = options;
  return spawn(file, args, { env, stdio: [...stdio], detached, ...user })
    .once('exit', exited)
    .once('error', failed).pid;
}
