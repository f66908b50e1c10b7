/** A node's ledger, and the stamp that ties it to the data directory. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, statfsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readIfPresent } from '../../../lib/os/fs/read.js';
import { syncDirectory, writeDurably } from '../../../lib/os/fs/write.js';
import type { Data, Ledger } from '../core/view.js';
import { homeOf, type Layout, ledgerOf } from '../layout.js';
import { readControl } from '../server/control.js';
import { hasStandbySignal, putStandbySignal, removeStandbySignal } from '../server/launch.js';
import { ancestorsOf, newestTimeline, readStart } from '../server/wal.js';

/** Of the ledger and of reports. A later release may add fields without raising it. */
export const FORMAT = 1;

/** Space is low below this share of the disk, within these bounds. */
const LOW_SPACE = { share: 0.05, least: 2 ** 28, most: 2 ** 30 };
/** A server needs room for a few WAL segments. */
const FULL_BYTES = 64 * 2 ** 20;

export function freeBytes(directory: string): number {
  const { bavail, bsize } = statfsSync(directory);
  return bavail * bsize;
}

export class Disk {
  readonly home: string;
  private readonly ledgerFile: string;
  /** In the data directory, and beside the ledger. */
  private readonly stamps: readonly [string, string];

  constructor(private readonly layout: Layout) {
    this.home = homeOf(layout);
    this.ledgerFile = ledgerOf(layout);
    this.stamps = [join(layout.datadir, 'metronome.stamp'), join(this.home, 'stamp')];
  }

  create(): void {
    if (mkdirSync(this.home, { recursive: true, mode: 0o700 })) syncDirectory(dirname(this.home));
  }

  /** @throws if it is unreadable, which must not count as having none */
  ledger(): Ledger | undefined {
    const text = readIfPresent(this.ledgerFile);
    if (text === undefined) return undefined;
    const { format, ...ledger } = JSON.parse(text) as Ledger & { format: number };
    if (format !== FORMAT) throw new Error(`${this.ledgerFile} has format ${format}, but this release reads ${FORMAT}`);
    return ledger;
  }

  store = (ledger: Ledger): void => writeDurably(this.ledgerFile, JSON.stringify({ format: FORMAT, ...ledger }), 0o600);

  data(ledger: Ledger | undefined): Data | undefined {
    const { datadir } = this.layout;
    const control = join(datadir, 'global', 'pg_control');
    if (!existsSync(control)) return undefined;
    const has = (name: string): boolean => existsSync(join(datadir, name));
    const isUnfinished = (has('backup_label') || has('recovery.signal')) && !ledger?.repair;
    const isStandby = hasStandbySignal(this.layout);
    // Only a node that has won its last term can lack the signal: its promotion or its stop has removed it.
    const isPromotedByHand = !isStandby && !ledger?.repair && !ledger?.wasElected;
    const timeline = newestTimeline(this.layout);
    const hasStrayed =
      ledger?.opening !== undefined &&
      timeline > ledger.opening.timeline &&
      ancestorsOf(this.layout, timeline).at(-1)?.end !== ledger.lineage.at(-1)?.begin;
    const database = readStart(control, 8).toString('hex');
    const isStamped = this.stamp() !== undefined && !isUnfinished && !isPromotedByHand && !hasStrayed;
    // The agent removes the stamp beside the ledger, or marks the ledger, before it changes the data.
    const isOwned = ledger !== undefined && ledger.repair !== 'damaged' && existsSync(this.stamps[1]);
    const isReplaced = isOwned && !(isStamped && database === ledger.database);
    const wasPrimary = !isStandby || existsSync(join(this.home, `was-primary-${database}`));
    return { database, timeline, isStamped, isReplaced, wasPrimary, isUnfinished };
  }

  /** Leaves a cleanly stopped primary as pg_upgrade needs it, and makes any backup recognisable as one. */
  async release(): Promise<void> {
    const ledger = this.ledger();
    if (!this.data(ledger)?.isStamped) return;
    this.advanceStamp();
    if (ledger?.wasElected && (await readControl(this.layout)).state === 'shut down') removeStandbySignal(this.layout);
  }

  /** The data's stamp, if it is valid. It is written first, so it may be ahead. */
  private stamp(): { id: string; count: number } | undefined {
    const [inside, beside] = this.stamps.map((path) => {
      const [id, count] = readIfPresent(path)?.split(' ') ?? [];
      return id === undefined ? undefined : { id, count: Number(count) };
    });
    return inside && inside.id === beside?.id && inside.count >= beside.count ? inside : undefined;
  }

  /** Makes any earlier copy of the data directory recognisable as one. */
  advanceStamp(): void {
    const stamp = this.stamp();
    if (stamp) this.writeStamp(stamp.id, stamp.count + 1);
  }

  private writeStamp(id: string, count: number): void {
    for (const path of this.stamps) writeDurably(path, `${id} ${count}`, 0o600);
  }

  /** Declares that the ledger describes the data. */
  claim(ledger: Ledger): void {
    const old = this.ledger();
    // A crash must not leave an old ledger with a new stamp, nor the first ledger without one.
    const data = this.data(old);
    if (!old) this.restamp();
    else if (!data?.isStamped || data.isReplaced) this.disown();
    putStandbySignal(this.layout);
    this.store(ledger);
    if (!this.stamp()) this.restamp();
  }

  restamp = (): void => this.writeStamp(randomUUID(), 0);

  disown(): void {
    rmSync(this.stamps[1], { force: true });
    syncDirectory(this.home);
  }

  space(): 'ample' | 'low' | 'full' {
    const directories = [dirname(this.home), join(this.layout.datadir, 'pg_wal')].filter((path) => existsSync(path));
    const disks = directories.map((path) => statfsSync(path));
    if (disks.some(({ bavail, bsize }) => bavail * bsize < FULL_BYTES)) return 'full';
    const isLow = disks.some(
      ({ bavail, blocks, bsize }) =>
        bavail * bsize < Math.max(LOW_SPACE.least, Math.min(LOW_SPACE.most, blocks * bsize * LOW_SPACE.share)),
    );
    return isLow ? 'low' : 'ample';
  }
}
