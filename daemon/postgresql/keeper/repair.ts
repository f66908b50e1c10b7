/** Rewinds or copies the database. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, realpathSync, renameSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { listDirectory, readIfReadable } from '../../../lib/os/fs/read.js';
import { syncDirectory } from '../../../lib/os/fs/write.js';
import { systemClock } from '../../../lib/os/time/clock.js';
import type { Repair } from '../core/step.js';
import { tablespaceProblem } from '../layout.js';
import type { Settings } from '../run-files.js';
import { putStandbySignal } from '../server/launch.js';
import type { ServerLog } from '../server/log.js';
import { connectionString, slotName } from '../server/names.js';
import { askServer, runProgram } from '../server/programs.js';
import { oldestWal, saveWalFrom, tailOfWal } from '../server/wal.js';
import { type Disk, freeBytes } from './disk.js';
import { copyOwn, moveBack, moveOut } from './own-files.js';

export interface Workplace {
  readonly settings: Settings;
  readonly passfile: string;
  readonly disk: Disk;
  readonly log: ServerLog;
}

/** Stops the server. It keeps running if the repair cannot begin. */
export type Halt = () => Promise<void>;

/** Beyond the size of the databases, for WAL. */
const SPARE_BYTES = 128 * 2 ** 20;
/** A primary that has not granted pg_read_all_stats yet shows only the databases that admit the role. */
const SIZE = `SELECT coalesce(sum(pg_database_size(oid)), 0) FROM pg_database
  WHERE pg_has_role('pg_read_all_stats', 'USAGE') OR has_database_privilege(oid, 'CONNECT')`;

const timestamp = (): string => new Date(systemClock.now()).toISOString().replaceAll(/[-:.]/g, '');
const mib = (bytes: number): string => `${Math.ceil(bytes / 2 ** 20)} MiB`;

const sourceOf = ({ passfile }: Workplace, { office }: Pick<Repair, 'office'>): string =>
  connectionString(office, passfile, 'metronome repair');

const shelterOf = ({ home }: Disk): string => join(home, 'own');

const ask = (place: Workplace, repair: Pick<Repair, 'office'>, sql: string): Promise<string> =>
  askServer(place.settings.layout, sourceOf(place, repair), sql);

/** The slot exists only as long as the server is the primary of that term. */
async function checkTerm(place: Workplace, repair: Repair): Promise<void> {
  const slot = slotName(place.settings.node, repair.office.term);
  if ((await ask(place, repair, `SELECT count(*) FROM pg_replication_slots WHERE slot_name = '${slot}'`)) !== '1')
    throw new Error(`${repair.office.host} is no longer the primary`);
}

async function rewind(place: Workplace, repair: Repair & { kind: 'rewind' }, halt: Halt): Promise<void> {
  const { disk, log } = place;
  const { layout } = place.settings;
  await checkTerm(place, repair);
  await halt();
  // Checkpoints have removed a part of the WAL that only this node had, so only its database still has those writes.
  if (oldestWal(layout) > repair.fork) return copyAndKeep(place, repair, halt);
  const saved = join(disk.home, `wal-${timestamp()}`);
  try {
    await saveWalFrom(layout, repair.fork, saved);
  } catch (error) {
    await rm(saved, { recursive: true, force: true });
    throw error;
  }
  log.write(`the WAL that only this node had is in ${saved}`);
  disk.store({ ...repair.before, repair: 'damaged' });
  const args = ['--no-ensure-shutdown', '--target-pgdata', layout.datadir, '--source-server', sourceOf(place, repair)];
  try {
    moveOut(layout.datadir, shelterOf(disk));
    const { stderr } = await runProgram(layout, 'pg_rewind', args);
    if (stderr.includes('no rewind required')) throw new Error('pg_rewind found no fork');
    await checkTerm(place, repair);
  } finally {
    // pg_rewind has brought the primary's stamp.
    disk.restamp();
    await moveBack(shelterOf(disk), layout.datadir);
  }
  putStandbySignal(layout);
  disk.store(repair.ledger);
}

/** The directory that pg_wal links to. */
function walLinkOf(datadir: string): string | undefined {
  const path = join(datadir, 'pg_wal');
  return existsSync(path) && lstatSync(path).isSymbolicLink() ? realpathSync(path) : undefined;
}

async function removeDatabase(datadir: string): Promise<void> {
  for (const path of [walLinkOf(datadir) ?? [], datadir].flat()) await rm(path, { recursive: true, force: true });
}

async function move(from: string, to: string): Promise<void> {
  try {
    renameSync(from, to);
  } catch (error) {
    // An overlay file system cannot rename a directory of its image.
    if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
    await promisify(execFile)('sh', ['-ec', 'cp -a "$0" "$1"; sync -f "$1"; rm -r "$0"', from, to]);
  }
}

/** @throws if a copy could not be made */
export async function checkCopy(place: Workplace, repair: Pick<Repair, 'office'>): Promise<void> {
  const { disk, settings } = place;
  const problem = tablespaceProblem(settings.layout);
  if (problem) throw new Error(problem);
  const needed = Number(await ask(place, repair, SIZE)) + SPARE_BYTES;
  const free = freeBytes(disk.home);
  if (free < needed) throw new Error(`a copy needs ${mib(needed)}, but ${disk.home} has ${mib(free)} free`);
}

const versionIn = (datadir: string): string | undefined => readIfReadable(join(datadir, 'PG_VERSION'));

async function copy(place: Workplace, repair: Repair & { kind: 'copy' }, halt: Halt): Promise<void> {
  const { disk, log, settings } = place;
  const { layout } = settings;
  const { datadir } = layout;
  const fresh = join(disk.home, 'copy');
  await removeDatabase(fresh);
  await checkCopy(place, repair);
  await halt();
  const wal = walLinkOf(datadir)?.replace(/(?:\.\d{8}T\d+Z)?$/, `.${timestamp()}`);
  const options = ['--no-password', '--no-manifest', '--checkpoint=fast', ...(wal ? ['--waldir', wal] : [])];
  const source = ['--dbname', sourceOf(place, repair), '--slot', slotName(settings.node, repair.office.term)];
  await runProgram(layout, 'pg_basebackup', [...options, ...source, '--pgdata', fresh]);
  putStandbySignal({ ...layout, datadir: fresh });
  // A rewind may have been interrupted.
  if (existsSync(datadir)) await moveBack(shelterOf(disk), datadir);
  // A node's first copy brings it the primary's settings.
  if (disk.ledger()?.database === repair.ledger.database && versionIn(datadir) === versionIn(fresh)) {
    await copyOwn(datadir, fresh);
    await promisify(execFile)('sync', ['-f', fresh]);
  }
  disk.disown();
  const old = join(disk.home, `data-${timestamp()}`);
  if (listDirectory(datadir).length > 0) await move(datadir, old);
  renameSync(fresh, datadir);
  for (const directory of [disk.home, dirname(datadir)]) syncDirectory(directory);
  disk.claim(repair.ledger);
  if (!repair.keepsOld) await removeDatabase(old);
  else if (existsSync(old)) log.write(`the previous data directory is now ${old}`);
}

function copyAndKeep(place: Workplace, repair: Repair, halt: Halt): Promise<void> {
  place.log.write('copy');
  return copy(place, { ...repair, kind: 'copy', keepsOld: true }, halt);
}

async function hasSameWal(place: Workplace, repair: Repair & { kind: 'join' }): Promise<boolean> {
  const tail = tailOfWal(place.settings.layout, repair.lsn);
  if (!tail) return false;
  // With archiving, a promotion renames the old timeline's last segment.
  const reads = ['', '.partial'].map(
    (end) => `pg_read_binary_file('pg_wal/${tail.name}${end}', 0, ${tail.bytes.length}, true)`,
  );
  const digest = await ask(place, repair, `SELECT encode(sha256(coalesce(${reads.join(', ')})), 'hex')`);
  return digest === createHash('sha256').update(tail.bytes).digest('hex');
}

export async function runRepair(place: Workplace, repair: Repair, halt: Halt): Promise<void> {
  if (repair.kind === 'rewind') return rewind(place, repair, halt);
  if (repair.kind === 'copy') return copy(place, repair, halt);
  if (await hasSameWal(place, repair)) return place.disk.claim(repair.ledger);
  return copyAndKeep(place, repair, halt);
}
