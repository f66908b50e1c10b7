/** A journal made from the CIBs that Pacemaker archives. It writes them asynchronously, and can skip revisions. */

import { join } from 'node:path';
import { clientOf } from '../../../cib/document/release.js';
import { isPrivileged, type Version } from '../../../cib/operations/request.js';
import { parseRevision } from '../../../cib/operations/revision.js';
import { diff } from '../../../cib/patch/diff.js';
import { writePatchset } from '../../../cib/patch/patchset.js';
import { CibError, fromFileError } from '../../../cib/result/error.js';
import { backupsNewestFirst, CIB_DIRECTORY, CIB_FILE, readSeries, SERIES_FILE } from '../../../cib/store/disk.js';
import { parseLocalTime } from '../../../cib/time/wall-clock.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { clusterNode } from '../../os/cluster-node.js';
import { nodeText } from '../../os/node-files.js';
import type { HistoryRange, JournalEntry } from '../cib/client.js';

interface Revision {
  readonly version: Version;
  /** Parses the file on demand, because most requests need only a few revisions. */
  load(): Element;
}

const compare = (a: Version, b: Version): number => a.adminEpoch - b.adminEpoch || a.epoch - b.epoch;

const readVersion = (root: Element): Version => ({
  adminEpoch: Number(root.get('admin_epoch') ?? 0),
  epoch: Number(root.get('epoch') ?? 0),
  numUpdates: 0,
});

function readRevision(file: string): Revision[] {
  let text: string;
  try {
    text = clusterNode.read(file).toString();
  } catch (error) {
    // Pacemaker is replacing it.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
  const tag = /<cib [^>]*>/.exec(text)?.[0];
  return tag ? [{ version: readVersion(parseXml(`${tag}</cib>`)), load: () => parseXml(text) }] : [];
}

/** Newest first, in the order in which they were written. */
function readArchive(directory: string): Revision[] {
  try {
    const next = readSeries(nodeText(join(directory, SERIES_FILE)) ?? '');
    const names = [CIB_FILE, ...backupsNewestFirst(clusterNode.list(directory), next)];
    return names.flatMap((name) => readRevision(join(directory, name)));
  } catch (error) {
    throw fromFileError(error);
  }
}

/** Must precede `archivedChanges`. The pattern leaves out signatures. */
export const loadArchive = (): Promise<void> => clusterNode.load(CIB_DIRECTORY, 'cib*[!g]');

/** @throws CibError `EACCES` for a user whom ACLs may restrict */
export function archivedChanges(
  current: Element,
  range: HistoryRange,
  user: string | undefined,
  directory = CIB_DIRECTORY,
): JournalEntry[] {
  if (!isPrivileged(user)) throw new CibError('EACCES');
  const revisions: Revision[] = [{ version: readVersion(current), load: () => current }];
  // After an earlier cib.xml was put back, the archive also has abandoned revisions, whose epochs repeat.
  for (const each of readArchive(directory))
    if (compare(each.version, (revisions[0] as Revision).version) < 0) revisions.unshift(each);
  const { adminEpoch, epoch } = parseRevision(range.since ?? '');
  const next = revisions.findIndex(({ version }) => compare(version, { adminEpoch, epoch, numUpdates: 0 }) > 0);
  if (next < 0) return [];
  const first = Math.max(0, next - 1, revisions.length - 1 - (range.last ?? Infinity));
  const cibs = revisions.slice(first).map(({ load }) => load());
  return cibs.slice(1).map((after, at) => entryOf(cibs[at] as Element, after));
}

function patchBetween(before: Element, after: Element): string {
  const configurationOnly = (cib: Element): Element => {
    const root = new Element('cib');
    root.children.push(...cib.elements('configuration'));
    return root;
  };
  return serialize(writePatchset(diff(configurationOnly(before), configurationOnly(after), { exact: true })));
}

function entryOf(before: Element, after: Element): JournalEntry {
  const from = readVersion(before);
  const to = readVersion(after);
  const missing = from.adminEpoch === to.adminEpoch ? to.epoch - from.epoch - 1 : 0;
  const node = after.get('update-origin');
  return {
    time: parseLocalTime(after.get('cib-last-written') ?? '') || 0,
    user: after.get('update-user') ?? '',
    client: clientOf(after),
    ...(node !== undefined && { node }),
    ...(missing > 0 && {
      revisions: missing + 1,
      comment: `includes ${missing} earlier revision(s) missing from Pacemaker's archive`,
    }),
    from,
    to,
    patch: patchBetween(before, after),
    undo: patchBetween(after, before),
  };
}
