import type { Candidate } from '../../../../cib/cluster/model/node.js';
import type { Primitive, Resource } from '../../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../../cib/number/score.js';
import { addColocation } from '../../constraints/add.js';

/** The colocation score for a connection that may run on another node than its container. */
const CONTAINER_PREFERENCE_SCORE = 10_000;

/** Colocates a primitive with its container, and bans it from unsupported node types. */
export function colocateWithContainer(primitive: Primitive): void {
  if (!primitive.managed) return;
  const { container } = primitive;
  if (container) {
    let connection: Resource | undefined;
    if (primitive.isRemoteConnection) {
      if (!primitive.remoteNestingAllowed) avoidRemoteNodes(container);
    } else connection = connectionProvidedBy(container);
    if (connection) stayOnNodeOf(primitive, connection);
    else {
      const score = primitive.remoteNestingAllowed ? CONTAINER_PREFERENCE_SCORE : INFINITY_SCORE;
      addColocation({
        id: '#resource-with-container',
        dependent: primitive,
        primary: container,
        score,
        influence: true,
      });
    }
  }
  if (primitive.isRemoteConnection || primitive.fenceDevice) avoidRemoteNodes(primitive);
}

/** Remote connections and fence devices are run by full cluster nodes. */
function avoidRemoteNodes(resource: Resource): void {
  for (const candidate of resource.candidates.values()) if (candidate.node.remote) forbid(resource, candidate);
}

function forbid(resource: Resource, candidate: Candidate): void {
  candidate.score = -INFINITY_SCORE;
  resource.cluster.scoreTrace?.add(resource, candidate.node, -INFINITY_SCORE, { source: 'remote' });
}

function stayOnNodeOf(resource: Resource, connection: Resource): void {
  for (const candidate of resource.candidates.values()) {
    if (candidate.node.remote !== connection) forbid(resource, candidate);
  }
}

/** The connection to a guest node that a resource runs. */
export function guestConnectionOf({ contained, cluster }: Resource): Resource | undefined {
  if (!cluster.haveRemoteNodes) return undefined;
  return contained.find(({ isRemoteConnection }) => isRemoteConnection);
}

/** If a container is a remote node's connection or a guest's virtual machine, its resources run on that node. */
export const connectionProvidedBy = (container: Resource): Resource | undefined =>
  container.isRemoteConnection ? container : guestConnectionOf(container);
