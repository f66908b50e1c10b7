import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { printableId } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { actualId } from '../../cib/view/view.js';
import type { FencingAction } from '../clients/fencer/fencer.js';
import type { StackState } from './stack-state.js';

/** A tag's member ids; empty if there is no such tag. */
const tagged = (cluster: Cluster, tag: string): readonly string[] => cluster.tags.get(tag)?.members ?? [];

export const SECTIONS = [
  'attributes',
  'bans',
  'counts',
  'dc',
  'failcounts',
  'failures',
  'fencing-failed',
  'fencing-pending',
  'fencing-succeeded',
  'maint-mode',
  'nodes',
  'operations',
  'options',
  'resources',
  'stack',
  'tickets',
  'times',
] as const;
export type Section = (typeof SECTIONS)[number];

/** Which details are shown. */
export interface Show {
  readonly brief?: boolean;
  readonly cloneDetail?: boolean;
  readonly nodeId?: boolean;
  readonly implicit?: boolean;
  readonly timing?: boolean;
  readonly inactive?: boolean;
  readonly byNode?: boolean;
  readonly pending?: boolean;
  readonly resourceOnly?: boolean;
  readonly failedDetail?: boolean;
  readonly featureSet?: boolean;
  readonly description?: boolean;
}

/** What `--show-detail` adds. */
export const DETAIL: Show = {
  cloneDetail: true,
  nodeId: true,
  implicit: true,
  failedDetail: true,
  featureSet: true,
  description: true,
};

/** A filter: the names to show, or `*` for all. */
export type Names = readonly string[];
export const ALL: Names = ['*'];

export interface View {
  readonly sections: ReadonlySet<Section>;
  readonly show: Show;
  readonly onlyNodes: Names;
  readonly onlyResources: Names;
  /** Show only bans whose id begins with this. */
  readonly banPrefix?: string | undefined;
  /** Milliseconds since 1970, for "Last updated". */
  readonly now: number;
  readonly localNode?: string | undefined;
  readonly stackState?: StackState | undefined;
  /** The fencing history; absent if no fencer is available. */
  readonly fencing?: readonly FencingAction[] | undefined;
}

/** The display options and filters for rendering resources. */
export interface Selection {
  readonly show: Show;
  readonly nodes: Names;
  readonly resources: Names;
}

export const includes = (names: Names, name: string | undefined): boolean =>
  name !== undefined && names.some((each) => each === '*' || each === name);

export const includesNode = (names: Names, { name }: Node): boolean =>
  names.some((each) => each === '*' || each.toLowerCase() === name.toLowerCase());

/** Whether a resource is named, or an instance of it by its full id. */
export const isNamed = (names: Names, resource: Resource): boolean =>
  includes(names, printableId(resource)) || (resource.id.includes(':') && includes(names, resource.id));

/** The filter for a node name or tag. Without a name, it selects all nodes. */
export function nodesNamed(cluster: Cluster, name: string | undefined): Names {
  if (name === undefined || name === '*') return ALL;
  if (cluster.nodesByName.has(name.toLowerCase())) return [name];
  return tagged(cluster, name).flatMap((id) => cluster.nodesById.get(id.toLowerCase())?.name ?? []);
}

/** The filter for a resource id or tag. Without an id, it selects all resources. */
export function resourcesNamed(cluster: Cluster, id: string | undefined): Names {
  if (id === undefined || id === '*') return ALL;
  const found = findByName(cluster, actualId(cluster.cib, id));
  if (found) return [id.includes(':') ? found.id : printableId(found)];
  return tagged(cluster, id).flatMap((member) => {
    const resource = findByName(cluster, member);
    return resource ? [printableId(resource)] : [];
  });
}

/** The first resource whose id matches, with or without `:N`. */
export function findByName(cluster: Cluster, id: string): Resource | undefined {
  const search = (resources: readonly Resource[]): Resource | undefined => {
    for (const resource of resources) {
      if (resource.id === id || resource.historyId === id || withoutInstance(resource.id) === id) return resource;
      const inside = search(resource.children);
      if (inside) return inside;
    }
    return undefined;
  };
  return search(cluster.resources);
}
