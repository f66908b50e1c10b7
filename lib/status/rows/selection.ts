/** Resolves the ids that select rows. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isClone, primitivesIn, withinAll } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { groupBy } from '../../../cib/order/lists.js';
import { CibError } from '../../../cib/result/error.js';
import { sectionEntries, templateOf } from '../../../cib/view/view.js';
import { glob } from '../../command/glob.js';
import { unknownIdText } from '../../command/suggest.js';

interface Selectable {
  readonly resource: Primitive;
  readonly node: Node;
  readonly constraint: string;
  readonly ticket: string;
}

export type IdKind = keyof Selectable;

/** What the ids of each kind select. A row must match every kind that is present. */
export type RowSelection = { readonly [Kind in IdKind]?: ReadonlySet<Selectable[Kind]> };

export const selects = <Item>(selected: ReadonlySet<Item> | undefined, ...items: (Item | undefined)[]): boolean =>
  selected === undefined || items.some((item) => item !== undefined && selected.has(item));

/** The primitives that each id of a resource, instance, template or tag stands for. */
export function primitivesById(cluster: Cluster): Map<string, Primitive[]> {
  const idsOf = ({ id, xml, originalXml }: Resource) => new Set([id, xml.id, templateOf(originalXml, cluster.cib)?.id]);
  const entries = withinAll(cluster.resources).flatMap((resource) =>
    [...idsOf(resource)].flatMap((id) => (id === undefined ? [] : { id, resource })),
  );
  const index = new Map<string, Primitive[]>();
  for (const [id, named] of groupBy(entries, ({ id }) => id))
    index.set(id, primitivesIn(named.map(({ resource }) => resource)));
  return withTags(cluster, index, (member) => index.get(member));
}

function nodesByName(cluster: Cluster): Map<string, Node[]> {
  const index = new Map(cluster.nodes.map((node) => [node.name, [node]]));
  return withTags(cluster, index, (member) => cluster.nodes.filter(({ id }) => id === member));
}

function constraintsById(cluster: Cluster): Map<string, string[]> {
  const index = new Map(sectionEntries(cluster.cib, 'constraints').map(({ id = '' }) => [id, [id]]));
  return withTags(cluster, index, (member) => index.get(member));
}

/** Adds the tags that have a member of this kind. */
function withTags<Item>(
  { tags }: Cluster,
  index: Map<string, Item[]>,
  itemsOf: (member: string) => readonly Item[] | undefined,
): Map<string, Item[]> {
  for (const { id, members } of tags.values()) {
    const items = members.flatMap((member) => itemsOf(member) ?? []);
    if (items.length > 0 && !index.has(id)) index.set(id, items);
  }
  return index;
}

const INDEXES: { readonly [Kind in IdKind]: (cluster: Cluster) => Map<string, Selectable[Kind][]> } = {
  resource: primitivesById,
  node: nodesByName,
  constraint: constraintsById,
  ticket: ({ tickets }) => new Map([...tickets.keys()].map((id) => [id, [id]])),
};

/** The clone inside a bundle is neither configured nor shown, so no pattern means it. */
function isImplicitClone({ resourcesById }: Cluster, id: string): boolean {
  const resource = resourcesById.get(id);
  return isClone(resource) && resource.parent !== undefined;
}

/**
 * @param kinds an id of several kinds, such as a remote node's, counts as the first
 * @throws CibError `ENXIO` for an unknown id
 */
export function selectionOf(cluster: Cluster, kinds: readonly IdKind[], ids: readonly string[]): RowSelection {
  if (ids.length === 0) return {};
  const indexes = kinds.map((kind) => ({ kind, index: INDEXES[kind](cluster) }));
  const selection: Partial<Record<IdKind, Set<unknown>>> = {};
  const expand = (word: string): string[] => {
    if (word.startsWith('tag:') && cluster.tags.has(word.slice('tag:'.length))) return [word.slice('tag:'.length)];
    if (!/[*?[]/.test(word)) return [word];
    const pattern = glob(word);
    const matches = indexes.map(({ index }) =>
      [...index.keys()].filter((id) => pattern.test(id) && !isImplicitClone(cluster, id)),
    );
    return matches.find((each) => each.length > 0) ?? [word];
  };
  for (const given of ids.flatMap(expand)) {
    const spellings = [given, cluster.nodesByName.get(given.toLowerCase())?.name ?? given];
    const [found] = spellings.flatMap((id) =>
      indexes.filter(({ index }) => index.has(id)).map(({ kind, index }) => ({ kind, items: index.get(id) ?? [] })),
    );
    if (!found) {
      const known = indexes.flatMap(({ index }) => [...index.keys()]);
      throw new CibError('ENXIO', unknownIdText(kinds, given, known));
    }
    const selected = (selection[found.kind] ??= new Set());
    for (const item of found.items) selected.add(item);
  }
  return selection as RowSelection;
}
