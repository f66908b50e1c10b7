/** The keeper's session with its own server, as the superuser on the Unix socket. */
import pg from 'pg';
import { withTimeout } from '../../../lib/os/time/timeout.js';
import type { Postmaster } from './processes.js';

/** No other schema may supply a function. No statement may wait for a standby, or be logged with a verifier. */
const OPTIONS = [
  'search_path=pg_catalog,pg_temp',
  'synchronous_commit=local',
  'default_transaction_read_only=off',
  // A standby refuses every statement of a serializable transaction.
  'default_transaction_isolation=read\\ committed',
  'statement_timeout=0',
  'session_preload_libraries=',
  'local_preload_libraries=',
  'log_statement=none',
  'log_min_duration_statement=-1',
  'log_min_duration_sample=-1',
  'log_transaction_sample_rate=0',
  'log_min_error_statement=panic',
];

/** PostgreSQL 13 has neither, and would refuse them as options. */
const NO_TIMEOUTS = `SELECT set_config(name, '0', false) FROM unnest('{idle_session_timeout,transaction_timeout}'::text[]) name
  WHERE current_setting(name, true) <> '0'`;

/** PostgreSQL's code for a session that no rule admits, and for a role that may not log in. */
const INVALID_AUTHORIZATION = '28000';

export type Query = <Row>(sql: string) => Promise<Row[]>;

export class Session {
  private client: pg.Client | undefined;

  constructor(private readonly user: string) {}

  /**
   * Connects if necessary, and disconnects after any error.
   * @param timeoutMs 0 waits forever
   * @throws the server's error, or CibError `ETIME`
   */
  async query<Row>(postmaster: Postmaster, timeoutMs: number, text: string, values: unknown[] = []): Promise<Row[]> {
    const run = async () => (await (this.client ?? (await this.connect(postmaster))).query(text, values)).rows;
    try {
      return await withTimeout(timeoutMs, run(), 'the server does not answer');
    } catch (error) {
      this.close();
      throw error;
    }
  }

  private async connect({ socketDirectory, port }: Postmaster): Promise<pg.Client> {
    const refusal = (cause: string): Error =>
      new Error(
        `pg_hba.conf must admit the agent, but ${cause}. Put "local postgres ${this.user} peer" first, and reload`,
      );
    const client = new pg.Client({
      host: socketDirectory,
      port,
      user: this.user,
      password: () => Promise.reject(refusal('it asks for a password')),
      database: 'postgres',
      ssl: false,
      application_name: 'metronome',
      options: OPTIONS.map((option) => `-c ${option}`).join(' '),
    });
    // The pending or next query reports the same error.
    client.on('error', () => {});
    this.client = client;
    await client.connect().catch((error: Error & { code?: string }) => {
      throw error.code === INVALID_AUTHORIZATION && /pg_hba|authentication/.test(error.message)
        ? refusal(`the server says: ${error.message}`)
        : error;
    });
    await client.query(NO_TIMEOUTS);
    return client;
  }

  close(): void {
    this.client?.end().catch(() => {});
    this.client = undefined;
  }
}
