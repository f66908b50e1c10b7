/** Settings whose meaning changed in Pacemaker 3. A replay shows them only if they affect that very transition. */
import { pairsOf } from '../../cib/cluster/context.js';
import { withoutInstance } from '../../cib/cluster/find.js';
import { bundleOf, withinAll } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { dcVersionOf, isOlder } from '../../cib/document/release.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import type { MigrationFinding } from './findings.js';

/** @param cib a CIB that our scheduler accepts */
export async function changedSettings(cib: Element, now: number): Promise<MigrationFinding[]> {
  if (!isOlder(dcVersionOf(cib) ?? '2', '3')) return [];
  const { root, log } = await upgradeConfigured(cib, { forOurDaemons: true });
  const dropped = log.flatMap((step) =>
    step.kind === 'change' && step.level === 'warning' ? `schema upgrade: ${step.text}` : [],
  );
  const resources = withinAll(unpack(root, { now }).resources);
  const texts = new Set([...dropped, ...resources.flatMap((each) => [...changesOf(each)])]);
  return [...texts].map((text) => ({ level: 'warning', code: 'behaviour', text }));
}

function* changesOf(resource: Resource): Iterable<string> {
  const { id, meta, xml, unique, children } = resource;
  if (children.length === 0 && /^-(?!0+$)/.test(meta.get('migration-threshold') ?? ''))
    yield `${withoutInstance(id)} has a negative migration-threshold, which Pacemaker 2 reads as 1, and metronome as INFINITY: set it to 1`;
  if (xml.name === 'clone' && unique && !configuresUnique(resource))
    yield `clone ${id} has clone-node-max above 1, so metronome treats it as unique, and Pacemaker 2 as anonymous: set globally-unique=false`;
  if (bundleOf(resource) && id.startsWith(`${bundleOf(resource)?.id}-ip-`) && id.includes(':'))
    yield `the address resource ${id.replaceAll(':', '.')} of a bundle is named ${id} by metronome: stop the bundle for the migration`;
}

/** Whether `globally-unique` is set explicitly. `meta` cannot show that, because unpacking adds the default. */
const configuresUnique = ({ cluster, xml }: Resource): boolean =>
  [xml, cluster.resourceDefaults].some((owner) => pairsOf(cluster, owner, 'meta_attributes').has('globally-unique'));
