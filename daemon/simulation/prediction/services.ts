/** Services are resources as their users see them: all instances of a cloned primitive, or of a bundle, are one. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, cloneOf, groupOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { targetRole } from '../../../cib/cluster/target-role.js';

export interface Instance {
  readonly primitive: Primitive;
  /** In a bundle: the node that runs the container. */
  readonly node: string;
  readonly isPromoted: boolean;
}

/** The healthy instances of each configured service, sorted by node. */
export type Placement = ReadonlyMap<string, readonly Instance[]>;

/** A bundle stands for the primitive in it, or else for its containers. Its other parts belong to no service. */
export function serviceOf(primitive: Resource): string | undefined {
  const bundle = bundleOf(primitive);
  if (!bundle) return primitive.xml.id ?? primitive.id;
  return (bundle.child ? cloneOf(primitive) : primitive.isReplicaContainer) ? bundle.id : undefined;
}

/** A fence device works even while its resource is stopped, and a connection matters only for what runs behind it. */
export const servesClients = ({ fenceDevice, isRemoteConnection }: Resource): boolean =>
  !fenceDevice && !isRemoteConnection;

/** The node itself, unless it is the container of a bundle. */
export function hostOf(node: Node, when: 'current' | 'assigned'): Node {
  const container = node.remote?.container;
  if (!container || !bundleOf(container)) return node;
  return (when === 'assigned' ? container.assigned : container.activeNodes[0]) ?? node;
}

/**
 * @param isAlive false for an instance that has ended although the cluster counts it as active
 * @param started primitives that have started on their assigned node since the cluster was unpacked
 */
export function placementOf(
  cluster: Cluster,
  isAlive: (primitive: Primitive, node: Node) => boolean = () => true,
  started: ReadonlySet<Resource> = new Set(),
): Placement {
  const placement = new Map<string, Instance[]>();
  for (const primitive of primitivesOf(cluster)) {
    const service = serviceOf(primitive);
    if (service === undefined || primitive.removed) continue;
    const instances = placement.get(service) ?? [];
    placement.set(service, instances);
    const { assigned, activeNodes, failed, role } = primitive;
    if (assigned && started.has(primitive)) {
      instances.push({ primitive, node: hostOf(assigned, 'assigned').name, isPromoted: false });
    } else if (!failed) {
      for (const node of activeNodes) {
        if (isAlive(primitive, node))
          instances.push({ primitive, node: hostOf(node, 'current').name, isPromoted: role === Role.promoted });
      }
    }
  }
  for (const instances of placement.values())
    if (instances.length > 1) instances.sort((a, b) => (a.node < b.node ? -1 : 1));
  return placement;
}

export const nodesOf = (instances: readonly Instance[] = []): string[] => instances.map(({ node }) => node);

export const promotedOf = (instances: readonly Instance[] = []): Instance[] =>
  instances.filter(({ isPromoted }) => isPromoted);

/** A primitive, the group members before it, and the collectives around it: their settings restrict it too. */
export function governorsOf(primitive: Resource): Resource[] {
  const group = groupOf(primitive);
  const found = group?.colocated ? group.children.slice(0, group.children.indexOf(primitive)) : [];
  for (let each: Resource | undefined = primitive; each; each = each.parent) found.push(each);
  return found;
}

export interface Outages {
  /** Services without an active instance. */
  readonly down: readonly string[];
  /** Services that are active, but have no promoted instance. */
  readonly unpromoted: readonly string[];
}

export const outagesIn = ({ down, unpromoted }: Outages): string[] => [...down, ...unpromoted];

/** The services that do not reach the role which `target-role` and tickets allow them. */
export function existingOutages(cluster: Cluster, placement: Placement): Outages {
  const [down, unpromoted] = [new Set<string>(), new Set<string>()];
  for (const primitive of primitivesOf(cluster)) {
    const service = serviceOf(primitive);
    if (service === undefined || primitive.removed || !servesClients(primitive)) continue;
    const [instances = [], wanted] = [placement.get(service), wantedRole(primitive)];
    if (instances.length === 0 && wanted !== Role.stopped) down.add(service);
    else if (wanted === Role.promoted && promotedOf(instances).length === 0) unpromoted.add(service);
  }
  return { down: [...down], unpromoted: [...unpromoted] };
}

function wantedRole(primitive: Primitive): Role {
  const governors = governorsOf(primitive);
  const roles = governors.map(targetRole);
  const missing = governors.flatMap(({ tickets }) => tickets).filter(({ ticket }) => !ticket.granted || ticket.standby);
  const clone = cloneOf(primitive);
  if (clone?.cloneMax === 0 || roles.includes(Role.stopped) || missing.some(({ role }) => role !== Role.promoted))
    return Role.stopped;
  const mayPromote = clone?.promotable && clone.promotedMax > 0 && !roles.includes(Role.unpromoted);
  return mayPromote && missing.length === 0 ? Role.promoted : Role.started;
}
