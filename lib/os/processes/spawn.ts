import { spawn } from 'node:child_process';

export interface SpawnOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdio: readonly [input: number | 'ignore', output: number, errors: number];
  readonly user?: { readonly uid: number; readonly gid: number } | undefined;
  readonly exited: (status: number | null, signal: NodeJS.Signals | null) => void;
  /** It was not started. Some errors are thrown instead. */
  readonly failed: (error: unknown) => void;
}

/**
 * Start a process in a session of its own. The executable is built with `build/bun/spawn.js` instead of this file.
 * @returns its id
 * @throws system errors
 */
export function spawnProcess(file: string, args: readonly string[], options: SpawnOptions): number | undefined {
  const { env, stdio, user, exited, failed } = options;
  return spawn(file, args, { env, stdio: [...stdio], detached: true, ...user })
    .once('exit', exited)
    .once('error', failed).pid;
}
