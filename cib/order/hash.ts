/**
 * Reproduces the iteration order of GLib's hash tables (`g_hash_table_iter_next`), which depends on the hashes and the
 * insertion order. Scripts rely on it in Pacemaker's output, and it sometimes breaks ties.
 */

/** The hash modulus for tables of 8, 16, 32 … slots. */
const PRIMES = [7, 13, 31, 61, 127, 251, 509, 1021, 2039, 4093, 8191, 16381, 32749, 65521];
const MIN_TABLE_SIZE = 8;

interface Slot<T> {
  readonly entry: readonly [key: string, value: T];
  readonly hash: number;
}
type Table<T> = (Slot<T> | undefined)[];

/** Entries with distinct keys, in the order of the table. */
export function inHashOrder<T>(entries: Iterable<readonly [string, T]>): (readonly [string, T])[] {
  let table: Table<T> = new Array(MIN_TABLE_SIZE).fill(undefined);
  let count = 0;
  for (const entry of entries) {
    const hash = hashOf(entry[0]);
    let at = initialSlot(hash, table.length);
    for (let step = 1; table[at]; step++) at = (at + step) & (table.length - 1);
    table[at] = { entry, hash };
    count++;
    if (table.length <= count + (count >> 4)) table = rehash(table, count);
  }
  return table.flatMap((slot) => (slot ? [slot.entry] : []));
}

/** Pacemaker's hash of a string, over signed bytes; 0 and 1 are reserved for unused slots. */
function hashOf(text: string): number {
  let hash = 0;
  for (const byte of Buffer.from(text)) hash = (Math.imul(hash, 31) + (byte < 128 ? byte : byte - 256)) >>> 0;
  return Math.max(2, hash);
}

function initialSlot(hash: number, size: number): number {
  return (Math.imul(hash, 11) >>> 0) % (PRIMES[Math.log2(size / MIN_TABLE_SIZE)] ?? size - 1);
}

/** Rehash into a larger table as GLib does: an entry evicts the occupant of its new slot, which is placed next. */
function rehash<T>(old: Table<T>, count: number): Table<T> {
  const size = Math.max(MIN_TABLE_SIZE, 2 ** Math.floor(Math.log2(Math.floor(count * 1.333)) + 1));
  const table: Table<T> = [...old, ...new Array(size - old.length).fill(undefined)];
  const settled = new Uint8Array(size);
  for (let i = 0; i < old.length; i++) {
    if (settled[i]) continue;
    let moving = table[i];
    table[i] = undefined;
    while (moving) {
      let at = initialSlot(moving.hash, size);
      for (let step = 1; settled[at]; step++) at = (at + step) & (size - 1);
      settled[at] = 1;
      const replaced: Slot<T> | undefined = table[at];
      table[at] = moving;
      moving = replaced;
    }
  }
  return table;
}

/** Distinct keys, in the order of the table. */
export const hashOrder = (keys: Iterable<string>): string[] =>
  inHashOrder([...keys].map((key) => [key, key] as const)).map(([key]) => key);
