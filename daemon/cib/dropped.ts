/** The changes that this node lost in merges. */
import { DROPPED_CHANGE, type DroppedChange, droppedChangeId } from '../../cib/document/dropped.js';
import { noticeTime } from '../../cib/document/notices.js';
import { Element } from '../../cib/xml/element.js';
import { type JournalEntry, type Lineage, verbOf } from '../../lib/store/entry.js';
import { versionText } from '../../lib/store/record.js';
import type { NoticeKind } from './notice-file.js';

/** Whether the local CIB has configuration changes that the winning CIB lacks. */
export const hasDiverged = (own: Lineage, winner: Lineage): boolean =>
  Object.entries(own.lastChanges).some(([node, sequence]) => sequence > (winner.lastChanges[node] ?? 0));

/** The journal entries that are still in effect locally but are missing from the winning CIB. */
export function droppedFrom(history: readonly JournalEntry[], winner: Lineage): JournalEntry[] {
  return history.filter(({ node, client, lineage }, at) => {
    // The daemons repeat their own changes as needed.
    if (node === undefined || !lineage || client.startsWith('pacemaker-')) return false;
    const includesChange = (other?: Lineage) => (other?.lastChanges[node] ?? 0) >= (lineage.lastChanges[node] ?? 0);
    return !includesChange(winner) && history.slice(at + 1).every((later) => includesChange(later.lineage));
  });
}

const changeOf = (entry: JournalEntry): DroppedChange => ({
  id: droppedChangeId(versionText(entry.to), entry.time),
  revision: versionText(entry.to),
  time: noticeTime(entry.time),
  node: entry.node ?? '',
  user: entry.user,
  command: verbOf(entry.command) || entry.client,
});

export function droppedMessage(entry: JournalEntry): string {
  const { revision, command, user, node } = changeOf(entry);
  return `Merge dropped configuration change ${revision}: ${command} (${user} on ${node})`;
}

export const DROPPED_CHANGES: NoticeKind<JournalEntry> = {
  file: 'dropped-changes',
  name: DROPPED_CHANGE,
  noticeOf: (entry) => new Element(DROPPED_CHANGE, { ...changeOf(entry) }),
};
