import { CibError } from '../../cib/result/error.js';
import type { Engine } from '../../lib/ipvs/engine.js';
import { serviceKey, type Table, type TableChange } from '../../lib/ipvs/table.js';

/**
 * Changes the kernel's table, one call of the engine at a time. What comes up for a service meanwhile goes in
 * one call, so that the last of many servers that fail does not wait for a program to be run for each.
 * Services go apart, so that one which the kernel refuses does not take others with it.
 */
export class TableWriter {
  private readonly waiting = new Map<string, TableChange[]>();
  private last: Promise<void> = Promise.resolve();

  constructor(
    private readonly engine: Pick<Engine, 'read' | 'apply'>,
    private readonly failed: (error: CibError) => void,
  ) {}

  write(changes: readonly TableChange[]): void {
    for (const change of changes) {
      const key = serviceKey(change.service);
      const batch = this.waiting.get(key) ?? [];
      batch.push(change);
      this.waiting.set(key, batch);
      if (batch.length === 1) this.last = this.last.then(() => this.apply(key, batch));
    }
  }

  /** Settles when all that was asked for until now has been tried. */
  get written(): Promise<void> {
    return this.last;
  }

  /** Hand over the kernel's table at a moment when no change is under way. @throws CibError */
  async read(use: (table: Table) => void): Promise<void> {
    for (;;) {
      const { last } = this;
      await last;
      const table = await this.engine.read();
      if (last === this.last) return use(table);
    }
  }

  private async apply(key: string, batch: readonly TableChange[]): Promise<void> {
    this.waiting.delete(key);
    try {
      await this.engine.apply(batch);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.failed(error);
    }
  }
}
