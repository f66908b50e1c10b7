/** Boot ids of cluster nodes in the status section. */
import type { Element } from '../xml/element.js';

/** The attribute for the current boot in a `node_state`, and for the fenced boot in a `fenced_boot`. */
export const BOOT = 'boot-id';

/**
 * Records the boot in which a node was last fenced, until the node is unfenced. Its id is the node's id. Unlike the
 * rest of the status, it survives a daemon restart, because resources on the fenced node keep running.
 */
export const FENCED_BOOT = 'fenced_boot';

export const isInFencedBoot = (state: Element, fencedBoots = state.parent?.elements(FENCED_BOOT) ?? []): boolean =>
  fencedBoots.some((fenced) => fenced.id === state.id && fenced.get(BOOT) === state.get(BOOT));
