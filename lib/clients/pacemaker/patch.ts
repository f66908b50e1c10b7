import { isOlder } from '../../../cib/document/release.js';
import { appendingLast } from '../../../cib/patch/append.js';
import { diff } from '../../../cib/patch/diff.js';
import { canBeGuarded } from '../../../cib/patch/guarded.js';
import { versionOf, writePatchset } from '../../../cib/patch/patchset.js';
import { BOOKKEEPING } from '../../../cib/patch/rebase.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';

/** The feature set of Pacemaker 3.0.1, the last release known to accept a patch whose version lacks `num_updates`. */
const LAST_LENIENT_FEATURE_SET = '3.20.1';
/** Nodes have the attribute `#feature-set` from Pacemaker 2.1.5. */
const FIRST_PUBLISHED_FEATURE_SET = '3.15.1';

/** Every node applies a patch by itself, so all of them have to accept it. */
function acceptsEpochsAlone(cib: Element): boolean {
  const status = cib.child('status');
  const own = cib.get('crm_feature_set');
  if (own === undefined) return false;
  const pairs = [...(status?.walk() ?? [])].filter((each) => each.get('name') === '#feature-set');
  // No `#feature-set` is visible: either the release predates it, or ACLs hide it and the versions are unknown.
  if (pairs.length === 0) return isOlder(own, FIRST_PUBLISHED_FEATURE_SET) && status?.child('node_state') !== undefined;
  const isLenient = (set: string | undefined): boolean => set !== undefined && !isOlder(LAST_LENIENT_FEATURE_SET, set);
  return [own, ...pairs.map((each) => each.get('value'))].every(isLenient);
}

/**
 * The patch from one CIB to another, which Pacemaker applies only to the former's version. Where it can, a change of
 * the configuration depends on the epochs alone, so that status updates do not outdate it.
 * @returns undefined if nothing changes
 * @throws CibError `ENOTSUP` for a change of the root, such as a new schema
 */
export function conditionalPatch(before: Element, after: Element): Element | undefined {
  const names = new Set([...before.attributeNames(), ...after.attributeNames()]);
  const changed = [...names].filter((name) => !BOOKKEEPING.has(name) && before.get(name) !== after.get(name));
  if (changed.length > 0) {
    const remedy = changed.includes('validate-with') ? 'cibadmin --upgrade' : 'cibadmin';
    throw new CibError('ENOTSUP', `cannot change ${changed.join(', ')} while Pacemaker runs: use its ${remedy}`);
  }
  const changes = diff(before, after, { exact: true }).changes.filter(
    ({ operation, path }) => operation !== 'modify' || path !== '/cib',
  );
  if (changes.length === 0) return undefined;
  const source = versionOf(before, [0, 0, 0]);
  const patch = writePatchset({
    source,
    target: [source[0], source[1] + 1, 0],
    changes: appendingLast(changes, after),
  });
  if (canBeGuarded(changes) && acceptsEpochsAlone(before))
    patch.child('version')?.child('source')?.unset('num_updates');
  return patch;
}
