/**
 * Predicts whether a partition's changes are provisional, by the table in docs/durability.md#when-nodes-are-missing.
 * It sees only the starts, stops and file operations of an operator. The cluster has three nodes, and fences a missing
 * one before it takes a change.
 */

/** What a node's directory says about the nodes that last ran together. */
export interface Memory {
  /** Orders the memories. */
  readonly period: number;
  readonly nodes: readonly number[];
}

const ALL = [1, 2, 3];
const MAJORITY = 2;

export class LastTogether {
  /** By node. A node without one takes all nodes for those that last ran together. */
  readonly memories = new Map<number, Memory | undefined>();
  private readonly running = new Set<number>();
  /** The running nodes that have not restarted since the last period. */
  private witnesses = new Set<number>();
  private periods = 0;

  start(id: number): void {
    this.running.add(id);
    this.regroup();
  }

  /** A node that stops cleanly no longer counts, unless it leaves too few for a majority. Then all nodes count. */
  stop(id: number, isClean: boolean): void {
    const handsOver = isClean && this.running.size === MAJORITY && !this.isProvisional;
    const everyone = { period: ++this.periods, nodes: ALL };
    for (const each of handsOver ? this.running : []) this.memories.set(each, everyone);
    for (const each of isClean && !handsOver && this.running.size > 1 ? this.running : []) {
      const memory = this.memories.get(each);
      if (memory) this.memories.set(each, { ...memory, nodes: memory.nodes.filter((node) => node !== id) });
    }
    this.running.delete(id);
    this.witnesses.delete(id);
    this.regroup();
  }

  get isProvisional(): boolean {
    const known = [...this.running].flatMap((id) => this.memories.get(id) ?? []);
    const period = Math.max(...known.map((memory) => memory.period));
    const [first, ...others] = known.filter((memory) => memory.period === period);
    if (!first) return false;
    // One member's memory of a clean stop is enough.
    const last = first.nodes.filter((id) => others.every(({ nodes }) => nodes.includes(id)));
    const present = last.filter((id) => this.running.has(id));
    if (2 * present.length === last.length) return !present.some((id) => this.witnesses.has(id));
    return 2 * present.length < last.length;
  }

  private regroup(): void {
    if (this.running.size < MAJORITY || this.isProvisional) return;
    const memory = { period: ++this.periods, nodes: [...this.running] };
    for (const id of this.running) this.memories.set(id, memory);
    this.witnesses = new Set(this.running);
  }
}
