/** An agent sets its promotion score once its instance runs, so a stopped clone has none that a remedy could rely on. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { cloneOf, primitivesIn, printableId } from '../../../cib/cluster/model/relations.js';
import { instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { isDisabled } from '../../../cib/cluster/target-role.js';
import { Element } from '../../../cib/xml/element.js';

/** The attributes for the promotion scores of the disabled clones that run nowhere. */
export function missingScores({ resources }: Cluster): string[] {
  const stopped = resources.filter((top) => instancesWithin(top).length === 0);
  const primitives = primitivesIn(stopped).filter((each) => cloneOf(each)?.promotable && isDisabled(each));
  return [...new Set(primitives.map((each) => `master-${printableId(each)}`))];
}

/** Gives every node these scores. */
export function addScores(cib: Element, names: readonly string[]): void {
  for (const state of cib.child('status')?.elements('node_state') ?? []) {
    const id = `assumed-scores-${state.id}`;
    const pairs = names.map((name) => new Element('nvpair', { id: `${id}-${name}`, name, value: '1' }));
    if (!state.child('transient_attributes')) state.append(new Element('transient_attributes', { id: state.id ?? '' }));
    state.child('transient_attributes')?.append(new Element('instance_attributes', { id }, pairs));
  }
}
