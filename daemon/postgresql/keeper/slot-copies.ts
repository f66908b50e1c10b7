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

/** What a primary publishes. `term` is the id of its term. */
export interface SlotList {
  readonly term: string;
  readonly originals: readonly PhysicalSlot[];
}

/** For each slot, the id of the last term whose primary has listed it. */
type Listings = Readonly<Record<string, string>>;

const slotsOn = async (query: Query): Promise<Slots> => (await query<Slots>(SLOTS))[0] as Slots;

/** The names come from another node, and go into statements. */
const isValid = ({ name }: PhysicalSlot): boolean => /^[a-z\d_]+$/.test(name);

export class SlotCopies {
  private readonly path: string;
  private problems: string[] = [];

  constructor(layout: Layout) {
    this.path = join(homeOf(layout), 'slots.json');
  }

  private recorded = (): Listings => readJson<Listings>(this.path) ?? {};

  private record(listings: readonly (readonly [name: string, term: string])[]): void {
    const text = JSON.stringify(Object.fromEntries(listings.toSorted()));
    if (text !== JSON.stringify(this.recorded())) writeDurably(this.path, text, 0o600);
  }

  warnings = (): string[] => this.problems;

  /** Call it on a primary. Its slots become copies when it is demoted. */
  async originals(query: Query, term: string): Promise<SlotList> {
    const { present } = await slotsOn(query);
    this.problems = [];
    this.record(present.map(({ name }) => [name, term]));
    return { term, originals: present.map(({ name, from, isLost }) => ({ name, from: isLost ? undefined : from })) };
  }

  /** @param reserved the slots that the agent needs after a promotion */
  async follow(query: Query, { term, originals }: SlotList, reserved: number, replayed: number): Promise<void> {
    const listings = this.recorded();
    const recorded = Object.keys(listings);
    if (originals.length + recorded.length === 0) {
      this.problems = [];
      return;
    }
    const { size, free, present } = await slotsOn(query);
    const plan = planCopies({
      originals: originals.filter(isValid),
      present,
      recorded,
      inherited: recorded.filter((name) => listings[name] !== term),
      room: free - reserved,
      replayed,
    });
    for (const name of plan.drop) await query(`SELECT pg_drop_replication_slot('${name}')`);
    // A slot that a consumer uses here is the node's own from now on, also while that consumer is away.
    const idle = present.flatMap(({ name, isActive }) => (isActive ? [] : name));
    const kept = idle.filter((name) => recorded.includes(name) && !plan.drop.includes(name));
    const names = [...kept, ...plan.create.map(({ name }) => name)];
    this.record(names.map((name) => [name, plan.stranded.includes(name) ? (listings[name] as string) : term]));
    const late: string[] = [];
    for (const slot of plan.create) if (!(await create(query, slot, size))) late.push(slot.name);
    for (const { name, from = 0 } of plan.advance)
      await query(`SELECT pg_replication_slot_advance('${name}', '${formatLsn(from)}')`);
    const naming = (problem: string, slots: readonly string[], advice: string): string[] =>
      slots.length > 0 ? [`${problem} the physical slots ${slots.join(', ')}: ${advice}`] : [];
    const loses = 'a failover to it loses';
    this.problems = [
      ...naming('a failover to it can lose WAL of', late, 'it retains that only once their consumers have caught up'),
      ...naming(loses, plan.crowded, 'raise max_replication_slots'),
      ...naming(loses, plan.taken, 'it has its own with those names. Drop the unused ones, here or on the primary'),
      ...naming('the primary lacks', plan.stranded, 'create them there, switch over to this node, or drop them here'),
    ];
  }
}

/**
 * A copy that would begin in a later segment than the original gets no position. Its consumer can still use it.
 * @returns whether it has the original's WAL
 */
async function create(query: Query, { name, from }: PhysicalSlot, segmentBytes: number): Promise<boolean> {
  const creation = (retains: boolean): string => `pg_create_physical_replication_slot('${name}', ${retains})`;
  const dropped = await query(`SELECT pg_drop_replication_slot(slot_name), ${creation(false)}
    FROM ${creation(from !== undefined)} WHERE lsn >= '${formatLsn((from ?? 0) + segmentBytes)}'`);
  return dropped.length === 0;
}
