import { groupBy } from '../../cib/order/lists.js';
import { SERVICE_STATES } from '../../lib/services/states.js';
import type { ClusterView, Entry, NodeView, Pair, ResourceView, ServiceView } from '../view/view.js';

export interface StagedList<Item extends Entry> {
  /** The new and changed ones. */
  readonly entries: readonly Item[];
  /** The changed ones as they are without the draft. */
  readonly former: readonly Item[];
}

/** The difference between the views of two configurations, both without resource history and transient attributes. */
export type StagedView = {
  readonly [Name in 'summary' | 'nodes' | 'constraints' | 'resources']: StagedList<ClusterView[Name][number]>;
} & {
  /** The ids of all the draft's resources. */
  readonly order: readonly string[];
};

const byId = <Item extends Entry>(items: readonly Item[]): Map<string, Item> =>
  new Map(items.map((item) => [item.id, item]));

/** What the draft deletes stays, since it still exists. Entries that it does not change are the same objects. */
export function withDraft(live: ClusterView, staged: StagedView): ClusterView {
  const resources = resourcesOf(live.resources, staged);
  const [summary] = staged.summary.entries;
  return {
    ...live,
    summary: summary ? live.summary.map((each) => ({ ...each, ...settingsOf(summary) })) : live.summary,
    nodes: live.nodes.map((node) => nodeOf(node, staged.nodes)),
    constraints: [...byId([...live.constraints, ...staged.constraints.entries]).values()],
    resources,
    services: servicesOf(live.services, resources),
  };
}

const settingsOf = (summary: ClusterView['summary'][number]) => {
  const { options, fencingLevels, resourceDefaults, operationDefaults, templates, access } = summary;
  return { options, fencingLevels, resourceDefaults, operationDefaults, templates, access };
};

function nodeOf(live: NodeView, { entries, former }: StagedList<NodeView>): NodeView {
  const [after, before] = [entries, former].map((nodes) => nodes.find(({ id }) => id === live.id));
  if (!after || !before) return live;
  // The live node also has transient attributes, and those can put it in standby.
  const isStaged = ({ name }: Pair): boolean =>
    [...before.attributes, ...after.attributes].some((pair) => pair.name === name);
  return {
    ...live,
    standby: after.standby === before.standby ? live.standby : after.standby,
    maintenance: after.maintenance === before.maintenance ? live.maintenance : after.maintenance,
    attributes: [...after.attributes, ...live.attributes.filter((pair) => !isStaged(pair))],
    utilization: after.utilization,
  };
}

/** Each parent is followed by its members. */
function resourcesOf(live: readonly ResourceView[], { resources, order }: StagedView): ResourceView[] {
  const present = byId(live);
  const clones = new Map(live.flatMap((row) => (row.child === undefined ? [] : [[row.child, row] as const])));
  const staged = byId(resources.entries);
  const former = byId(resources.former);
  const kept = order.flatMap((id) => staged.get(id) ?? present.get(id) ?? []);
  const listed = new Set([...order, ...resources.entries.flatMap(({ child }) => child ?? [])]);
  const rows = byId([...kept, ...live.filter(({ id }) => !listed.has(id))]);
  const membersOf = groupBy([...rows.values()], ({ parent }) => (parent && rows.has(parent) ? parent : ''));
  const below = (parent: string, depth: number): ResourceView[] =>
    (membersOf.get(parent) ?? []).flatMap((row) => {
      const members = below(row.id, depth + 1);
      if (!staged.has(row.id)) return [row.depth === depth ? row : { ...row, depth }, ...members];
      const real = present.get(row.id) ?? present.get(row.child ?? '') ?? clones.get(row.id);
      const { state, places, excluded, lacksPrimary, ...settings } = row;
      const before = former.get(row.id)?.flags ?? [];
      const flags = [...new Set([...row.flags, ...(real?.flags ?? []).filter((flag) => !before.includes(flag))])];
      return [{ ...settings, ...conditionOf(real, members), flags, depth }, ...members];
    });
  return below('', 0);
}

type Condition = Pick<ResourceView, 'state' | 'places' | 'excluded' | 'lacksPrimary'>;

/** A new resource runs nowhere, but a new container may have members that do. */
function conditionOf(real: ResourceView | undefined, members: readonly ResourceView[]): Condition {
  if (real) {
    const { state, places, excluded, lacksPrimary } = real;
    return { state, places, ...(excluded && { excluded }), ...(lacksPrimary && { lacksPrimary }) };
  }
  const rank = ({ state }: ResourceView): number => SERVICE_STATES.indexOf(state);
  const active = members.filter(({ state }) => state !== 'stopped').sort((a, b) => rank(a) - rank(b));
  const nodes = groupBy(
    active.flatMap(({ places }) => places),
    ({ node }) => node,
  );
  const worst = active[0]?.state ?? 'stopped';
  return {
    state: worst === 'down' && nodes.size > 0 ? 'degraded' : worst,
    places: [...nodes.values()].flatMap(([first]) => first ?? []),
  };
}

/** A row that becomes a member passes its trouble on to its container, which may be collapsed. */
function servicesOf(live: readonly ServiceView[], resources: readonly ResourceView[]): ServiceView[] {
  const present = byId(live);
  const rows = byId(resources);
  const topOf = (row: ResourceView): ResourceView => {
    const parent = rows.get(row.parent ?? '');
    return parent ? topOf(parent) : row;
  };
  const services = [...groupBy(resources, topOf)].map(([top, parts]): ServiceView => {
    const real = parts.flatMap(({ id, child }) => present.get(id) ?? present.get(child ?? '') ?? []);
    const trouble = real.find(
      ({ state, activity }) => activity !== undefined || !['running', 'stopped'].includes(state),
    );
    const shown = trouble ?? present.get(top.id);
    if (shown) return shown.id === top.id ? shown : { ...shown, id: top.id };
    const stopped = top.state === 'running' ? parts.filter(({ state }) => state === 'stopped') : [];
    return { id: top.id, state: top.state, holds: stopped.map(({ id }) => `stop:${id}`) };
  });
  const places = new Map(live.map(({ id }, at) => [id, at]));
  const placeOf = ({ id }: ServiceView): number => places.get(id) ?? -1;
  return services.sort((a, b) => placeOf(a) - placeOf(b));
}
