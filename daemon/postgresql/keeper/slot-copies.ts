/** Keeps copies of the primary's other physical slots on a standby. See docs/design/postgresql.md. */
import { join } from 'node:path';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { type LocalSlot, type PhysicalSlot, planCopies } from '../core/slots.js';
import { formatLsn } from '../core/terms.js';
import { homeOf, type Layout } from '../layout.js';
import { readJson } from '../run-files.js';
import { SLOT_PREFIX } from '../server/names.js';
import type { Query } from '../server/session.js';

const SLOTS = `SELECT size, current_setting('max_replication_slots')::int
    - (SELECT count(*)::int FROM pg_replication_slots WHERE NOT starts_with(slot_name, '${SLOT_PREFIX}')) AS free,
  (SELECT coalesce(json_strip_nulls(json_agg(json_build_object('name', slot_name, 'isActive', active,
      'from', floor((restart_lsn - '0/0') / size) * size, 'isLost', coalesce(wal_status = 'lost', false)) ORDER BY slot_name)), '[]')
    FROM pg_replication_slots
    WHERE slot_type = 'physical' AND NOT temporary AND NOT starts_with(slot_name, '${SLOT_PREFIX}')) AS present
  FROM (SELECT setting::int AS size FROM pg_settings WHERE name = 'wal_segment_size') segment`;

interface Slots {
  readonly size: number;
  readonly free: number;
  readonly present: readonly LocalSlot[];
}

const slotsOn = async (query: Query): Promise<Slots> => (await query<Slots>(SLOTS))[0] as Slots;

/** The names come from another node, and go into statements. */
const isValid = ({ name }: PhysicalSlot): boolean => /^[a-z\d_]+$/.test(name);

export class SlotCopies {
  private readonly path: string;
  private problems: string[] = [];

  constructor(layout: Layout) {
    this.path = join(homeOf(layout), 'slots.json');
  }

  private recorded = (): string[] => readJson<string[]>(this.path) ?? [];

  private record(names: readonly string[]): void {
    const text = JSON.stringify([...new Set(names)].sort());
    if (text !== JSON.stringify(this.recorded())) writeDurably(this.path, text, 0o600);
  }

  warnings = (): string[] => this.problems;

  /** Call it on a primary. Its slots become copies when it is demoted. */
  async originals(query: Query): Promise<PhysicalSlot[]> {
    const { present } = await slotsOn(query);
    this.problems = [];
    this.record(present.map(({ name }) => name));
    return present.map(({ name, from, isLost }) => ({ name, from: isLost ? undefined : from }));
  }

  /** @param reserved the slots that the agent needs after a promotion */
  async follow(query: Query, originals: readonly PhysicalSlot[], reserved: number, replayed: number): Promise<void> {
    const recorded = this.recorded();
    if (originals.length + recorded.length === 0) {
      this.problems = [];
      return;
    }
    const { size, free, present } = await slotsOn(query);
    const plan = planCopies({
      originals: originals.filter(isValid),
      present,
      recorded,
      room: free - reserved,
      replayed,
    });
    for (const name of plan.drop) await query(`SELECT pg_drop_replication_slot('${name}')`);
    // A slot that a consumer uses here is the node's own from now on, also while that consumer is away.
    const idle = present.flatMap(({ name, isActive }) => (isActive ? [] : name));
    const kept = idle.filter((name) => recorded.includes(name) && !plan.drop.includes(name));
    this.record([...kept, ...plan.create.map(({ name }) => name)]);
    const late: string[] = [];
    for (const slot of plan.create) if (!(await create(query, slot, size))) late.push(slot.name);
    for (const { name, from = 0 } of plan.advance)
      await query(`SELECT pg_replication_slot_advance('${name}', '${formatLsn(from)}')`);
    const lacking = (names: readonly string[], why: string): string[] =>
      names.length > 0 ? [`a failover to it loses the physical slots ${names.join(', ')}: ${why}`] : [];
    this.problems = [
      ...lacking(late, 'it can copy them only when their consumers have caught up'),
      ...lacking(plan.crowded, 'raise max_replication_slots'),
      ...lacking(plan.taken, 'it has its own with those names. Drop the unused ones, here or on the primary'),
    ];
  }
}

/** @returns false if the copy would begin in a later segment than the original */
async function create(query: Query, { name, from }: PhysicalSlot, segmentBytes: number): Promise<boolean> {
  const dropped = await query(`SELECT pg_drop_replication_slot(slot_name)
    FROM pg_create_physical_replication_slot('${name}', ${from !== undefined})
    WHERE lsn >= '${formatLsn((from ?? 0) + segmentBytes)}'`);
  return dropped.length === 0;
}
