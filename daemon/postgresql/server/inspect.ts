/** Asks a server for the facts behind the operator's warnings. No safety rests on them. */
import { LIMIT_NAMES } from './limits.js';
import { ROLE } from './names.js';
import type { Postmaster } from './processes.js';
import type { Session } from './session.js';

export const QUERY_TIMEOUT_MS = 2000;

/** These name the node or its role, or have a default that depends on its disk. */
const OWN_SETTINGS = [
  'cluster_name',
  'default_transaction_read_only',
  'listen_addresses',
  'max_slot_wal_keep_size',
  'max_standby_archive_delay',
  'max_standby_streaming_delay',
  'port',
  'primary_conninfo',
  'primary_slot_name',
  'restore_command',
  'ssl_cert_file',
  'ssl_key_file',
  'stats_temp_directory',
  'synchronous_standby_names',
  'wal_keep_size',
];

/**
 * A value can contain a password, so only its digest leaves the server. A restart changes no fixed setting.
 * A fallback puts all start-time values on the command line, so their source says nothing. `setting` can have another
 * notation than `boot_val`, such as octal. `pending_restart` stays set after the removal of a line that never
 * took effect.
 */
const QUERY = `SELECT
  (SELECT coalesce(json_object_agg(name, left(encode(sha256(textsend(setting)), 'hex'), 8) ORDER BY name), '{}')
    FROM pg_settings WHERE (source IN ('configuration file', 'command line') OR context = 'postmaster')
      AND coalesce(reset_val, '') <> coalesce(boot_val, '')
      AND category <> 'File Locations' AND category NOT LIKE '%Recovery Target' AND name <> ALL ($1)) AS settings,
  (SELECT left(encode(sha256(textsend(string_agg(
      ROW(type, database, user_name, address, netmask, auth_method, options)::text, ' ' ORDER BY place))), 'hex'), 8)
    FROM (SELECT *, row_number() OVER () AS place FROM pg_hba_file_rules) rule
    WHERE error IS NULL AND user_name <> '{${ROLE}}'
      AND NOT (database = '{replication}' AND auth_method = 'reject')) AS access,
  ARRAY(SELECT name FROM pg_settings WHERE pending_restart AND source <> 'command line'
    AND (source = 'configuration file' OR lower(name) IN (SELECT lower(name) FROM pg_file_settings))
    ORDER BY 1) AS "pendingRestart",
  ARRAY(SELECT name FROM pg_settings WHERE name = ANY ($2) AND source = 'command line') AS "raisedLimits",
  CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END AS "isPaused",
  ARRAY(SELECT slot_name::text FROM pg_replication_slots slot
    WHERE slot_type = 'logical' AND NOT temporary
      AND NOT (pg_is_in_recovery() AND (active OR to_jsonb(slot) @> '{"synced": true}')) ORDER BY 1) AS "logicalSlots",
  (SELECT json_build_object('file', left(name, -6), 'seconds', extract(epoch FROM now() - modification),
      'hasFailed', left(name, -6) = (SELECT last_failed_wal FROM pg_stat_archiver))
    FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'
      AND current_setting('archive_mode') IN ('always', CASE WHEN NOT pg_is_in_recovery() THEN 'on' END)
    ORDER BY name NOT LIKE '%.history.ready', name LIMIT 1) AS unarchived`;

export interface Inspection {
  /** The digests of the values that are not PostgreSQL's defaults. */
  readonly settings: Readonly<Record<string, string>>;
  /** The digest of the rules in pg_hba.conf, apart from the agent's, and those with which PAF's nodes reject themselves. */
  readonly access: string | null;
  readonly pendingRestart: readonly string[];
  /** The limits that its launch has set, in place of the configured ones. */
  readonly raisedLimits: readonly string[];
  readonly isPaused: boolean;
  /** On a standby, only those that nothing uses. */
  readonly logicalSlots: readonly string[];
  /** The file that the archiver takes next. */
  readonly unarchived: { readonly file: string; readonly seconds: number; readonly hasFailed: boolean | null } | null;
}

/** @throws if the server does not answer */
export async function inspect(session: Session, postmaster: Postmaster): Promise<Inspection> {
  return (
    await session.query<Inspection>(postmaster, QUERY_TIMEOUT_MS, QUERY, [OWN_SETTINGS, LIMIT_NAMES])
  )[0] as Inspection;
}
