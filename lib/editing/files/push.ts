/** Turns the replacement of the configuration, or of a part, by an XML file into edits that keep later changes. */
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { withoutStaleHolds, withoutTemporaries } from '../../../cib/merge/holds.js';
import type { Request } from '../../../cib/operations/request.js';
import { versionOf } from '../../../cib/patch/patchset.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { type Journal, revisionIn } from '../journal/past.js';
import { objectsOf } from '../objects/configured.js';
import { PRIMITIVE } from '../objects/kinds.js';
import { byRequest, replacing } from '../transaction/change.js';
import type { Edits } from '../workspace/merge.js';
import { editable } from '../workspace/write.js';
import { baseOfFile, type Exported, type FileBase, historyFor, lastChangesIn } from './base.js';
import { NO_REVERTS, type Reverts, revertsOf, revertsOfCopies } from './reverts.js';
import { fileNote } from './writers.js';

export interface PushedFile extends Omit<Exported, 'root'> {
  /** The replacement that the user has asked for. */
  readonly request: Request;
  /** Its base, if the caller has exported the file itself. */
  readonly exported?: Element | undefined;
  /** The user wants to overwrite later changes. */
  readonly overwrites?: boolean;
}

export interface Push {
  /** Undefined if the request has to be sent as it is, because it is invalid or also replaces the version. */
  readonly edits: Edits | undefined;
  /** The journal's `shadow`. */
  readonly note: string;
  /**
   * Compared with a certain base, from which the cluster has changed:
   * - `merge`: the edits are those of the file
   * - `restore`: the file has none, so the edits revert those changes
   */
  readonly later?: { readonly action: 'merge' | 'restore'; readonly since: string };
  readonly reverts: Reverts;
  /** The version that `unlessChanged` has to find, if the request is sent as it is. */
  readonly judged?: Element | undefined;
}

const isWhole = ({ section, xpath, input }: Request): boolean =>
  input?.name === 'cib' && xpath === undefined && [undefined, 'all', 'cib'].includes(section);

/** A configuration after the request; undefined if that fails. */
async function replaced(cib: Element, request: Request, now: () => Date): Promise<Element | undefined> {
  const { input } = request;
  const schema = isWhole(request) ? input?.get('validate-with') : undefined;
  if (isWhole(request) && !input?.child('configuration')) return undefined;
  const result = isWhole(request)
    ? replacing(cib, input as Element)
    : await Promise.resolve(byRequest(request, now, true)(cib, [])).catch(ignoreCibError);
  const edited = result && editable(cib, result.cib);
  return schema === undefined ? edited : edited?.set('validate-with', schema);
}

/** Pacemaker's rules refuse an older CIB, and let one with a higher `admin_epoch` win. */
function versionRule(request: Request, current: Element): 'refused' | 'wins' | undefined {
  if (!isWhole(request)) return undefined;
  const [fileAdmin, fileEpoch] = versionOf(request.input as Element, [0, 0, 0]);
  const [admin, epoch] = versionOf(current, [0, 0, 0]);
  return fileAdmin > admin ? 'wins' : fileAdmin < admin || fileEpoch < epoch ? 'refused' : undefined;
}

/** The changes that may be newer than the file. */
function sinceExport(journal: Journal, root: Element | undefined): Journal {
  const [earliest] = root ? lastChangesIn(root, journal.entries) : [];
  return earliest ? { ...journal, entries: journal.entries.slice(journal.entries.indexOf(earliest) + 1) } : journal;
}

/** Whether the part that the file replaces has changed since its base. Changes of other parts are in both results. */
function overwritesLater(base: Element, { base: current, cib }: Edits, mine: Element): boolean {
  const sections = (root: Element): Element[] => withoutTemporaries(root).child('configuration')?.elements() ?? [];
  const [was, now, then, edited] = [base, current, cib, mine].map(sections) as Element[][];
  const isSame = (name: string, left?: Element[], right?: Element[]): boolean => {
    const [a, b] = [left, right].map((each) => each?.find((section) => section.name === name));
    return a && b ? equal(a, b) : a === b;
  };
  const names = [was, now].flatMap((each = []) => each.map(({ name }) => name));
  return names.some((name) => !isSame(name, was, now) && !(isSame(name, now, then) && isSame(name, was, edited)));
}

/** @returns undefined if the CIB has no history that the user may read */
export async function pushOf(client: CibClient, file: PushedFile, now: () => Date): Promise<Push | undefined> {
  const { request, mark, place, exported } = file;
  const root = request.input?.name === 'cib' ? request.input : undefined;
  const journal = await historyFor(client, mark !== undefined || root?.has('cib-last-written') === true);
  if (!journal) return undefined;
  const current = journal.cib;
  const rule = versionRule(request, current);
  if (rule === 'refused') return { edits: undefined, note: place, reverts: NO_REVERTS };
  const overwrites = file.overwrites || rule === 'wins';
  // Pacemaker's rule protects later changes only from a CIB that has not raised its epoch.
  const judged =
    !overwrites && isWhole(request) && Number(root?.get('epoch')) > Number(current.get('epoch')) ? current : undefined;
  const given: FileBase | undefined = exported && {
    cib: editable(exported, withoutTemporaries(exported)),
    wasWritten: false,
  };
  const base = overwrites ? undefined : (given ?? (await baseOfFile(journal, { mark, root, place })));
  const mine = base && (await replaced(base.cib, request, now));
  const result = await replaced(current, request, now);
  const replacement = result && { base: current, cib: withoutStaleHolds(result, current) };
  const reverts = (): Reverts =>
    replacement && objectsOf(current).some(({ kind }) => kind === PRIMITIVE)
      ? revertsOf(sinceExport(journal, root), { ...replacement, now: now().getTime(), place })
      : NO_REVERTS;
  if (!base || !mine) {
    const found = reverts();
    const edits = isWhole(request) ? undefined : replacement;
    return { edits, note: place, reverts: { ...found, isOutdated: found.isOutdated && !overwrites }, judged };
  }
  const note = fileNote(place, mark?.id);
  const edits = { base: base.cib, cib: withoutTemporaries(mine), shadow: note };
  const ofCopies = revertsOfCopies(base, edits.cib);
  if (replacement && !overwritesLater(base.cib, replacement, edits.cib))
    return { edits: replacement, note, reverts: ofCopies, judged };
  const since = revisionIn(base.cib);
  if (base.wasWritten || !isSameConfiguration(edits.base, edits.cib))
    return { edits, note, later: { action: 'merge', since }, reverts: ofCopies };
  return {
    edits: isWhole(request) ? undefined : replacement,
    note: place,
    later: { action: 'restore', since },
    reverts: { ...reverts(), isOutdated: false },
  };
}
