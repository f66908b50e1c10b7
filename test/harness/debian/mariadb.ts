import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { mountImage } from './image.js';

export const MARIADB_PACKAGES = ['mariadb-server'];
/** The address at which the recipes serve their database. */
export const DATABASE_ADDRESS = '192.168.1.100';

const IMAGE_ROOT = '/run/mariadb-image';
const QUERY_TIMEOUT_MS = 5000;
const WRITE_INTERVAL_MS = 200;
const RECOVERY_TIMEOUT_MS = 300_000;
const WRITES_PER_CHECK = 10;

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

const MARIADB: SqlClient = { query, selectIds: 'SET wsrep_sync_wait = 1; SELECT id FROM writes' };

/** A client that keeps inserting numbered rows. It runs outside the hosts, so it reaches both sides of a partition. */
export class DatabaseWriter {
  readonly acknowledged: number[] = [];
  private lastError: unknown;
  private isStopped = false;

  constructor(private readonly client = MARIADB) {}

  async start(): Promise<void> {
    await this.client.query(DATABASE_ADDRESS, 'CREATE TABLE writes (id INT PRIMARY KEY)');
    void this.write();
  }

  stop(): void {
    this.isStopped = true;
  }

  private async write(): Promise<void> {
    for (let id = 1; !this.isStopped; id++) {
      try {
        await this.client.query(DATABASE_ADDRESS, `INSERT INTO writes VALUES (${id})`);
        this.acknowledged.push(id);
      } catch (error) {
        this.lastError = error;
      }
      await sleep(WRITE_INTERVAL_MS);
    }
  }

  /** Waits until further writes are acknowledged. @returns the acknowledged rows that a server lacks */
  async lostWrites(address = DATABASE_ADDRESS): Promise<number[]> {
    const wanted = this.acknowledged.length + WRITES_PER_CHECK;
    const deadline = performance.now() + RECOVERY_TIMEOUT_MS;
    while (this.acknowledged.length < wanted) {
      if (performance.now() > deadline) throw new Error(`The database accepts no writes: ${this.lastError}`);
      await sleep(WRITE_INTERVAL_MS);
    }
    const expected = [...this.acknowledged];
    const rows = await this.client.query(address, this.client.selectIds);
    const stored = new Set(rows.split('\n').map(Number));
    return expected.filter((id) => !stored.has(id));
  }
}
