import type { Request } from '../../cib/operations/request.js';
import type { ControllerMessage, Emit } from './effects.js';

type RecallMessage = Extract<ControllerMessage, { kind: 'recall' | 'recalled' }>;

interface RecallHost {
  readonly self: number;
  readonly emit: Emit;
  /** What writes all that this controller knows of resources. */
  history(): readonly Request[];
  /** A number for a write that nobody else's has. */
  nextWrite(): number;
  /** All that this node has asked have written. */
  completed(): void;
}

/**
 * When parts of a cluster meet, the CIB of one replaces that of the other, and knows nothing of what was started
 * there meanwhile. So the coordinator has all nodes write their history again, and decides nothing until they have.
 * Each writes its own: that way it cannot overtake a result that the node records at the same time.
 */
export class Recall {
  /** Number of this node's last call, and who has not answered it. */
  private call = 0;
  private awaited = new Set<number>();
  /** What to answer, by the numbers of the writes that it waits for. */
  private readonly answers = new Map<number, RecallMessage>();

  constructor(private readonly host: RecallHost) {}

  get isUnderWay(): boolean {
    return this.awaited.size > 0;
  }

  begin(nodes: readonly number[]): void {
    this.awaited = new Set(nodes);
    this.host.emit({ kind: 'send', message: { kind: 'recall', call: ++this.call } });
  }

  receive(message: RecallMessage, from: number): void {
    const { host } = this;
    if (message.kind === 'recall') {
      const id = host.nextWrite();
      this.answers.set(id, { kind: 'recalled', to: from, call: message.call });
      host.emit({ kind: 'write', request: { operation: 'transaction', requests: host.history() }, id });
    } else if (message.to === host.self && message.call === this.call) this.excuse(from);
  }

  /** @returns whether it was a write for a call */
  written(id: number): boolean {
    const message = this.answers.get(id);
    if (message) this.host.emit({ kind: 'send', message });
    return this.answers.delete(id);
  }

  /** A node has answered, or is gone. */
  excuse(node: number): void {
    if (this.awaited.delete(node) && !this.isUnderWay) this.host.completed();
  }
}
