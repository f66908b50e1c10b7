/** The environment variables that locate the daemons' sockets. */
export interface LocationEnvironment {
  /** Path of the CIB daemon's socket. */
  readonly PCMK_cib_socket?: string | undefined;
  /** Directory of daemons run by hand: their files in `cib/` and the like, their sockets in `run/`. */
  readonly METRONOME_DIR?: string | undefined;
  readonly XDG_RUNTIME_DIR?: string | undefined;
}

/** Daemons, by the names of their sockets. */
export const DAEMONS = [
  ...(['attributes', 'cib', 'controller', 'executor', 'fencer', 'launcher', 'membership', 'scheduler'] as const),
] as const;
export type DaemonName = (typeof DAEMONS)[number];

export const SYSTEM_RUN_DIRECTORY = '/run/metronome';

/**
 * The directories that may hold the daemons' sockets, in order of preference: a lab's under `METRONOME_DIR`, else the
 * system's, then the user's own. `METRONOME_DIR` may list several nodes of one cluster, separated by colons.
 */
export function runDirectories(env: LocationEnvironment): string[] {
  if (env.METRONOME_DIR) return env.METRONOME_DIR.split(':').map((directory) => `${directory}/run`);
  const own = env.XDG_RUNTIME_DIR ? [`${env.XDG_RUNTIME_DIR}/metronome`] : [];
  return [SYSTEM_RUN_DIRECTORY, ...own];
}

export const socketIn = (runDirectory: string, name: DaemonName): string => `${runDirectory}/${name}`;

/** A daemon's possible socket paths, in order of preference. */
export function socketPaths(name: DaemonName, env: LocationEnvironment): string[] {
  if (name === 'cib' && env.PCMK_cib_socket) return [env.PCMK_cib_socket];
  return runDirectories(env).map((directory) => socketIn(directory, name));
}
