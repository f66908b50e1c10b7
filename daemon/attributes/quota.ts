import type { AttributeUpdate } from '../../lib/clients/attributes/attributes.js';
import { type AttributeTable, namesOf } from './attribute.js';

const MEBIBYTE = 1024 * 1024;
/** Limits on the table's total size: for unprivileged updates, and for root's updates of private attributes. */
const USER_LIMIT_MIB = 8;
const PRIVATE_LIMIT_MIB = 16;
const ENTRY_OVERHEAD_BYTES = 100;
/** Entries for deleted private values are kept, as in Pacemaker, until deletions add up to this size. */
const DELETED_LIMIT_BYTES = MEBIBYTE;

const sizeOf = (name: string, node = '', value = ''): number =>
  ENTRY_OVERHEAD_BYTES + name.length + node.length + value.length;

/**
 * Bounds the attribute table, which is sent whole to every node that joins. Root's public attributes are never
 * refused: fail counts and shutdown requests are among them.
 */
export class Quota {
  /** An upper bound on the table's size. The exact size is measured only if this bound would exceed a limit. */
  private size = Number.POSITIVE_INFINITY;
  private deletedSize = 0;

  /** The table was replaced. */
  reset(): void {
    this.size = Number.POSITIVE_INFINITY;
    this.deletedSize = 0;
  }

  /** @returns an error message if the updates would exceed the quota */
  check(table: AttributeTable, updates: readonly AttributeUpdate[], isPrivileged: boolean): string | undefined {
    const isPrivate = (update: AttributeUpdate) => table.get(update.name)?.isPrivate ?? update.private;
    if (isPrivileged && !updates.some(isPrivate)) return undefined;
    const limit = isPrivileged ? PRIVATE_LIMIT_MIB : USER_LIMIT_MIB;
    const growth = updates.reduce((sum, update) => sum + growthOf(table, update), 0);
    const fits = () => growth === 0 || this.size + growth <= limit * MEBIBYTE;
    if (!fits()) this.size = measure(table);
    return fits() ? undefined : `Node attributes would exceed the limit of ${limit} MiB; delete some first`;
  }

  /** Account for an update that is about to be applied. All nodes prune at the same update. */
  charge(table: AttributeTable, update: AttributeUpdate): void {
    if (this.deletedSize > DELETED_LIMIT_BYTES) {
      pruneDeleted(table);
      this.deletedSize = 0;
    }
    this.size += growthOf(table, update);
    if (update.value !== undefined) return;
    for (const name of namesOf(table, update)) this.deletedSize += sizeOf(name, update.node);
  }
}

function growthOf(table: AttributeTable, update: AttributeUpdate): number {
  const { node = '', value = '', set } = update;
  return namesOf(table, update).reduce((sum, name) => {
    const known = table.get(name)?.values.get(node);
    if (!known) return sum + sizeOf(name, node, value) + (set?.id?.length ?? 0);
    return sum + Math.max(0, value.length - (known.value?.length ?? 0));
  }, 0);
}

function measure(table: AttributeTable): number {
  let size = 0;
  for (const { name, setId = '', values } of table.values()) {
    size += setId.length;
    for (const [node, { value }] of values) size += sizeOf(name, node, value);
  }
  return size;
}

/** Deleted public values stay: a new writer has to know what to remove from the CIB. */
function pruneDeleted(table: AttributeTable): void {
  for (const { name, isPrivate, values } of table.values()) {
    if (!isPrivate) continue;
    for (const [node, { value }] of values) if (value === undefined) values.delete(node);
    if (values.size === 0) table.delete(name);
  }
}
