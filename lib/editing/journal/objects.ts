/** Which objects each change in the journal created, changed or deleted. */

import { parseRenames } from '../../../cib/merge/recorded.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import { LARGE_SECTIONS, type ObjectChange, reportedChanges } from '../objects/changes.js';
import { Configuration } from '../workspace/configuration.js';
import { patchsetWords } from './changed-ids.js';
import { type Journal, rewind } from './past.js';

export interface PastChange {
  readonly entry: JournalEntry;
  /** Absent if the history cannot be rewound that far, as after a resynchronisation. */
  readonly objects?: readonly ObjectChange[];
  /** The configuration around the change, without the resources and constraints that it does not mention. */
  readonly versions?: Readonly<Record<'before' | 'after', Element>>;
}

/**
 * The configuration changes, newest first. Rewinds the journal's CIB in place.
 * @param id only the changes of this object and of its members at the time, also under its earlier ids
 */
export function* pastChanges({ cib, entries }: Journal, id?: string): Generator<PastChange> {
  // The changes of a node are recorded under its id. A resource of the same name takes precedence.
  let name = id && (new Configuration(cib).find(id)?.id ?? id);
  let isKnown = true;
  const epochOf = ({ adminEpoch, epoch }: JournalEntry['to']): string => `${adminEpoch}.${epoch}`;
  // Changes that were made after the CIB was read are not in it.
  const newest = entries.findLastIndex(({ to }) => epochOf(to) === `${cib.get('admin_epoch')}.${cib.get('epoch')}`);
  for (const entry of entries.slice(0, newest < 0 ? undefined : newest + 1).reverse()) {
    const words = patchsetWords(`${entry.patch} ${entry.undo ?? ''}`);
    const isMentioned = name === undefined || words.has(name);
    const after: Element | undefined = isKnown && isMentioned ? excerpt(cib, words) : undefined;
    isKnown &&= tryRewind(cib, entry);
    if (!isMentioned) continue;
    if (!isKnown || !after) {
      yield { entry };
      continue;
    }
    const before = excerpt(cib, words);
    const objects = reportedChanges(before, after, parseRenames(entry.renames)).filter(
      (object) => name === undefined || belongsTo(object, name),
    );
    if (name === undefined || objects.length > 0) yield { entry, objects, versions: { before, after } };
    if (name !== undefined) name = objects.find((object) => object.id === name)?.earlier?.id ?? name;
  }
}

const isInside = (element: Element | undefined, id: string): boolean =>
  element?.parent ? element.parent.id === id || isInside(element.parent, id) : false;

const belongsTo = (object: ObjectChange, id: string): boolean =>
  object.id === id || isInside(object.element, id) || isInside(object.earlier?.element, id);

function tryRewind(cib: Element, entry: JournalEntry): boolean {
  try {
    rewind(cib, [entry]);
    return true;
  } catch (error) {
    if (error instanceof CibError) return false;
    throw error;
  }
}

/**
 * Copies the configuration with only the resources and constraints in `words`, so that small changes are cheap to
 * compare. This is safe because a patchset names every top-level object that it changes.
 */
function excerpt(cib: Element, words: ReadonlySet<string>): Element {
  const copy = cib.cloneShallow();
  const source = cib.child('configuration');
  const configuration = source && copy.append(source.cloneShallow());
  for (const section of source?.elements() ?? []) {
    const part = configuration?.append(section.cloneShallow());
    for (const object of section.elements()) {
      if (!LARGE_SECTIONS.has(section.name) || words.has(object.id ?? '')) part?.append(object.clone());
    }
  }
  return copy;
}
