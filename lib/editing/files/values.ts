/** A configuration as single values, which can be followed through the journal whatever their generated ids. */
import { canonicalValue, restoresDefault } from '../../../cib/merge/equivalence.js';
import { NVSETS } from '../../../cib/merge/table.js';
import { ownId } from '../../../cib/references/names.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import { type Journal, rewind } from '../journal/past.js';
import { objectAt } from '../objects/configured.js';

const SET_LABELS: Readonly<Record<string, string>> = { instance_attributes: '', meta_attributes: 'meta ' };

/** A cleanup of Pacemaker's tools writes this, so that the DC calculates a transition. */
const TRIGGER = 'last-lrm-refresh';

const attributesOf = (element: Element): [string, string][] =>
  element
    .attributeNames()
    .filter((name) => name !== 'id' || ownId(element) === undefined)
    .sort()
    .map((name) => [name, canonicalValue(element, name) as string]);

const contentOf = (element: Element): unknown[] => [
  element.name,
  attributesOf(element),
  element.elements().map(contentOf),
];

/** The values of an object by name, without those of its members. A setting that restores its default has none. */
export function valuesOf(object: Element): Map<string, string> {
  const values = new Map<string, string>();
  const add = (name: string, value: string): void => void values.set(name, `${values.get(name) ?? ''}\0${value}`);
  const visit = (parent: Element, prefix: string): void => {
    if (parent === object || !NVSETS.has(parent.name))
      for (const [name, value] of attributesOf(parent)) add(prefix + name, value);
    for (const child of parent.elements()) {
      const name = canonicalValue(child, 'name');
      if (child.name === 'nvpair' && name !== undefined) {
        if (!restoresDefault(child) && name !== TRIGGER) add(prefix + name, canonicalValue(child, 'value') ?? '');
      } else if (objectAt(child)) add('members', child.id ?? '');
      else if (child.name === 'operations') visit(child, prefix);
      else if (child.name === 'op') visit(child, `op ${[name, child.get('role')].filter(Boolean).join(' ')} `);
      else if (NVSETS.has(child.name) && !child.has('id-ref'))
        visit(child, prefix + (SET_LABELS[child.name] ?? `${child.name} `));
      else add(prefix + child.name, JSON.stringify(contentOf(child)));
    }
  };
  visit(object, '');
  return values;
}

export interface Step<Values> {
  readonly entry: JournalEntry;
  readonly before: Values;
  readonly after: Values;
}

/**
 * Follows some values back through the journal, as far as that can be rewound.
 * @param read must not keep any part of the CIB
 * @param mayTouch false if a change certainly leaves the values as they are
 */
export function* stepsBack<Values>(
  { cib: current, entries }: Journal,
  read: (cib: Element) => Values,
  mayTouch: (entry: JournalEntry) => boolean,
): Generator<Step<Values>> {
  const cib = current.clone();
  let after = read(cib);
  for (const entry of entries.toReversed()) {
    if (entry.resumesAt || tryOrUndefined(() => rewind(cib, [entry]) ?? true) === undefined) return;
    const before = mayTouch(entry) ? read(cib) : after;
    yield { entry, before, after };
    after = before;
  }
}
