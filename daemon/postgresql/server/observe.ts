/** Asks a running server for its state. */
import { parseLsn } from '../core/terms.js';
import type { Primary, Standby } from '../core/view.js';
import type { Layout } from '../layout.js';
import { readControl } from './control.js';
import { lowLimits, type SettingReader } from './limits.js';
import { ROLE, SLOT_PREFIX, standbyName } from './names.js';
import type { Postmaster } from './processes.js';
import type { Session } from './session.js';
import { oldestWal } from './wal.js';

const QUERY_TIMEOUT_MS = 2000;

const GENERAL = `SELECT pg_is_in_recovery() AS "isStandby", current_setting('hba_file') AS "accessFile",
  (SELECT json_object_agg(name, current_setting(name, true)) FROM unnest($1::text[]) name) AS settings`;

/** The startup process stops the WAL receiver before this wait, and loads new settings after it. */
const IDLE_WAIT = 'RecoveryRetrieveRetryInterval';
/** Also after an operator's pg_wal_replay_pause(). */
const PAUSED_WAIT = 'RecoveryPause';

/** For a query to release a lock, a snapshot, a tablespace or a buffer. */
const CONFLICT_WAIT = /^(?:relation|virtualxid|BufferPin|BufferCleanup|RecoveryConflict.*)$/;

const SETTING = 'SELECT current_setting($1) AS value';

const STANDBY = `SELECT
  (SELECT wait_event FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup') AS "startupWait",
  (SELECT status FROM pg_stat_get_wal_receiver()) AS receiver,
  pg_last_wal_receive_lsn()::text AS received, pg_last_wal_replay_lsn()::text AS replayed`;

const PRIMARY = `SELECT pg_current_wal_flush_lsn()::text AS lsn, (pg_control_checkpoint()).checkpoint_lsn::text AS checkpoint,
  (SELECT json_agg(json_build_object('name', application_name, 'flushed', flush_lsn,
      'isFresh', backend_start > pg_conf_load_time()))
    FROM pg_stat_replication WHERE usename = '${ROLE}' AND state = 'streaming' AND flush_lsn IS NOT NULL) AS senders,
  (SELECT json_agg(json_build_object('name', slot_name, 'isLost', wal_status = 'lost', 'isActive', active))
    FROM pg_replication_slots WHERE starts_with(slot_name, '${SLOT_PREFIX}')) AS slots,
  (SELECT json_agg(pid || ' ' || query_start) FROM pg_stat_get_activity(NULL) WHERE wait_event = 'SyncRep') AS waiting`;

export interface Slot {
  readonly name: string;
  readonly isLost: boolean | null;
  readonly isActive: boolean;
}

interface GeneralRow {
  readonly isStandby: boolean;
  readonly accessFile: string;
  readonly settings: Readonly<Record<string, string | null>> | null;
}

interface StandbyRow {
  readonly startupWait: string | null;
  readonly receiver: string | null;
  readonly received: string | null;
  readonly replayed: string;
}

interface PrimaryRow {
  readonly lsn: string;
  readonly checkpoint: string;
  readonly senders: readonly { name: string; flushed: string; isFresh: boolean }[] | null;
  readonly slots: readonly Slot[] | null;
  readonly waiting: readonly string[] | null;
}

export interface Observation {
  readonly server: Omit<Standby, 'isReplayed'> | Omit<Primary, 'slots' | 'isBlocked'>;
  readonly isConfigured: boolean;
  /** On a standby: its startup process has replayed all that it has, and waits. */
  readonly isIdle?: boolean;
  readonly hasReceiver?: boolean;
  readonly accessFile: string;
  readonly slots: readonly Slot[];
  /** Identifies each commit that waits for standbys. */
  readonly waiting: readonly string[];
}

/**
 * @param wanted the settings that should be in effect
 * @param nodes whose WAL senders are of interest
 * @throws if the server does not answer
 */
export async function observe(
  session: Session,
  postmaster: Postmaster,
  layout: Layout,
  wanted: Readonly<Record<string, string>>,
  nodes: readonly string[],
): Promise<Observation> {
  const ask = async <Row>(text: string, values?: unknown[]): Promise<Row> =>
    (await session.query<Row>(postmaster, QUERY_TIMEOUT_MS, text, values))[0] as Row;
  const { isStandby, accessFile, settings } = await ask<GeneralRow>(GENERAL, [Object.keys(wanted)]);
  const isConfigured = settings !== null && Object.entries(wanted).every(([name, value]) => settings[name] === value);
  if (isStandby) {
    const row = await ask<StandbyRow>(STANDBY);
    const replayed = parseLsn(row.replayed);
    const inEffect: SettingReader = async (name) => (await ask<{ value: string }>(SETTING, [name])).value;
    const server = {
      kind: 'standby',
      isStreaming: row.receiver === 'streaming',
      isConfigured,
      received: Math.max(replayed, parseLsn(row.received ?? '0/0')),
      replayed,
      needsRestart:
        row.startupWait === PAUSED_WAIT && (await lowLimits(await readControl(layout), inEffect)).length > 0,
      isHeld: row.startupWait === PAUSED_WAIT || CONFLICT_WAIT.test(row.startupWait ?? ''),
    } as const;
    const hasReceiver = row.receiver !== null;
    const isIdle = row.startupWait === IDLE_WAIT;
    return { server, isConfigured, isIdle, hasReceiver, accessFile, slots: [], waiting: [] };
  }
  const row = await ask<PrimaryRow>(PRIMARY);
  const senders = (row.senders ?? []).flatMap(({ name, flushed, isFresh }) => {
    const node = nodes.find((each) => standbyName(each) === name);
    return node === undefined ? [] : { node, flushed: parseLsn(flushed), isFresh };
  });
  const server = {
    kind: 'primary',
    lsn: parseLsn(row.lsn),
    checkpoint: parseLsn(row.checkpoint),
    oldest: oldestWal(layout),
    isConfigured,
    senders,
  } as const;
  return { server, isConfigured, accessFile, slots: row.slots ?? [], waiting: row.waiting ?? [] };
}
