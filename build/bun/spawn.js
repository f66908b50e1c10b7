/** `lib/os/processes/spawn.ts` without the overhead of `node:child_process`, which every agent action would pay. */

/** @type {typeof import('../../lib/os/processes/spawn.js').spawnProcess} */
export const spawnProcess = (file, args, { env, stdio, user, detached, exited }) =>
  Bun.spawn([file, ...args], {
    env,
    stdio: [...stdio],
    detached,
    ...user,
    onExit: (child) =>
      queueMicrotask(() => exited(child.exitCode, /** @type {NodeJS.Signals | null} */ (child.signalCode))),
  }).pid;
