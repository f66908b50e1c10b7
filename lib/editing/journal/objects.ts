/** Which objects each change in the journal created, changed or deleted. */

import { parseRenames } from '../../../cib/merge/recorded.js';
import { isRelocation } from '../../../cib/references/relocation.js';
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

/** An object's id, a node's name, or a pattern for ids. */
export type ChangeSubject = string | RegExp;

/**
 * The configuration changes, newest first. Rewinds the journal's CIB in place.
 * @param subjects if any, only the changes of these objects and of their members at the time, also under their earlier
 * ids, and their moves and bans. The changes of a former id end with its rename.
 */
export function* pastChanges({ cib, entries }: Journal, ...subjects: readonly ChangeSubject[]): Generator<PastChange> {
  const isAll = subjects.length === 0;
  const patterns = subjects.filter((each) => typeof each !== 'string');
  const present = new Configuration(cib);
  // The changes of a node are recorded under its id. A resource of the same name takes precedence.
  const ids = new Set(subjects.filter((each) => typeof each === 'string').map((id) => present.find(id)?.id ?? id));
  const isNamed: IdTest = (id) => ids.has(id) || patterns.some((pattern) => pattern.test(id));
  let isKnown = true;
  const epochOf = ({ adminEpoch, epoch }: JournalEntry['to']): string => `${adminEpoch}.${epoch}`;
  // Changes that were made after the CIB was read are not in it.
  const newest = entries.findLastIndex(({ to }) => epochOf(to) === `${cib.get('admin_epoch')}.${cib.get('epoch')}`);
  for (const entry of entries.slice(0, newest < 0 ? undefined : newest + 1).reverse()) {
    const words = patchsetWords(`${entry.patch} ${entry.undo ?? ''}`);
    const isMentioned = isAll || [...words].some(isNamed);
    // The patch of a move or ban need not name its resource, and does not name the resource's group.
    const mayBelong = isMentioned || [...words].some((id) => isRelocation({ id }));
    const after: Element | undefined = isKnown && mayBelong ? excerpt(cib, words) : undefined;
    isKnown &&= tryRewind(cib, entry);
    if (!isKnown || !after) {
      if (isMentioned) yield { entry };
      continue;
    }
    const before = excerpt(cib, words);
    const rewound = new Configuration(cib);
    const objects = reportedChanges(before, after, parseRenames(entry.renames)).filter(
      (object) => isAll || belongsTo(object, isNamed) || relocates(object, rewound, isNamed),
    );
    if (isAll || objects.length > 0) yield { entry, objects, versions: { before, after } };
    const followed = objects.filter(({ id }) => isNamed(id));
    for (const { id } of followed) ids.delete(id);
    for (const { id, earlier } of followed) ids.add(earlier?.id ?? id);
  }
}

type IdTest = (id: string) => boolean;

function isInside(element: Element | undefined, isNamed: IdTest): boolean {
  const parent = element?.parent;
  return parent ? (parent.id !== undefined && isNamed(parent.id)) || isInside(parent, isNamed) : false;
}

const belongsTo = ({ id, element, earlier }: ObjectChange, isNamed: IdTest): boolean =>
  isNamed(id) || isNamed(earlier?.id ?? id) || isInside(element, isNamed) || isInside(earlier?.element, isNamed);

/** Whether an object is a move or ban of a named resource, or of one of its members in this configuration. */
function relocates({ element }: ObjectChange, configuration: Configuration, isNamed: IdTest): boolean {
  const id = isRelocation(element) ? element.get('rsc') : undefined;
  return id !== undefined && (isNamed(id) || isInside(configuration.findResource(id)?.element, isNamed));
}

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
