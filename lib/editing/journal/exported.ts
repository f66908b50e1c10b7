/** Finds the configuration that a CIB file was exported from, so that a push can merge it. */
import { tryOrUndefined } from '../../../cib/result/error.js';
import { parseLocalTime } from '../../../cib/time/wall-clock.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import { mergeConfigurations } from '../workspace/merge.js';
import { configurationAt, entriesAfter, type Journal, revisionOf, versionsAround } from './past.js';

const RECORD = / \(exported at (\d+\.\d+)\)$/;

/** Records the revision in `update-client`. Edits of a file keep that attribute, and the cluster overwrites it. */
export const withRecordedBase = (text: string): string =>
  text.replace(/^<cib [^>]*>/, (root) => {
    const revision = ['admin_epoch', 'epoch'].map((name) => new RegExp(` ${name}="(\\d+)"`).exec(root)?.[1] ?? 0);
    const record = (_: string, client: string): string =>
      ` update-client="${client.replace(RECORD, '')} (exported at ${revision.join('.')})"`;
    return root.replace(/ update-client="([^"]*)"/, record);
  });

const ROOT_RECORD = /<!-- exported from (<cib [^>]*>) -->/;
const OF_LAST_CHANGE = ['admin_epoch', 'epoch', 'cib-last-written', 'update-origin', 'update-client'];

/** A section has no attribute for the record. A comment after it is no part of the section, and so is never pushed. */
export function withRecordedRoot(section: string, root: Element): string {
  const record = new Element(
    'cib',
    Object.fromEntries(root.attributes().filter(([name]) => OF_LAST_CHANGE.includes(name))),
  );
  // A comment must not contain two hyphens in a row.
  return `${section}<!-- exported from ${withRecordedBase(serialize(record)).replaceAll('--', '-&#45;')} -->\n`;
}

/** The root that `withRecordedRoot` has recorded. */
export function recordedRootIn(text: string): Element | undefined {
  const record = ROOT_RECORD.exec(text)?.[1];
  return record === undefined ? undefined : tryOrUndefined(() => parseXml(record));
}

/** Each node writes `cib-last-written` in its own time zone, and zones differ by multiples of this. */
const ZONE_STEP_S = 900;
const MAX_ZONE_DIFFERENCE_S = 26 * 3600;

/** The change that the file's root names as the last one. Of several in one second, the record or else the latest. */
function lastChangeIn(file: Element, entries: readonly JournalEntry[]): JournalEntry | undefined {
  const written = parseLocalTime(file.get('cib-last-written') ?? '') / 1000;
  const author = file.get('update-client') ?? '';
  const recorded = RECORD.exec(author)?.[1];
  return entries.findLast(({ time, client, node, to }) => {
    const difference = Math.abs(Math.floor(time / 1000) - written);
    const isAtTime = difference % ZONE_STEP_S === 0 && difference <= MAX_ZONE_DIFFERENCE_S;
    if (!isAtTime || client !== author.replace(RECORD, '') || node !== file.get('update-origin')) return false;
    return recorded ? recorded === `${to.adminEpoch}.${to.epoch}` : to.epoch <= Number(file.get('epoch'));
  });
}

/**
 * @param name under which the journal has the earlier pushes of this file, which are part of its base
 * @returns undefined if the journal does not identify the base
 */
export async function baseOfExport(journal: Journal, file: Element, name: string): Promise<Element | undefined> {
  const last = lastChangeIn(file, journal.entries);
  let base = last && tryOrUndefined(() => configurationAt(journal, revisionOf(last.to)));
  if (!last || !base) return undefined;
  for (const push of entriesAfter(journal, revisionOf(last.to)).filter(({ shadow }) => shadow === name)) {
    const { before, after } = versionsAround(journal, push);
    base = (await mergeConfigurations({ base: before, cib: after }, { cib: base }, 'mine')).cib;
  }
  return base;
}
