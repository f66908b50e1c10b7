/** Stops the instances of a clone or bundle on one node, by a ban that `crm resource clear` also removes. */

import { HELD_SCORE, isHoldingBan } from '../../../cib/merge/holds.js';
import { banIds } from '../../../cib/references/relocation.js';
import { type Element, positionOf } from '../../../cib/xml/element.js';
import type { HoldMethod } from '../../../lib/editing/live.js';
import { constraintFor, locationsIn, type Preference } from '../../../lib/editing/operations.js';

export function byBan(ban: Preference): HoldMethod {
  const ids = banIds(ban.resource, ban.node);
  const banIn = (cib: Element): Element | undefined => locationsIn(cib).find(({ id }) => id === ids.constraint);
  const withBan = (cib: Element, constraint: Element | undefined): Element => {
    const copy = cib.clone();
    const old = banIn(copy);
    const section = copy.child('configuration')?.child('constraints');
    if (constraint) section?.insert(constraint.clone(), old ? positionOf(old) : section.children.length);
    old?.remove();
    return copy;
  };
  /** An existing constraint with the same id, such as a promoted-role ban, to restore afterwards. */
  let replaced: Element | undefined;
  return {
    add(cib) {
      replaced = isHoldingBan(banIn(cib)) ? undefined : banIn(cib);
      return withBan(cib, constraintFor(cib, ban, ids, HELD_SCORE));
    },
    isInForce: (cib) => banIn(cib) !== undefined,
    remove: (cib) => (isHoldingBan(banIn(cib)) ? withBan(cib, replaced) : cib),
    remedy: () => `crm resource clear ${ban.resource}`,
  };
}
