/** An upgrade restarts no `pacemaker_remote`, so remote nodes and container images can be older than the cluster. */
import { parameters } from '../../../cib/cluster/meta.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { acceptsVersions, defaultRemotePort, endpointOf, readRemoteKey } from '../../clients/executor/remote.js';
import type { Environment } from '../../os/environment.js';
import { rangeText, type VersionRange } from '../../os/versions.js';
import type { NodeBuild } from './builds.js';

const REMEDY = 'Upgrade and restart pacemaker_remote there, or rebuild the image of the bundle, and then try again';

/** The online remote and guest nodes that speak none of these versions, and those that this host could not ask. */
async function askRemoteNodes(
  { nodes }: Cluster,
  protocol: VersionRange,
  env: Environment,
): Promise<{ refusing: string[]; unknown: string[] }> {
  const ask = async (name: string, connection: Resource): Promise<boolean> => {
    const { host, port } = endpointOf(name, Object.fromEntries(parameters(connection)), defaultRemotePort(env));
    const address = host === '#uname' ? (connection.container?.activeNodes[0]?.name ?? name) : host;
    return acceptsVersions({ host: address, port, key: readRemoteKey(env) }, protocol);
  };
  const answers = await Promise.all(
    nodes.map(async ({ name, remote, online }) => !remote || !online || ask(name, remote).catch(ignoreCibError)),
  );
  const namesWith = (answer: false | undefined): string[] =>
    nodes.flatMap(({ name }, index) => (answers[index] === answer ? name : []));
  return { refusing: namesWith(false), unknown: namesWith(undefined) };
}

/**
 * @returns the online nodes that this host could not ask
 * @throws CibError `ENOTSUP` if the target could not connect to a remote or guest node that is online
 */
export async function checkRemoteNodes(
  cluster: Cluster,
  target: Pick<NodeBuild, 'id' | 'protocol'>,
  env: Environment,
): Promise<string[]> {
  const { refusing, unknown } = await askRemoteNodes(cluster, target.protocol, env);
  if (refusing.length === 0) return unknown;
  const problem = `${target.id} could not connect to ${refusing.join(', ')}: it needs protocol ${rangeText(target.protocol)}`;
  throw new CibError('ENOTSUP', problem, {}, [REMEDY]);
}
