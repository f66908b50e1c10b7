/** Which copies of the primary's other physical slots a standby makes, advances and drops. */

export interface PhysicalSlot {
  readonly name: string;
  /** The beginning of the first segment that it retains. None if it was never used, or has lost its WAL. */
  readonly from?: number | undefined;
}

export interface LocalSlot extends PhysicalSlot {
  readonly isActive: boolean;
  readonly isLost: boolean;
}

export interface SlotFacts {
  readonly originals: readonly PhysicalSlot[];
  readonly present: readonly LocalSlot[];
  /** The names of this node's copies, and of its originals from when it was the primary. */
  readonly recorded: readonly string[];
  /** Those of them that the current primary has never listed. */
  readonly inherited: readonly string[];
  /** The slots that the server can have beside these and the agent's. Negative if it has too many. */
  readonly room: number;
  readonly replayed: number;
}

export interface SlotPlan {
  readonly drop: readonly string[];
  readonly create: readonly PhysicalSlot[];
  readonly advance: readonly PhysicalSlot[];
  /** The originals for which there is no room, and those whose name a slot of the node's own has. */
  readonly crowded: readonly string[];
  readonly taken: readonly string[];
  /** The slots that stay here because the primary was promoted without them. */
  readonly stranded: readonly string[];
}

export function planCopies({ originals, present, recorded, inherited, room, replayed }: SlotFacts): SlotPlan {
  const slotOf = (name: string): LocalSlot | undefined => present.find((slot) => slot.name === name);
  const idle = present.filter(({ name, isActive }) => recorded.includes(name) && !isActive);
  const originalOf = (name: string): PhysicalSlot | undefined => originals.find((slot) => slot.name === name);
  const isUsable = ({ name, from, isLost }: LocalSlot): boolean => {
    const original = originalOf(name);
    if (!original) return inherited.includes(name);
    return !isLost && (from !== undefined || original.from === undefined);
  };
  const usable = idle.filter(isUsable);
  const capacity = Math.max(0, room + idle.length);
  const kept = usable.slice(0, capacity);
  const drop = idle.filter((slot) => !kept.includes(slot)).map(({ name }) => name);
  const missing = originals.filter(({ name }) => !slotOf(name) || drop.includes(name));
  const isBehind = ({ name, from = 0 }: PhysicalSlot): boolean =>
    from <= replayed && kept.some((copy) => copy.name === name && (copy.from ?? from) < from);
  return {
    drop,
    create: missing.slice(0, capacity - kept.length),
    advance: originals.filter(isBehind),
    crowded: missing.slice(capacity - kept.length).map(({ name }) => name),
    taken: originals.flatMap(({ name }) => (slotOf(name) && !recorded.includes(name) ? name : [])),
    stranded: kept.flatMap(({ name }) => (originalOf(name) ? [] : name)),
  };
}
