/** Makes the host of `--host` the node of this process. */
import { homedir } from 'node:os';
import { CibError } from '../../cib/result/error.js';
import { setLocalZone } from '../../cib/time/local.js';
import { parsePosixZone, parseZoneFile } from '../../cib/time/zone.js';
import { useClusterNode } from '../../lib/os/cluster-node.js';
import type { Environment } from '../../lib/os/environment.js';
import { isLabCopy } from '../../lib/os/lab.js';
import { RemoteNode } from '../../lib/remote/node.js';
import type { Destination, LoginKind } from '../../lib/remote/ssh.js';
import { NODE_VARIABLES } from '../../lib/remote/survey.js';

/**
 * @param env gets the host's values of the variables that locate a node's files
 * @throws CibError if the login fails
 */
export async function useHost(
  destination: Destination,
  env: Record<string, string | undefined>,
  kind: LoginKind = 'first',
): Promise<RemoteNode> {
  const node = await RemoteNode.open(destination, kind, clustersDirectory(env));
  if (isLabCopy(node.env)) {
    node.close();
    throw new CibError('ENOTSUP', `${destination.host} is in a lab copy, whose stand-ins only work locally`);
  }
  useClusterNode(node);
  for (const name of NODE_VARIABLES) env[name] = node.env[name];
  // Otherwise `path.ocf_root` would set it.
  env['OCF_ROOT'] ??= '/usr/lib/ocf';
  const { name, file } = node.survey.zone;
  setLocalZone(() => (file.length > 0 ? parseZoneFile(file) : parsePosixZone(name)) ?? (() => 0));
  return node;
}

const clustersDirectory = (env: Environment): string =>
  `${env['XDG_STATE_HOME'] || `${env['HOME'] || homedir()}/.local/state`}/crm/clusters`;
