import { booleanValue } from '../options/boolean.js';
import { targetsOf } from '../references/names.js';
import { unusedId } from '../view/view.js';
import { Element } from '../xml/element.js';
import type { Recorded } from './alignment.js';
import { differs } from './aspects.js';
import type { Conflict, Side, Versions } from './conflict.js';
import type { Decisions } from './decisions.js';
import type { MergedTree } from './draft.js';
import { withoutEndedHolds } from './holds.js';
import { type Merged, mergeThreeWay } from './merge.js';
import { isObject } from './objects.js';
import { invertRenames, type RecordedAround, type Renames } from './recorded.js';
import { hasDerivedId, isWrapper, ruleOf } from './table.js';
import type { Unit } from './unit.js';

/** Conflicts between a revert and later changes, one line each. */
export interface Overlap {
  /** Later changes that were removed because they depend on the reverted change. */
  readonly removed: readonly string[];
  /** Parts of the change that were not reverted, because a later change overrode them. */
  readonly kept: readonly string[];
}

export interface Reverted extends Overlap {
  /** The current CIB without the change, and with an empty status. */
  readonly cib: Element;
  /** The renames and deletions that the revert performs. */
  readonly renames: Renames;
}

/**
 * Revert a change without prompting. Later changes stay, unless they cannot exist without it.
 * @param before the CIB before the change
 * @param after the CIB just after it
 */
export function revertChange(before: Element, after: Element, current: Element, recorded?: RecordedAround): Reverted {
  const cibs = { base: after, mine: withoutEndedHolds(before, after), theirs: current };
  const merged = mergeRollback(cibs, recorded && { mine: invertRenames(recorded.change), theirs: recorded.later });
  return { cib: merged.cib, renames: merged.renames, ...overlapOf(merged.discarded) };
}

/** The merge of `revertChange`. Its base has the change, and `mine` lacks it. */
export const mergeRollback = (cibs: Versions<Element>, recorded: Recorded | undefined): Merged =>
  mergeThreeWay(cibs, {
    resolve: (conflict) => (wasDeletedWithDevice(conflict, cibs.theirs) ? 'mine' : winnerOf(conflict)),
    purpose: 'rollback',
    recorded,
    finish: propagateRestrictions,
  });

/** `kept` uses `subject`, because `text` describes the revert: it would say "deleted" for a creation. */
export const overlapOf = ({ mine, theirs }: Merged['discarded']): Overlap => ({
  removed: theirs.map(({ text }) => text),
  kept: mine.map(({ subject }) => subject),
});

/** `mine` is the revert, and `theirs` contains the later changes. */
function winnerOf({ kind, element, mine, theirs, referrer }: Conflict): Side {
  if (kind !== 'deletion' || theirs === undefined) return 'theirs';
  if (mine !== undefined) return referrer ? 'mine' : 'theirs';
  // A setting, a permission or a move that was written again no longer depends on the change that first made it.
  const isRewritable = ruleOf(element).unit === 'whole' && (!isObject(element) || hasDerivedId(element));
  return isRewritable && !referrer ? 'theirs' : 'mine';
}

/** A fencing level that was deleted along with the change's device is restored with its earlier devices. */
function wasDeletedWithDevice({ base, mine, theirs }: Conflict, current: Element): boolean {
  if (!(base instanceof Element) || base.name !== 'fencing-level' || !mine || theirs) return false;
  const exists = (id: string): boolean => current.some((element) => element.name === 'primitive' && element.id === id);
  return !targetsOf(base).some(exists);
}

/** Meta attributes of a container that stop or unmanage its members, with the values that do so. */
const RESTRICTIONS: Readonly<Record<string, (value: string) => boolean>> = {
  'target-role': (value) => value.toLowerCase() === 'stopped',
  'is-managed': (value) => booleanValue(value) === false,
  maintenance: (value) => booleanValue(value) === true,
};

/** If the revert removes a container that was later stopped or unmanaged, its members inherit that setting. */
function propagateRestrictions({ alignment }: Decisions, draft: MergedTree): void {
  const survivors = (unit: Unit): Element[] =>
    unit.members('theirs').flatMap((member) => draft.element(member) ?? survivors(member));
  for (const container of alignment.units) {
    if (!container.rule.members || draft.nodes.has(container)) continue;
    const sets = container.childrenIn(['theirs']).filter((set) => isPlainMeta(set.element('theirs')));
    for (const pair of sets.flatMap((set) => set.childrenIn(['theirs']))) {
      const [name = '', value = ''] = ['name', 'value'].map((attribute) => pair.element('theirs')?.get(attribute));
      if (
        !Object.hasOwn(RESTRICTIONS, name) ||
        !RESTRICTIONS[name]?.(value) ||
        !differs(alignment, pair, 'base', 'theirs')
      )
        continue;
      for (const resource of survivors(container)) setMeta(draft.root, resource, name, value);
    }
  }
}

const isPlainMeta = (set: Element | undefined): boolean => set?.name === 'meta_attributes' && isWrapper(set);

function setMeta(cib: Element, resource: Element, name: string, value: string): void {
  const sets = resource.elements().filter(isPlainMeta);
  const pairs = sets.flatMap((set) => set.elements('nvpair')).filter((pair) => pair.get('name') === name);
  for (const pair of pairs) pair.set('value', value);
  if (pairs.length > 0) return;
  const set =
    sets[0] ??
    resource.append(new Element('meta_attributes', { id: unusedId([cib], `${resource.id}-meta_attributes`) }));
  set.append(new Element('nvpair', { id: unusedId([cib], `${set.id}-${name}`), name, value }));
}
