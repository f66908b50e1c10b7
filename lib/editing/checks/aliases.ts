/** Cluster options that have an old and a new name. The cluster reads the old one only if the new one is not set. */
import { canonicalValue } from '../../../cib/merge/equivalence.js';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import type { ConfiguredObject } from '../objects.js';
import { type CheckFinding, warning } from './finding.js';

/** The other name of a cluster option that has two. */
export function otherNameOf(name: string): string | undefined {
  const option = CLUSTER_OPTIONS.options.find((each) => each.name === name || each.alias === name);
  return option?.name === name ? option.alias : option?.name;
}

/** Warn about properties set under an old name and overridden under the new name. */
export function checkAliases({ element: set, id }: ConfiguredObject): CheckFinding[] {
  if (set.name !== 'cluster_property_set') return [];
  const all = (set.parent?.elements(set.name) ?? []).flatMap((each) => (each.child('rule') ? [] : each.elements()));
  return set.elements('nvpair').flatMap((pair) => {
    const [name, current] = [pair.get('name'), canonicalValue(pair, 'name')];
    const winner = name === current ? undefined : all.find((other) => other.get('name') === current);
    if (!winner || canonicalValue(winner, 'value') === canonicalValue(pair, 'value')) return [];
    return warning(
      `${id}: ${name}=${pair.get('value')} has no effect, because ${current}=${winner.get('value')} is set`,
    );
  });
}
