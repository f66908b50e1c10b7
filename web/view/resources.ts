import { cloneOf, contentOf, instancesOf, isClone, isGroup, isPrimitive } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { instancesWithin } from '../../cib/cluster/placement/instances.js';
import { addTo, groupBy } from '../../cib/order/lists.js';
import { resourcesIn, sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { accountOf } from '../../lib/services/account.js';
import { thresholdNodes } from '../../lib/services/bans.js';
import { replicasOf, replicaText } from '../../lib/services/replicas.js';
import { agentText, flagsOf, stateText } from '../../lib/status/primitive.js';
import type { Place, ResourceView } from './view.js';

/** One row for each configured resource, however many instances it has. A cloned primitive shares its clone's row. */
export const rowsOf = (cluster: PresentCluster): ResourceView[] =>
  withLabels(
    cluster.resources.flatMap((resource) => rows([resource], 0, undefined)),
    cluster.cib,
  );

/** Adds each resource's tags and template. A clone's row also gets those of its primitive. */
function withLabels(rows: readonly ResourceView[], cib: Element): ResourceView[] {
  const tagsOf = new Map<string | undefined, string[]>();
  for (const tag of sectionEntries(cib, 'tags', 'tag'))
    for (const { id } of tag.elements('obj_ref')) addTo(tagsOf, id, tag.id ?? '');
  const templates = new Map(resourcesIn(cib).map(({ id, template }) => [id, template?.id]));
  return rows.map((row) => {
    const tags = [...new Set([row.id, row.child].flatMap((id) => tagsOf.get(id) ?? []))];
    const template = templates.get(row.child ?? row.id);
    return { ...row, ...(tags.length > 0 && { tags }), ...(template !== undefined && { template }) };
  });
}

/** @param instances of one configured resource */
function rows(instances: readonly Resource[], depth: number, parent: string | undefined): ResourceView[] {
  const [first] = instances;
  if (!first) return [];
  const id = first.xml.id ?? first.id;
  const account = accountOf(instances);
  const { state } = account;
  const lacksPrimary = account.unpromoted.length > 0;
  const replicas = replicasOf(instances).map((each) => ({ node: each.node, text: replicaText(each) }));
  const notes = { ...(lacksPrimary && { lacksPrimary }), ...(replicas.length > 0 && { replicas }) };
  const base = { id, depth, state, ...(parent !== undefined && { parent }), ...notes };
  if (isPrimitive(first)) return [{ ...base, kind: first.kind, agent: agentText(first), ...conditionOf(instances) }];
  const children = partsOf(instances).flatMap((part) => rows(part, depth + 1, id));
  const [only, ...others] = children;
  // Users think of a cloned primitive as one resource.
  if (only?.agent !== undefined && others.length === 0 && isClone(first)) {
    const { agent, places, flags, excluded } = only;
    return [{ ...base, kind: first.kind, agent, child: only.id, places, flags, ...(excluded && { excluded }) }];
  }
  const direct = children.filter((row) => row.parent === id);
  return [
    { ...base, kind: first.kind, ...(isGroup(first) && { takesMembers: true }), ...summaryOf(direct) },
    ...children,
  ];
}

/** The children, grouped by configured resource. */
function partsOf(instances: readonly Resource[]): Resource[][] {
  const parts = instances
    .map(instancesOf)
    .flatMap((children) => [...children, ...children.flatMap((container) => contentOf(container) ?? [])]);
  // A bundle generates its containers, so they share no configured ID.
  return [...groupBy(parts, (each) => (each.isReplicaContainer ? 'container' : (each.xml.id ?? each.id))).values()];
}

type Condition = Pick<ResourceView, 'places' | 'flags' | 'description' | 'excluded'>;

function conditionOf(instances: readonly Resource[]): Condition {
  const primitives = instances.filter(isPrimitive);
  const places = primitives.flatMap((each) => placesOf(each));
  const flags = [...new Set(primitives.flatMap((each) => [...flagsOf(each, undefined, {}), ...removedFlag(each)]))];
  const description = primitives[0]?.xml.get('description');
  const excluded = thresholdNodes(primitives.slice(0, 1)).map(({ name }) => name);
  return {
    places,
    flags,
    ...(description !== undefined && { description }),
    ...(excluded.length > 0 && { excluded }),
  };
}

const removedFlag = ({ removed }: Resource): string[] => (removed ? ['removed'] : []);

function placesOf(resource: Resource & { kind: 'primitive' }): Place[] {
  const text = stateText(resource, true);
  return instancesWithin(resource).map(({ place: { name: node, unclean }, state, isPromoted }): Place => {
    if (state === 'failed') return { node, state, text: 'Failed' };
    if (state === 'unreachable') return { node, state: 'unknown', text: unclean ? 'Lost' : 'Unknown' };
    if (state !== 'active') return { node, state: 'busy', text };
    return { node, state: isPromoted ? 'promoted' : cloneOf(resource)?.promotable ? 'unpromoted' : 'started', text };
  });
}

/** The condition of a group, clone or bundle, derived from its children. */
function summaryOf(children: readonly ResourceView[]): Condition {
  const all = children.flatMap(({ places }) => places);
  const nodes = groupBy(all, ({ node }) => node);
  const places = [...nodes].map(([node, found]): Place => {
    const [first] = found;
    const worst = found.find((place) => ['failed', 'unknown', 'busy'].includes(place.state));
    if (worst) return worst;
    if (found.length < children.length)
      return { node, state: 'partial', text: `${found.length} of ${children.length}` };
    return first as Place;
  });
  const common = children[0]?.flags.filter((flag) => children.every(({ flags }) => flags.includes(flag))) ?? [];
  return { places, flags: common };
}
