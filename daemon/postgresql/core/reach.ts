/** Which servers the other nodes can connect to. No safety rests on it. */
import type { View } from './view.js';

const observersOf = (view: View, node: string, verdict: boolean): string[] =>
  [view, ...view.peers].flatMap((each) => (each.verdicts?.[node] === verdict ? each.node : []));

/** Without a verdict, it is assumed to. */
export const reaches = (view: View, from: string, to: string): boolean => !observersOf(view, to, false).includes(from);

export const isReached = (view: View, node: string): boolean => observersOf(view, node, true).length > 0;

/** The nodes that have failed to connect to this one, unless any has succeeded. */
export function lockedOut(view: View): string[] {
  const { node, server } = view;
  const hasStandby = server.kind === 'primary' && server.senders.length > 0;
  return hasStandby || isReached(view, node) ? [] : observersOf(view, node, false);
}
