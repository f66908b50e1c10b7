import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { promisify } from 'node:util';
import { Client } from './client.js';
import { mountImage } from './image.js';

export const MARIADB_PACKAGES = ['mariadb-server'];
/** The address at which the recipes serve their database. */
export const DATABASE_ADDRESS = '192.168.1.100';

const IMAGE_ROOT = '/run/mariadb-image';
const QUERY_TIMEOUT_MS = 5000;

/** The root directory of a Debian system with MariaDB. */
export function mariadbImage(): string {
  if (!existsSync(IMAGE_ROOT)) mountImage(MARIADB_PACKAGES, IMAGE_ROOT);
  return IMAGE_ROOT;
}

async function query(address: string, sql: string): Promise<string> {
  const command = ['mariadb', '-NB', '--skip-ssl', '-h', address, '-uapp', '-pCHANGE-ME', '-e', sql, 'app'];
  const limits = { timeout: QUERY_TIMEOUT_MS, killSignal: 'SIGKILL' } as const;
  return (await promisify(execFile)('chroot', [mariadbImage(), ...command], limits)).stdout;
}

/** How to talk to one kind of database server. */
export interface SqlClient {
  /** @returns the first column, a row per line */
  query(address: string, sql: string): Promise<string>;
  /** Selects the ids of all committed rows. */
  readonly selectIds: string;
}

export const MARIADB: SqlClient = { query, selectIds: 'SET wsrep_sync_wait = 1; SELECT id FROM writes' };

/** Inserts numbered rows. */
export class DatabaseWriter extends Client {
  /** @param paddingBytes of random text in each row, so that the database keeps needing disk space */
  constructor(
    private readonly client = MARIADB,
    private readonly paddingBytes = 0,
  ) {
    super();
  }

  override async start(): Promise<void> {
    await this.client.query(DATABASE_ADDRESS, 'CREATE TABLE writes (id INT PRIMARY KEY, padding TEXT)');
    await super.start();
  }

  protected request(id: number): Promise<unknown> {
    const padding = randomBytes(this.paddingBytes / 2).toString('hex');
    return this.client.query(DATABASE_ADDRESS, `INSERT INTO writes VALUES (${id}, '${padding}')`);
  }

  /**
   * Waits until further writes are acknowledged.
   * @returns the acknowledged rows that a server lacks
   */
  async lostWrites(address = DATABASE_ADDRESS): Promise<number[]> {
    await this.served();
    const expected = [...this.acknowledged];
    const rows = await this.client.query(address, this.client.selectIds);
    const stored = new Set(rows.split('\n').map(Number));
    return expected.filter((id) => !stored.has(id));
  }
}
