/** How the status section names the boots of cluster nodes. */
import type { Element } from '../xml/element.js';

/** The attribute for the current boot in a `node_state`, and for the fenced boot in a `fenced_boot`. */
export const BOOT = 'boot-id';

/**
 * An element with a node's id: its last boot that was fenced and not unfenced since. Unlike the rest of the status, it
 * survives a restart of the daemons, because that stops nothing on the fenced node.
 */
export const FENCED_BOOT = 'fenced_boot';

export const isInFencedBoot = (state: Element, fencedBoots = state.parent?.elements(FENCED_BOOT) ?? []): boolean =>
  fencedBoots.some((fenced) => fenced.id === state.id && fenced.get(BOOT) === state.get(BOOT));
