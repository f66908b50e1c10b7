/** Cluster options that have an old and a new name. The cluster reads the old one only if the new one is not set. */
import { dcVersionOf, isOlder, RENAMING_RELEASE } from '../../../cib/document/release.js';
import { canonicalValue } from '../../../cib/merge/equivalence.js';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { clusterOptions } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { type CheckFinding, finding } from './finding.js';
import { overridden } from './overridden.js';
import type { ObjectScope } from './scope.js';

/** The other name of a cluster option that has two. */
export function otherNameOf(name: string): string | undefined {
  const option = CLUSTER_OPTIONS.options.find((each) => each.name === name || each.alias === name);
  return option?.name === name ? option.alias : option?.name;
}

/** Reports properties set under an old name and overridden under the new name. */
export function checkAliases({ element: set, id }: ConfiguredObject, { workspace }: ObjectScope): CheckFinding[] {
  if (set.name !== 'cluster_property_set') return [];
  const options = clusterOptions(set);
  return options.all.flatMap((given) => {
    const { name, value } = given;
    const winner = given.set === set ? options.get(name).definitions.at(-1) : undefined;
    if (!winner || winner.rule || winner.name === name) return [];
    if (canonicalValue(winner.pair, 'value') === canonicalValue(given.pair, 'value')) return [];
    const problem = `${name}=${value} has no effect, because ${winner.name}=${winner.value} is set`;
    return { ...overridden(id, problem, given.pair, workspace.base), word: name };
  });
}

/** Warn about the properties that a change adds under an old name, if the cluster's DC knows the new one. */
export function deprecatedNames(base: Element, cib: Element): CheckFinding[] {
  if (isOlder(dcVersionOf(base) ?? '0', RENAMING_RELEASE)) return [];
  const before = clusterOptions(base);
  const after = clusterOptions(cib);
  return after.all.flatMap(({ name, set }) => {
    const current = after.currentName(name);
    // Setup writes old names, which every release reads. Changing their values is no reason for a warning.
    const wasSet = before.definitions(name).some((each) => each.name === name);
    if (wasSet || name === current) return [];
    return {
      ...finding('deprecated', `property ${name} is deprecated: use ${current} instead`),
      word: name,
      replacement: current,
      object: set.id,
    };
  });
}
