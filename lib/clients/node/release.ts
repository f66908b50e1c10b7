/** How a command tells a node's next start that `fencing-loop-limit` must not hold it. */
import type { NodeAccess } from './access.js';

/** The launcher removes it when it starts. */
export const RELEASE_MARK = '/run/metronome-released';

/** A failure is ignored: the node then decides as after any other start. */
export const releaseNode = (node: NodeAccess): Promise<unknown> =>
  node.run('sh', '-c', '[ -n "$METRONOME_DIR" ] || touch "$1"', 'release-node', RELEASE_MARK);
