/** Turns the replacement of the configuration, or of a part, by an XML file into edits that keep later changes. */
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { withoutStaleHolds, withoutTemporaries } from '../../../cib/merge/holds.js';
import type { ChangeOrigin, Request } from '../../../cib/operations/request.js';
import { versionOf } from '../../../cib/patch/patchset.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { revisionIn } from '../journal/past.js';
import { objectsOf } from '../objects/configured.js';
import { PRIMITIVE } from '../objects/kinds.js';
import { byRequest, replacing } from '../transaction/change.js';
import type { Edits } from '../workspace/merge.js';
import { editable } from '../workspace/write.js';
import { baseOfFile, type FileBase } from './base.js';
import { claimOf } from './claims.js';
import { journalFor } from './history.js';
import type { Mark } from './mark.js';
import { noteOf } from './origins.js';
import { authorOfFile, reloadOf } from './reload.js';
import { NO_REVERTS, type Reverts, revertsOf } from './reverts.js';

export interface PushedFile {
  /** As messages call it. */
  readonly name: string;
  readonly place: string | undefined;
  readonly mark: Mark | undefined;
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
  /** For a request that is sent as it is. */
  readonly origin: ChangeOrigin;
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

const hasResources = (cib: Element): boolean => objectsOf(cib).some(({ kind }) => kind === PRIMITIVE);

/** @returns undefined if the CIB has no history that the user may read */
export async function pushOf(client: CibClient, file: PushedFile, now: () => Date): Promise<Push | undefined> {
  const { request, name, mark, place, exported } = file;
  const root = request.input?.name === 'cib' ? request.input : undefined;
  const journal = await journalFor(client, { mark, root });
  if (!journal) return undefined;
  const current = journal.cib;
  const rule = versionRule(request, current);
  const unbased: ChangeOrigin = { kind: 'load', method: 'push', place };
  if (rule === 'refused') return { edits: undefined, origin: unbased, reverts: NO_REVERTS };
  const overwrites = file.overwrites || rule === 'wins';
  // Pacemaker's rule protects later changes only from a CIB that has not raised its epoch.
  const judged =
    !overwrites && isWhole(request) && Number(root?.get('epoch')) > Number(current.get('epoch')) ? current : undefined;
  const result = await replaced(current, request, now);
  const replacement = result && { base: current, cib: withoutStaleHolds(result, current) };
  const asItIs = (origin: ChangeOrigin, base?: Element): Push => ({
    edits: replacement && !isWhole(request) ? claimed(replacement, origin) : undefined,
    origin,
    // A file that brings resources to a cluster without any is meant to revert an erase.
    reverts:
      replacement && (hasResources(current) || !hasResources(replacement.cib))
        ? revertsOf(journal, { name, place, cib: replacement.cib, base })
        : NO_REVERTS,
    judged,
  });
  const base: Partial<FileBase> | undefined = exported
    ? { cib: editable(exported, withoutTemporaries(exported)) }
    : baseOfFile(journal, { mark, root });
  if (!base?.cib) return asItIs(unbased);
  const origin = { ...unbased, base: base.id };
  const reload = await reloadOf(journal, base.cib, authorOfFile(origin, mark !== undefined));
  const mine = await replaced(reload.base, request, now);
  if (!mine) return asItIs(unbased);
  const cib = withoutTemporaries(mine);
  const isBackup = !reload.wasLoaded && isSameConfiguration(reload.base, cib);
  const restore: ChangeOrigin = { ...unbased, method: 'restore' };
  if (overwrites) return asItIs(isBackup ? restore : origin, base.cib);
  const ruling = reload.ruling(cib);
  if (replacement && !ruling && !overwritesLater(reload.base, replacement, cib))
    return { edits: claimed(replacement, origin), origin, reverts: NO_REVERTS, judged };
  const since = revisionIn(base.cib);
  if (isBackup) return { ...asItIs(restore, base.cib), later: { action: 'restore', since }, judged: undefined };
  const claims = [reload.renamed(claimOf(origin, reload.base, cib))];
  const edits = { base: reload.base, cib, ruling, shadow: noteOf(origin).shadow, claims };
  return { edits, origin, later: { action: 'merge', since }, reverts: NO_REVERTS };
}

const claimed = (edits: Edits, origin: ChangeOrigin): Edits => ({
  ...edits,
  claims: [claimOf(origin, edits.base, edits.cib)],
});
