/** One processor's proposal for the next ring, and the processors that agree: the paper's Gather state. */
import type { Join, NodeId } from './packet.js';

export class Consensus {
  readonly processors: Set<NodeId>;
  readonly failed: Set<NodeId>;
  /** Processors that have proposed the same sets. */
  private readonly agreeing: Set<NodeId>;

  constructor(
    private readonly self: NodeId,
    processors: Iterable<NodeId>,
    failed: Iterable<NodeId> = [],
  ) {
    this.processors = new Set([...processors, self]);
    this.failed = new Set(failed);
    this.failed.delete(self);
    this.agreeing = new Set([self]);
  }

  /** In ring order. The first is the representative. */
  get members(): NodeId[] {
    return [...this.processors].filter((node) => !this.failed.has(node)).sort((a, b) => a - b);
  }

  get isReached(): boolean {
    return this.members.every((node) => this.agreeing.has(node));
  }

  /** Members that have not agreed. They are marked as failed at the consensus timeout. */
  get missing(): NodeId[] {
    return this.members.filter((node) => !this.agreeing.has(node));
  }

  /**
   * Process a join message.
   * @returns the merged proposal, or undefined if the message adds nothing
   */
  consider({ from, processors, failed }: Join): Consensus | undefined {
    const isSubset =
      processors.every((node) => this.processors.has(node)) && failed.every((node) => this.failed.has(node));
    if (isSubset) {
      const isEqual = processors.length === this.processors.size && failed.length === this.failed.size;
      if (isEqual) this.agreeing.add(from);
      return undefined;
    }
    if (this.failed.has(from)) return undefined;
    // A sender that considers this processor failed cannot be on the same ring.
    const failures = failed.includes(this.self) ? [from] : failed;
    return this.with(processors, failures);
  }

  with(processors: readonly NodeId[], failed: readonly NodeId[] = []): Consensus {
    return new Consensus(this.self, [...this.processors, ...processors], [...this.failed, ...failed]);
  }
}
