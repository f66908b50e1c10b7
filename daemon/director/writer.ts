import { CibError } from '../../cib/result/error.js';
import type { Engine } from '../../lib/ipvs/engine.js';
import { serviceKey, type Table, type TableChange } from '../../lib/ipvs/table.js';

/**
 * Serialises updates of the kernel's table. Pending changes of a service are batched, so that many failed servers do
 * not cost one process each. Services have separate batches, so that a rejected one does not affect the others.
 */
export class TableWriter {
  private readonly pendingBatches = new Map<string, TableChange[]>();
  private last: Promise<void> = Promise.resolve();

  constructor(
    private readonly engine: Pick<Engine, 'read' | 'apply'>,
    private readonly onError: (error: CibError) => void,
  ) {}

  write(changes: readonly TableChange[]): void {
    for (const change of changes) {
      const key = serviceKey(change.service);
      const batch = this.pendingBatches.get(key) ?? [];
      batch.push(change);
      this.pendingBatches.set(key, batch);
      if (batch.length === 1) this.last = this.last.then(() => this.apply(key, batch));
    }
  }

  /** Resolves when all changes queued so far have been attempted. */
  get written(): Promise<void> {
    return this.last;
  }

  /**
   * Call `use` with the kernel's table when no update is in progress.
   * @throws CibError
   */
  async read(use: (table: Table) => void): Promise<void> {
    for (;;) {
      const { last } = this;
      await last;
      const table = await this.engine.read();
      if (last === this.last) return use(table);
    }
  }

  private async apply(key: string, batch: readonly TableChange[]): Promise<void> {
    this.pendingBatches.delete(key);
    try {
      await this.engine.apply(batch);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.onError(error);
    }
  }
}
