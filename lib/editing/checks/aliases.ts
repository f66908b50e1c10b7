/** Cluster options that have an old and a new name. The cluster reads the old one only if the new one is not set. */
import { canonicalValue } from '../../../cib/merge/equivalence.js';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { clusterOptions } from '../../../cib/view/view.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { type CheckFinding, warning } from './finding.js';

/** The other name of a cluster option that has two. */
export function otherNameOf(name: string): string | undefined {
  const option = CLUSTER_OPTIONS.options.find((each) => each.name === name || each.alias === name);
  return option?.name === name ? option.alias : option?.name;
}

/** Warn about properties set under an old name and overridden under the new name. */
export function checkAliases({ element: set, id }: ConfiguredObject): CheckFinding[] {
  if (set.name !== 'cluster_property_set') return [];
  const options = clusterOptions(set);
  return options.all.flatMap((given) => {
    const { name, value } = given;
    const winner = given.set === set ? options.get(name).definitions.at(-1) : undefined;
    if (!winner || winner.rule || winner.name === name) return [];
    if (canonicalValue(winner.pair, 'value') === canonicalValue(given.pair, 'value')) return [];
    return warning(`${id}: ${name}=${value} has no effect, because ${winner.name}=${winner.value} is set`);
  });
}
