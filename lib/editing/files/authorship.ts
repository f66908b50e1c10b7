/** Tells an operator's stop, ban, standby or maintenance mode from one that a file has written. */
import { canonicalValue } from '../../../cib/merge/equivalence.js';
import { isTemporary, withoutHolds } from '../../../cib/merge/holds.js';
import { isRelocation } from '../../../cib/references/relocation.js';
import type { Element } from '../../../cib/xml/element.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import type { Journal } from '../journal/past.js';
import { type Step, stepsBack, valuesOf } from './values.js';
import { APPLY_TAG, hasTag, isApply, placeIn } from './writers.js';

/** An element is a pair of the configuration or of the files, or the constraint of a move or ban. */
export interface Authorship {
  /** Whether its value is in the configuration because a file has stated it. */
  isFromFile(element: Element): boolean;
  /** Whether the files of the last `apply` certainly did not state its value. */
  isNew(pair: Element): boolean;
}

export const NO_AUTHORSHIP: Authorship = { isFromFile: () => false, isNew: () => false };

type States = ReadonlyMap<string, string>;

function keyOf(element: Element): string {
  if (element.name !== 'nvpair') return element.id ?? '';
  const owner = element.parent?.parent;
  return [owner?.name, owner?.id, element.parent?.name, element.get('name')].join(' ');
}

const stateOf = (element: Element): string =>
  element.name === 'nvpair' ? (canonicalValue(element, 'value') ?? '') : JSON.stringify([...valuesOf(element)]);

/**
 * @param names those of the settings that operators switch
 * @param place that of the files
 * @param method a load trusts only the earlier writes of the same file
 */
export function authorshipIn(
  journal: Journal,
  names: readonly string[],
  place: string,
  method: 'apply' | 'load',
): Authorship {
  const isState = (element: Element): boolean =>
    element.name === 'nvpair'
      ? names.includes(element.get('name') ?? '')
      : element.name === 'rsc_location' && isRelocation(element);
  const read = (cib: Element): States =>
    new Map([...withoutHolds(cib, isTemporary).walk()].filter(isState).map((each) => [keyOf(each), stateOf(each)]));
  const words = [...names, 'cli-'];
  const mayTouch = ({ patch, undo = '' }: JournalEntry): boolean =>
    words.some((word) => patch.includes(word) || undo.includes(word));
  let known: Step<States>[] | undefined;
  /** Newest first. */
  const steps = (): Step<States>[] => {
    known ??= [...stepsBack(journal, read, mayTouch)];
    return known;
  };
  const lastChangeOf = (key: string): number =>
    steps().findIndex(({ before, after }) => before.get(key) !== after.get(key));
  const isHere = ({ shadow = '' }: JournalEntry): boolean => placeIn(shadow) === place;
  return {
    isFromFile(element) {
      const { entry, after } = steps()[lastChangeOf(keyOf(element))] ?? {};
      if (!entry || after?.get(keyOf(element)) !== stateOf(element)) return false;
      return isApply(entry) || (method === 'load' && isHere(entry));
    },
    isNew(pair) {
      const key = keyOf(pair);
      const isCandidate = ({ entry }: Step<States>): boolean => hasTag(entry, APPLY_TAG);
      if (!steps().some(isCandidate)) return false;
      // Other files may not cover the object, so without an `apply` of the same ones, the whole history counts.
      const last = steps().findIndex((step) => isCandidate(step) && isHere(step.entry));
      const since =
        last < 0
          ? steps().flatMap(({ before, after }) => [before, after])
          : steps()
              .slice(0, last + 1)
              .map(({ after }) => after);
      return since.every((states) => states.get(key) !== stateOf(pair));
    },
  };
}
