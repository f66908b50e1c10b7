/**
 * What this release does only so that the previous one, 0.10.0, can share its cluster. All such code imports this file.
 * The release procedure empties it, and deletes the code that then no longer compiles.
 */

/** 0.10.0 takes a peer without these marks for an older release. They are sent, and never read. */
export const CAPABILITY_MARKS = {
  /** Fields of a controller's `synced`. Without them, a DC of 0.10.0 refreshes a resource instead of probing it. */
  synced: { reprobes: true },
  /** Fields of a CIB manager's `update`. Without them, 0.10.0 stores the mask of a webhook as its value. */
  update: { masksAll: true },
} as const;

/** A node with 0.10.0 stores no origins, but only this end of the journal's note on a file. */
export const tagOfOrigin = (origin: {
  kind: string;
  keeps?: boolean | undefined;
  base?: string | undefined;
}): string => (origin.kind === 'apply' ? `apply${origin.keeps ? '-keeping' : ''}` : (origin.base ?? ''));

/** The field of a fencer's `history` that only 0.10.0 sends. Its peer then keeps that release's waits in a race. */
export const PREVIOUS_FENCER_MARK = 'decidesRaces';

/** In 0.10.0, this many steps of a race must fit into `priority-fencing-delay`. */
export const PREVIOUS_PRIORITY_STEPS = 3;

/** Below this protocol version, a temporary change uses an acceptance like any other, and fewer masks are restored. */
export const OWN_PROTOCOL = 7;

/** The passwords that 0.10.0 masks. Its CIB managers restore only those, and the marks of its files depend on them. */
export const PREVIOUS_READING = 'former';
