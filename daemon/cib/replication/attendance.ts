/** Seconds to wait for a member's missing CIB manager. Controllers use the same timeout for their peers. */
const ABSENCE_TIMEOUT_TICKS = 20;

/**
 * Counts the nodes whose disks can store a change. A node whose CIB manager has crashed or not started yet is counted
 * until a timeout, because it may hold the newest CIB. After a clean stop, the node is not counted.
 */
export class Attendance {
  private nodes: readonly number[] = [];
  private present: ReadonlySet<number> = new Set();
  /** The remaining ticks to wait for each node's missing daemon. */
  private readonly awaited = new Map<number, number>();

  get size(): number {
    return this.present.size + [...this.awaited.values()].filter((ticks) => ticks > 0).length;
  }

  /** @param nodes the cluster layer's members, with or without a CIB manager */
  setNodes(nodes: readonly number[]): void {
    this.nodes = nodes;
    this.update();
  }

  /** @param present the nodes whose CIB manager is in the process group */
  setDaemons(present: Iterable<number>): void {
    this.present = new Set(present);
    this.update();
  }

  /** Stop waiting for a daemon that shut down cleanly while it held the cluster's CIB. */
  stopAwaiting(node: number): void {
    if (this.awaited.has(node)) this.awaited.set(node, 0);
  }

  tick(): void {
    for (const [node, ticks] of this.awaited) if (ticks > 0) this.awaited.set(node, ticks - 1);
  }

  private update(): void {
    const absent = this.nodes.filter((node) => !this.present.has(node));
    for (const node of this.awaited.keys()) if (!absent.includes(node)) this.awaited.delete(node);
    for (const node of absent) if (!this.awaited.has(node)) this.awaited.set(node, ABSENCE_TIMEOUT_TICKS);
  }
}
