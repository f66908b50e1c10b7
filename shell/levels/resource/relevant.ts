/** The resources that a verb can act on in the cluster's present state. Completion offers them first. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import { primitivesIn, withinAll } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { groupBy } from '../../../cib/order/lists.js';
import { isRelocation } from '../../../cib/references/relocation.js';
import { sectionIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Expectation } from '../../grammar/expectation.js';
import type { Session } from '../../session.js';
import { ANY_RESOURCE } from '../resource-selection.js';
import { wholeCib } from '../schedule.js';

const offeringFirst = (about: string, ids: (session: Session) => Promise<readonly string[]>): Expectation => ({
  ...ANY_RESOURCE,
  async find(sources) {
    const relevant = new Set(await ids(sources.session));
    return sources.resources().flatMap((text) => (relevant.has(text) ? { text, about, rank: 'required' } : []));
  },
});

const inState = (about: string, test: (copies: readonly Resource[]) => boolean): Expectation =>
  offeringFirst(about, async (session) => {
    const { currentState } = await import('../../../lib/waiting/waiting.js');
    const { cluster } = await currentState(await session.cib(), session.now());
    const byId = groupBy(withinAll(cluster.resources), ({ xml }) => xml.id);
    return [...byId].flatMap(([id, copies]) => (test(copies) ? id : []));
  });

const isActive = (copies: readonly Resource[]): boolean =>
  primitivesIn(copies).some(({ activeNodes }) => activeNodes.length > 0);

function hasFailures(copies: readonly Resource[]): boolean {
  const ids = new Set(primitivesIn(copies).map(({ id }) => withoutInstance(id)));
  const failures = copies[0]?.cluster.failedOperations ?? [];
  return failures.some((failure) => ids.has(withoutInstance(failure.get('rsc-id') ?? '')));
}

export const STOPPED_FIRST = inState('stopped', (copies) => !isActive(copies));
export const RUNNING_FIRST = inState('running', isActive);
export const FAILED_FIRST = inState('has failed', hasFailures);
export const UNMANAGED_FIRST = inState('unmanaged', (copies) => copies.some(({ managed }) => !managed));
export const PINNED_FIRST = offeringFirst('moved or banned', async (session) =>
  pinnedResources(await wholeCib(session)),
);

export function pinnedResources(cib: Element): string[] {
  const relocations = (sectionIn(cib, 'constraints')?.elements('rsc_location') ?? []).filter(isRelocation);
  return [...new Set(relocations.flatMap((constraint) => constraint.get('rsc') ?? []))];
}
