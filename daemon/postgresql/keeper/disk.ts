/** A node's ledger, and the stamp that ties it to the data directory. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, statfsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readIfPresent } from '../../../lib/os/fs/read.js';
import { syncDirectory, writeDurably } from '../../../lib/os/fs/write.js';
import type { Data, Ledger } from '../core/view.js';
import { homeOf, type Layout } from '../layout.js';
import { hasStandbySignal } from '../server/launch.js';
import { newestTimeline, readStart } from '../server/wal.js';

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
    this.ledgerFile = join(this.home, 'ledger.json');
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
    const isRestored = existsSync(join(datadir, 'backup_label')) && !ledger?.repair;
    // Only a node that has won its last term can lack the signal: its promotion has removed it.
    const isPromotedByHand = !hasStandbySignal(this.layout) && !ledger?.repair && !ledger?.wasElected;
    const isStamped = this.stamp() !== undefined && !isRestored && !isPromotedByHand;
    const database = readStart(control, 8).toString('hex');
    const wasPrimary = !ledger && existsSync(join(this.home, `was-primary-${database}`));
    return { database, timeline: newestTimeline(this.layout), isStamped, wasPrimary };
  }

  /** Records what a launch makes unrecognisable, since it makes any data a standby's. */
  beforeLaunch({ database, isStamped }: Data): void {
    if (isStamped) this.advanceStamp();
    else this.disown();
    if (!this.ledger() && !hasStandbySignal(this.layout)) writeDurably(join(this.home, `was-primary-${database}`), '');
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
    if (!old) this.restamp();
    else if (!this.data(old)?.isStamped) this.disown();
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
