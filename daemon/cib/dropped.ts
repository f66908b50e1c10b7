import { type DroppedChange, droppedChangeId, isResolved, publishRequest } from '../../cib/document/dropped.js';
import type { Request } from '../../cib/operations/request.js';
import type { Element } from '../../cib/xml/element.js';
import { replaceFile } from '../host/fs/files.js';
import { type JournalEntry, type Lineage, verbOf } from './store/entry.js';
import { versionText } from './store/record.js';
import type { WriterOptions } from './writer.js';

const FILE = 'dropped-changes';
/** The newest are kept. */
export const MAX_DROPPED_CHANGES = 100;
const ORIGIN = { user: 'root', client: 'pacemaker-based' };

const idOf = ({ to, time }: JournalEntry): string => droppedChangeId(versionText(to), time);

/** Whether a CIB has configuration changes that the one replacing it lacks. */
export const hasDiverged = (own: Lineage, winner: Lineage): boolean =>
  Object.entries(own.lastChanges).some(([node, sequence]) => sequence > (winner.lastChanges[node] ?? 0));

/** The changes of a history that are in effect at its end, but not in the CIB that replaces it. */
function droppedFrom(history: readonly JournalEntry[], winner: Lineage): JournalEntry[] {
  return history.filter(({ node, client, lineage }, at) => {
    // The daemons repeat their own changes as needed.
    if (node === undefined || !lineage || client.startsWith('pacemaker-')) return false;
    const includesIt = (other?: Lineage) => (other?.lastChanges[node] ?? 0) >= (lineage.lastChanges[node] ?? 0);
    return !includesIt(winner) && history.slice(at + 1).every((later) => includesIt(later.lineage));
  });
}

const noticeOf = (entry: JournalEntry): DroppedChange => ({
  id: idOf(entry),
  revision: versionText(entry.to),
  time: new Date(entry.time).toISOString().replace(/\.\d+/, ''),
  node: entry.node ?? '',
  user: entry.user,
  command: verbOf(entry.command) || entry.client,
});

/**
 * The changes that this node lost in merges. They are kept on disk, and announced in the status section, until an
 * operator redoes or dismisses them.
 */
export class DroppedChanges {
  entries: readonly JournalEntry[] = [];
  /** What the file holds. */
  private saved = this.entries;

  constructor(private readonly host: Pick<WriterOptions, 'files' | 'directory' | 'log'>) {}

  async load(): Promise<void> {
    const { files, directory, log } = this.host;
    if (!(await files.list(directory)).includes(FILE)) return;
    try {
      const entries: JournalEntry[] = JSON.parse((await files.read(`${directory}/${FILE}`)).toString());
      for (const entry of entries) noticeOf(entry);
      this.entries = entries;
      this.saved = entries;
    } catch (error) {
      log('error', `Ignoring damaged file ${directory}/${FILE}: ${(error as Error).message}`);
    }
  }

  /** @param history the configuration changes up to the moment at which `winner` replaces this node's CIB */
  add(history: readonly JournalEntry[], winner: Lineage): void {
    const known = new Set(this.entries.map(idOf));
    const added = droppedFrom(history, winner).filter((entry) => !known.has(idOf(entry)));
    if (added.length === 0) return;
    for (const { revision, command, user, node } of added.map(noticeOf)) {
      this.host.log('warning', `Merge dropped configuration change ${revision}: ${command} (${user} on ${node})`);
    }
    this.entries = [...this.entries, ...added].slice(-MAX_DROPPED_CHANGES);
  }

  /** Forget resolved changes. @returns the request that announces those which the status section lacks */
  reconcile(notices: readonly Element[]): Request | undefined {
    const resolved = new Set(notices.filter(isResolved).map(({ id }) => id));
    const open = this.entries.filter((entry) => !resolved.has(idOf(entry)));
    if (open.length < this.entries.length) this.entries = open;
    const announced = new Set(notices.map(({ id }) => id));
    const missing = open.filter((entry) => !announced.has(idOf(entry)));
    return missing.length === 0 ? undefined : { ...publishRequest(missing.map(noticeOf)), origin: ORIGIN };
  }

  get isSaved(): boolean {
    return this.saved === this.entries;
  }

  /** After a failure `isSaved` stays false, for the caller to retry. */
  async save(): Promise<void> {
    if (this.isSaved) return;
    const { files, directory, log } = this.host;
    const { entries } = this;
    try {
      if (entries.length === 0) await files.remove(`${directory}/${FILE}`);
      else await replaceFile(files, `${directory}/${FILE}`, [Buffer.from(JSON.stringify(entries))]);
      await files.syncDirectory(directory);
      this.saved = entries;
    } catch (error) {
      log('debug', `Could not write ${directory}/${FILE}: ${(error as Error).message}`);
    }
  }
}
