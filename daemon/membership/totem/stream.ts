import { Assembler, Outbox } from './fragments.js';
import type { Source } from './ordering.js';
import type { Multicast } from './packet.js';

/** Fragments this processor's outgoing messages, and reassembles incoming ones. */
export class Stream implements Source {
  private early: Outbox;
  private readonly regular: Outbox;
  private assembler = new Assembler();
  /** Whether regular messages may be sent in this configuration, besides early ones. */
  private isOpen = false;

  /** @param size of a payload, in bytes */
  constructor(private readonly size: number) {
    this.early = new Outbox(size);
    this.regular = new Outbox(size);
  }

  add(message: Buffer, early: boolean): void {
    (early ? this.early : this.regular).add(message);
  }

  open(): void {
    this.isOpen = true;
  }

  /** Start a new configuration: discard the previous one's early messages and all fragments. */
  restart(): void {
    this.early = new Outbox(this.size);
    this.regular.restart();
    this.assembler = new Assembler();
    this.isOpen = false;
  }

  get backlog(): number {
    return this.current.backlog;
  }

  /** The queued bytes of regular messages. */
  get bytes(): number {
    return this.regular.bytes;
  }

  get isEmpty(): boolean {
    return this.current.isEmpty;
  }

  take(): Pick<Multicast, 'payload' | 'old'> {
    return { payload: this.current.take(), old: undefined };
  }

  assemble({ from, payload }: Multicast): Buffer[] {
    return this.assembler.add(from, payload);
  }

  private get current(): Outbox {
    return this.early.isEmpty && this.isOpen ? this.regular : this.early;
  }
}
