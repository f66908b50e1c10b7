/** The times at which the cluster started after all of its nodes had been down. */
import { type Evidence, type Fact, type FactOf, ofKind } from './evidence.js';

export interface Restart {
  /** The start of the first node. */
  readonly started: FactOf<'started'>;
  /** The time of the last log entry before the restart; undefined if there is none. */
  readonly lastEntry: number | undefined;
  /** The last running nodes were shutting down cleanly. */
  readonly wasShutDown: boolean;
}

const PRESENCE: readonly Fact['kind'][] = ['member', 'lost', 'left'];

/**
 * Facts from the embedded engine or from a CIB do not prove that a node's daemons were running. Nor do the problems
 * of other programs, such as pcsd, which may be logged before they start.
 */
const provesNodeUp = ({ program, kind }: Fact): boolean =>
  kind === 'problem' ? program.startsWith('pacemaker-') : program !== 'corosync' && program !== 'cib';

/** The last log entry of a node before a time. */
export const lastEntryOf = (facts: readonly Fact[], node: string, time: number): Fact | undefined =>
  facts.findLast((fact) => fact.node === node && fact.at < time && provesNodeUp(fact));

/**
 * Finds cluster-wide restarts. A running node logs a peer's return, so the whole cluster was down if, after one node
 * starts, the next entry of every other node is its own start.
 */
export function restartsIn({ facts, nodesWithoutLog }: Evidence): Restart[] {
  // A remote node keeps running while the cluster restarts.
  const logged = facts.filter((fact) => provesNodeUp(fact) && fact.program !== 'pacemaker-remoted');
  const nodes = [...new Set([...logged.map(({ node }) => node), ...nodesWithoutLog])];
  return ofKind(logged, 'started').flatMap((started): Restart[] => {
    const index = logged.indexOf(started);
    const earlier = logged.slice(0, index);
    const later = logged.slice(index + 1);
    const wasDown = (node: string): boolean => {
      const next = later.find((fact) => fact.node === node);
      if (next) return next.kind === 'started';
      // The node's log may be truncated, so require evidence from its peers that it was down.
      const known = earlier.findLast(
        (fact) => 'target' in fact && fact.target === node && PRESENCE.includes(fact.kind),
      );
      return (
        (known !== undefined && known.kind !== 'member') ||
        ofKind(later, 'fenced').some(({ target }) => target === node)
      );
    };
    if (!nodes.every((node) => node === started.node || wasDown(node))) return [];
    const last = earlier.at(-1);
    const launcher = earlier.findLast(
      ({ node, kind }) => node === last?.node && (kind === 'started' || kind === 'stopping'),
    );
    return [{ started, lastEntry: last?.at, wasShutDown: launcher?.kind === 'stopping' }];
  });
}
