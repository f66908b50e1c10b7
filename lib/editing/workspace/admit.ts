/** Fits statements to the configuration that they enter, whether they were typed, loaded or edited. */

import { ownId, retarget, targetsOf } from '../../../cib/references/names.js';
import { CibError, errorsIn } from '../../../cib/result/error.js';
import { versionOf } from '../../../cib/schema/versions.js';
import { isGeneratedCloneId, otherCloneId } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { completeIntervals } from '../../agents/advise.js';
import { isOptions } from '../objects/competing-sets.js';
import type { ConfiguredObject, DraftObject, PlacedDraft } from '../objects/configured.js';
import { reserveIds } from '../objects/identity.js';
import { ALERT, CLONE, LOCATION, MASTER, NODE } from '../objects/kinds.js';
import type { ConfigurationEditor } from './configuration.js';
import { draftsByKey, existingOf, keyOf, placeOf, type Refuse } from './drafts.js';
import { restoreSecrets } from './hidden.js';
import { hasFormerParts, numberParts } from './location-parts.js';
import { modernized } from './modern.js';
import type { Remark } from './remove.js';

export interface Admission {
  readonly configuration: ConfigurationEditor;
  /** The objects that the text covers. */
  readonly part: readonly ConfiguredObject[];
  /** The text was just printed from this configuration. */
  readonly isFresh: boolean;
  readonly remark: Remark;
  /** Receives a warning for each retired property. */
  readonly warn: Remark;
  readonly refuse: Refuse;
}

/** @returns one draft for each object, by key; and the objects that the drafts replace under another id */
export function admit(
  admission: Admission,
  written: readonly PlacedDraft[],
): { stated: Map<string, PlacedDraft>; superseded: ConfiguredObject[] } {
  const { configuration, part, refuse } = admission;
  for (const { kind, element } of written) {
    // Node names are case-insensitive.
    const known = kind === NODE && !element.has('id') && configuration.nodeName(element.get('uname') ?? '');
    if (known) element.set('uname', known);
  }
  const { modern, superseded } = convertToSchema(admission, written);
  const stated = draftsByKey(admission, modern);
  const needsValues = Number(versionOf(configuration.cib.get('validate-with'))) >= 4;
  const goneAlerts = part.filter((object) => object.kind === ALERT && !stated.has(keyOf(object)));
  for (const draft of stated.values()) {
    const { kind, element, isUnchanged } = draft;
    if (isUnchanged) continue;
    attempt(draft, refuse, () => restoreSecrets(configuration, element, kind));
    if (needsValues) attempt(draft, refuse, () => checkValues(draft));
    completeIntervals(element);
    if (kind === ALERT) dropTakenIds(configuration, element, [existingOf(configuration, draft), ...goneAlerts]);
    reserveIds(element, configuration.ids);
  }
  resolveCloneIds(admission, [...stated.values()]);
  return { stated, superseded };
}

/** Point references to `ID-clone` or `ID-master` at the existing or stated clone, unless the text defines that id or drops the clone. */
function resolveCloneIds({ configuration, part }: Admission, drafts: readonly PlacedDraft[]): void {
  const isDefined = (id: string): boolean => drafts.some(({ element }) => element.some((each) => ownId(each) === id));
  const clones = drafts.flatMap(({ kind, element }) => (kind === CLONE || kind === MASTER ? element : []));
  const actualId = (name: string): string =>
    (!configuration.ids.has(name) && otherCloneId(clones, name)) || configuration.actualId(name);
  const visit = (element: Element): void => {
    for (const name of targetsOf(element).filter(isGeneratedCloneId)) {
      const id = actualId(name);
      if (id === name || isDefined(name)) continue;
      if (isDefined(id) || !part.some((object) => object.id === id)) retarget(element, name, id);
    }
    for (const child of element.children) if (child.kind === 'element') visit(child);
  };
  for (const { element, isUnchanged } of drafts) if (!isUnchanged) visit(element);
}

function convertToSchema(
  { configuration, part, remark, warn, refuse }: Admission,
  written: readonly PlacedDraft[],
): { modern: PlacedDraft[]; superseded: ConfiguredObject[] } {
  const superseded: ConfiguredObject[] = [];
  const ids = new Set(written.map(({ element }) => element.id));
  const modern = written.flatMap((draft) => {
    const parts = draft.isUnchanged ? [draft] : modernized(draft, configuration.cib.get('validate-with'), warn);
    if (parts.length > 1) {
      const former = attempt(draft, refuse, () => numberParts(configuration, draft.element, parts, ids));
      if (!former) return [];
      for (const object of former) superseded.push(object);
      const [oldIds, newIds] = [former, parts].map((list) => list.map(({ element }) => element.id).join(' '));
      if (oldIds !== newIds)
        remark(`location:${draft.element.id} is stored as ${newIds}${oldIds && ` instead of ${oldIds}`}`);
    } else if (draft.kind === LOCATION && part.length === 0 && hasFormerParts(configuration, draft.element)) {
      const { id } = draft.element;
      remark(`${id}-1 and ${id}-2 still apply: delete them if location:${id} replaces them`);
    }
    return parts;
  });
  return { modern, superseded };
}

/** From schema 4.0, every attribute has a value. The schema's own error names neither the word nor the line. */
function checkValues({ kind, element }: DraftObject): void {
  for (const pair of element.walk()) {
    const name = pair.name === 'nvpair' && !pair.has('value') && !pair.has('id-ref') && pair.get('name');
    if (!name) continue;
    const asId = isOptions(kind) ? `, or '${name}:' as the id of the set` : '';
    throw new CibError('EINVAL', `${kind.name}: '${name}' has no value: expected ${name}=<value>${asId}`, {
      word: name,
    });
  }
}

/**
 * The parser derives the ids of recipients from their alert's id, and a renamed alert keeps the ones that it had.
 * @param replaced the alerts whose ids become free
 */
function dropTakenIds(
  { ids }: ConfigurationEditor,
  alert: Element,
  replaced: readonly (ConfiguredObject | undefined)[],
): void {
  for (const recipient of alert.elements('recipient')) {
    const { id = '' } = recipient;
    const isTaken = ids.has(id) && !replaced.some((each) => each?.element.child('recipient', id));
    if (isTaken && id.startsWith(`${alert.id}-recipient-`)) recipient.unset('id');
  }
}

/** Run an action on a statement, and refuse the statement with each of its errors. */
export function attempt<T>(draft: PlacedDraft, refuse: Refuse, action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    for (const each of errorsIn(error)) refuse(withPlace(each, draft), draft);
    return undefined;
  }
}

/** A typed statement has line 0. */
const withPlace = (error: CibError, draft: PlacedDraft): CibError =>
  draft.line === 0 || error.place.line !== undefined
    ? error
    : new CibError(error.code, error.message, { ...error.place, ...placeOf(draft) }, error.details);
