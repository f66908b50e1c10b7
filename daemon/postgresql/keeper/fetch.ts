/** Copies the end of a term's WAL from another standby. See docs/design/postgresql.md. */
import type { Fetch } from '../core/step.js';
import type { Report } from '../core/view.js';
import { ELECTION_TIMEOUT_MS, sinceBoot } from '../run-files.js';
import { readControl } from '../server/control.js';
import { connectionString } from '../server/names.js';
import { launchIdIn } from '../server/processes.js';
import { askServer } from '../server/programs.js';
import { segmentName, writeSegment } from '../server/wal.js';
import type { Halt, Workplace } from './repair.js';

const CHUNK_BYTES = 8 * 2 ** 20;
const CHUNK_TIMEOUT_MS = 60_000;
const RETRY_MS = 300_000;

/** One statement, so that all its results are the same server's. It fails if the segment was recycled meanwhile. */
async function read({ settings, passfile }: Workplace, { donor }: Fetch, name: string, offset: number, length: number) {
  const sql = `SELECT encode(pg_read_binary_file('pg_wal/${name}', ${offset}, ${length}, false), 'base64'),
    encode(pg_read_binary_file('postmaster.pid'), 'base64'), (pg_stat_file('pg_wal/${name}', false)).size`;
  const server = connectionString(donor, passfile, 'metronome fetch');
  const answer = await askServer(settings.layout, server, sql, CHUNK_TIMEOUT_MS);
  const [bytes, pidFile] = answer.split('|').map((text) => Buffer.from(text, 'base64'));
  if (launchIdIn(String(pidFile)) !== donor.id) throw new Error(`the server on ${donor.host} has restarted`);
  if (bytes?.length !== length) throw new Error(`${name} on ${donor.host} is incomplete`);
  return bytes;
}

async function fetchWal(place: Workplace, fetch: Fetch, halt: Halt): Promise<void> {
  const { layout } = place.settings;
  const { segmentBytes } = await readControl(layout);
  for (let lsn = fetch.from; lsn < fetch.to; ) {
    const name = segmentName(fetch.timeline, lsn, segmentBytes);
    const offset = lsn % segmentBytes;
    const bytes = await read(place, fetch, name, offset, Math.min(CHUNK_BYTES, segmentBytes - offset, fetch.to - lsn));
    // A running server recycles segments.
    if (lsn === fetch.from) await halt();
    writeSegment(layout, name, segmentBytes, offset, bytes);
    lsn += bytes.length;
  }
}

export class Fetcher {
  /** The last promotion attempt that needed a fetch, and the extended deadline of its election. */
  last: { readonly attempt: string | undefined; readonly deadline: number } | undefined;
  private failed: { readonly donor: string; readonly error: string; readonly at: number } | undefined;

  async fetch(place: Workplace, fetch: Fetch, attempt: string | undefined, halt: Halt): Promise<void> {
    this.last = { attempt, deadline: Number.POSITIVE_INFINITY };
    try {
      await fetchWal(place, fetch, halt);
    } catch (error) {
      this.failed = { donor: fetch.donor.id, error: (error as Error).message, at: sinceBoot() };
      throw error;
    } finally {
      this.last = { attempt, deadline: sinceBoot() + ELECTION_TIMEOUT_MS };
    }
  }

  private get failure() {
    return this.failed && sinceBoot() < this.failed.at + RETRY_MS ? this.failed : undefined;
  }

  /** A server from which a fetch has failed is no donor for a while, so that the cluster stops choosing this node. */
  withoutFailedDonor = (peers: readonly Report[]): Report[] =>
    peers.map((peer) =>
      this.failure && peer.listener?.id === this.failure.donor ? { ...peer, isDonor: false } : peer,
    );

  warnings = (): string[] => (this.failure ? [`it could not fetch later WAL: ${this.failure.error}`] : []);
}
