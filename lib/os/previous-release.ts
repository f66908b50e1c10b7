/**
 * What this release does only so that the previous one, 0.9.0, can share its cluster. All such code imports this file.
 * The release procedure empties it, and deletes the code that then no longer compiles.
 */

/** 0.9.0 takes a peer without these marks for an older release. They are sent, and never read. */
export const CAPABILITY_MARKS = {
  /** Fields of a fencer's `history`. Without them, 0.9.0 assumes that this node does not wait in a fencing race. */
  fencerHistory: { decidesRaces: true },
  /** Fields of the summary in the web UI's view. Without them, the page of 0.9.0 renames the resources' states. */
  viewSummary: { format: 2 },
} as const;

/** The end of `dc-version` while 0.9.0 is the DC, which does not probe a resource that becomes managed again. */
export const PREVIOUS_DC_BUILD = 'metronome-0.9.0';

/** Fields of a controller's `synced`. A node that omits them cannot probe a resource and keep its history. */
export const SYNCED_MARKS = { reprobes: true } as const;

/** It ignores the timeouts that agents advise. */
export const RELEASE_WITHOUT_ADVICE = '0.9.0';

/** @param build a version, or the id of a build */
export const ignoresAdvice = (build: string): boolean => build.startsWith(RELEASE_WITHOUT_ADVICE);

/** The field of a CIB manager's report that 0.9.0 omits. It orders two accepted CIBs by `admin_epoch` and terms alone. */
export const KNOWS_ACCEPTANCES = 'usedAcceptance';

/** Below this protocol version, no change raises `admin_epoch` for an acceptance, and no stop hands custody over. */
export const CUSTODY_PROTOCOL = 6;

/** Below this protocol version, a CIB manager knows no password in the path of a webhook, or after `-p`. */
export const MASKS_PROTOCOL = 6;
