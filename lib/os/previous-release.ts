/**
 * What this release does only so that the previous one, 0.8.0, can share its cluster. The release procedure empties
 * this file, and deletes the code that then no longer compiles.
 */

/** 0.8.0 takes a peer without these marks for an older release. They are sent, and never read. */
export const CAPABILITY_MARKS = {
  /** A process group that the CIB manager joins before its own. */
  cibGroup: 'cib-timeouts',
  /** Fields of a client's hello to the CIB manager, which 0.8.0 refuses without them. */
  cibHello: { protocol: 1 },
  /** Fields of a controller's candidacy. */
  candidate: { hasTimeouts: true, marksReleases: true },
  /** Fields of the DC's `sync`. */
  sync: { awaitsInFlight: true },
  /** Fields of a fencer's `history`. */
  fencerHistory: { sendsHeartbeats: true },
  /** Fields of a node's basic health facts. */
  basicFacts: { coversBoot: true },
  /** Fields of a node's SBD facts. 0.8.0 requires them, but takes the values from `setup`. */
  sbdFacts: { watchdog: 0, disks: [] },
} as const;

/**
 * 0.8.0 labels its changes of the CIB with protocol 1 while a member has not announced its versions. Its replicas then
 * give those changes an older meaning, and it rolls trials back by a change of its own.
 */
export const isMislabelled = (version: number): boolean => version < 4;

/** Whether 0.8.0 is certain to read an attribute pattern as POSIX does. The sender expands any other. */
export const isPortablePattern = (source: string): boolean =>
  !/\[[.=]|[*+?}][*+?{]|\)/.test(source.replace(/(?<!\\)\(([^()\\[\]]*)\)/g, 'x$1x'));

/** 0.8.0 has no replicated secrets, and its CIB managers give masks no meaning. */
export const SECRETS_VERSION = 5;

export const isBeforeSecrets = (version: number): boolean => version < SECRETS_VERSION;

/** The states in the web UI's view of a cluster that runs 0.8.0, and their present names. */
export const RENAMED_SERVICE_STATES = { busy: 'changing', stopped: 'down', off: 'stopped' } as const;
