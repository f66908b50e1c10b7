/** The differences between two resource histories of a node, with their fail counts. */

import { intervalOf, isFailureEntry } from '../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import type { Difference, DifferenceOf, RecordedOperation } from './difference.js';
import { attributesOf, historiesOf, restoreAttribute, restoreEntries } from './node-state.js';

export type Progress = Omit<DifferenceOf<'progress'>, 'kind'>;

const FAILURE_ATTRIBUTE = /^(?:fail-count|last-failure)-([^#]+)/;

export const isFailureAttribute = (name: string): boolean => FAILURE_ATTRIBUTE.test(name);

/** Identifies a result by the attributes that stay the same when nodes resync their history for a new DC. */
const resultOf = (entry: Element): string =>
  ['operation_key', 'transition-key', 'call-id', 'rc-code', 'op-status'].map((name) => entry.get(name)).join(' ');

const isFailure = (entry: Element): boolean => isFailureEntry(entry) && !readEntry(entry).found;

function operationOf(entry: Element, node: string): RecordedOperation {
  const { task, transition, term } = readEntry(entry);
  return { action: task, node, transition, coordinator: term };
}

/** The names of the failure attributes that differ, by resource, and whether one of them is new or higher. */
function changedCounts(before: Element, after: Element): Map<string, { names: string[]; hasRisen: boolean }> {
  const earlier = attributesOf(before);
  const later = attributesOf(after);
  const counts = new Map<string, { names: string[]; hasRisen: boolean }>();
  for (const name of new Set([...earlier.keys(), ...later.keys()])) {
    const resource = FAILURE_ATTRIBUTE.exec(name)?.[1];
    const [previous, current] = [earlier, later].map((pairs) => pairs.get(name)?.get('value') ?? '0');
    if (resource === undefined || previous === current) continue;
    const { names = [], hasRisen = false } = counts.get(resource) ?? {};
    counts.set(resource, {
      names: [...names, name],
      hasRisen: hasRisen || current === 'INFINITY' || Number(current) > Number(previous),
    });
  }
  return counts;
}

const isUnchanged = (before: Element | undefined, after: Element | undefined): boolean =>
  before !== undefined && after !== undefined && equal(before, after, true);

/** The resources that have a new start in the later history. */
export function startedResources(before: Element | undefined, after: Element): string[] {
  const earlier = historiesOf(before);
  return [...historiesOf(after)].flatMap(([resource, history]) => {
    if (isUnchanged(earlier.get(resource), history)) return [];
    const known = earlier.get(resource)?.elements('lrm_rsc_op').map(resultOf);
    const starts = history.elements('lrm_rsc_op').filter((entry) => entry.get('operation') === 'start');
    return starts.some((entry) => !known?.includes(resultOf(entry))) ? resource : [];
  });
}

/** @param started the `startedResources` of all nodes */
export function historyDifferences(node: string, before: Element, after: Element, started: ReadonlySet<string>) {
  const earlier = historiesOf(before);
  const later = historiesOf(after);
  const counts = changedCounts(before, after);
  const differences: Difference[] = [];
  const progress: Progress[] = [];
  for (const resource of new Set([...earlier.keys(), ...later.keys(), ...counts.keys()])) {
    if (!counts.has(resource) && isUnchanged(earlier.get(resource), later.get(resource))) continue;
    const [previous = [], current = []] = [earlier, later].map((histories) =>
      histories.get(resource)?.elements('lrm_rsc_op'),
    );
    const known = new Set(previous.map(resultOf));
    const added = current.filter((entry) => !known.has(resultOf(entry)));
    const removed = previous.filter(({ id }) => !current.some((entry) => entry.id === id));
    const { names = [], hasRisen = false } = counts.get(resource) ?? {};
    const undoOf =
      (entries: readonly Element[], attributes: readonly string[]): Difference['undo'] =>
      ({ cib }) => {
        for (const name of attributes) restoreAttribute(cib, node, name, before);
        restoreEntries(cib, node, resource, entries, before);
      };
    // A failed operation has an entry of its own, and a copy as the last failure.
    const failure = added.find(isFailure);
    const failed = added.filter((entry) => failure && resultOf(entry) === resultOf(failure));
    // A cleanup after a recovery has erased its stop too. The old entries alone would describe a second copy.
    const wasRecovered = started.has(resource) && names.length > 0 && !hasRisen;
    const isErased = added.length === 0 && (current.length === 0 || removed.some(isFailure));
    const erased = isErased && !wasRecovered ? removed : [];
    if (failure || hasRisen) differences.push({ kind: 'failure', node, resource, undo: undoOf(failed, names) });
    if (erased.length > 0 || (names.length > 0 && !hasRisen)) {
      const cleared = hasRisen ? [] : names;
      const hadFailed = erased.some(isFailure) || cleared.length > 0;
      differences.push({ kind: 'cleanup', node, resource, hadFailed, undo: undoOf(erased, cleared) });
    }
    const progressEntries = [...added, ...removed].filter(
      (entry) => !failed.includes(entry) && !erased.includes(entry),
    );
    const operations = progressEntries.flatMap((entry) =>
      added.includes(entry) && intervalOf(entry) === 0 ? operationOf(entry, node) : [],
    );
    if (progressEntries.length > 0) progress.push({ resource, operations, undo: undoOf(progressEntries, []) });
  }
  return { differences, progress };
}
