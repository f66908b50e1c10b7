/** The statements with which the keeper changes a server: for the role, the slots and the sessions. */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import { ROLE } from './names.js';
import type { Slot } from './observe.js';

const SCRAM_ITERATIONS = 4096;

/** RFC 5802, in the format of pg_authid. */
function verifierOf(password: string): string {
  const salt = randomBytes(16);
  const salted = pbkdf2Sync(password, salt, SCRAM_ITERATIONS, 32, 'sha256');
  const key = (name: string): Buffer => createHmac('sha256', salted).update(name).digest();
  const stored = createHash('sha256').update(key('Client Key')).digest('base64');
  return `SCRAM-SHA-256$${SCRAM_ITERATIONS}:${salt.toString('base64')}$${stored}:${key('Server Key').toString('base64')}`;
}

/** pg_rewind calls these. They read the data directory, as a base backup does. */
const REWIND_FUNCTIONS = [
  'pg_ls_dir(text, boolean, boolean)',
  'pg_stat_file(text, boolean)',
  'pg_read_binary_file(text)',
  'pg_read_binary_file(text, bigint, bigint, boolean)',
];

export const roleStatement = (password: string): string => `DO $body$ BEGIN
  IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '${ROLE}') THEN CREATE ROLE ${ROLE}; END IF;
  ALTER ROLE ${ROLE} LOGIN REPLICATION PASSWORD '${verifierOf(password)}';
  ALTER ROLE ${ROLE} SET search_path = pg_catalog;
  GRANT pg_read_all_stats TO ${ROLE};
  GRANT CONNECT ON DATABASE postgres TO ${ROLE};
  GRANT EXECUTE ON FUNCTION ${REWIND_FUNCTIONS.join(', ')} TO ${ROLE};
END $body$`;

/** A slot that has lost its WAL is dropped, and created again by the next call. */
export function slotStatements(wanted: readonly string[], present: readonly Slot[]): string[] {
  const useless = present.filter(({ name, isLost, isActive }) => !isActive && (isLost || !wanted.includes(name)));
  const missing = wanted.filter((name) => !present.some((slot) => slot.name === name));
  return [
    ...useless.map(({ name }) => `SELECT pg_drop_replication_slot('${name}')`),
    ...missing.map((name) => `SELECT pg_create_physical_replication_slot('${name}', true)`),
  ];
}

export const RESTART_SENDERS = `SELECT pg_terminate_backend(pid) FROM pg_stat_replication
  WHERE usename = '${ROLE}' AND state = 'streaming' AND flush_lsn IS NOT NULL AND backend_start <= pg_conf_load_time()`;

export const RELEASE_REPLAY = `SELECT pg_wal_replay_resume(), count(pg_terminate_backend(pid)) FROM pg_stat_activity
  WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()`;
