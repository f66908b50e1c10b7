import type { KnownNodes } from '../../clients/controller/controller.js';
import type { LoggedEvent } from '../timeline/clocks.js';
import { MERGE_WINDOW_MS, mergeKey, QUORUM, SHARED, updateState } from '../timeline/timeline.js';

const MAX_REMEMBERED = 1000;

/** Recognises cluster-wide events that another node has reported. Unlike in a timeline, a node's events can come late. */
export class Repeats {
  private readonly seen: { readonly key: string; readonly at: number; readonly nodes: Set<string> }[] = [];
  private readonly state: Map<string, boolean>;

  constructor({ nodes, isQuorate }: Omit<KnownNodes, 'self'>) {
    this.state = new Map(nodes.filter(({ isMember }) => isMember).map(({ name }) => [name, true]));
    this.state.set(QUORUM, isQuorate);
  }

  isNew({ node, at, event }: LoggedEvent): boolean {
    if (!SHARED.has(event.kind)) return true;
    const key = mergeKey(event);
    const known = this.seen.find(
      (each) =>
        each.key === key &&
        Math.abs(at - each.at) <= MERGE_WINDOW_MS &&
        (event.kind === 'problem' || !each.nodes.has(node)),
    );
    known?.nodes.add(node);
    if (known || !updateState(this.state, event)) return false;
    if (this.seen.push({ key, at, nodes: new Set([node]) }) > MAX_REMEMBERED) this.seen.shift();
    return true;
  }
}
