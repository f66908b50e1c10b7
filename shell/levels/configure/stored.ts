import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { Workspace } from '../../../lib/editing/workspace.js';
import { clusterNode } from '../../../lib/os/cluster-node.js';
import { nodeDirectories } from '../../../lib/os/fs/directories.js';
import { readStoredCib } from '../../../lib/store/stored.js';
import type { Session } from '../../session.js';

/**
 * The configuration on a stopped node's disk, to be shown. It never becomes the session's workspace.
 * @param failure the connection error; rethrown if the node is not stopped, is remote, or has no readable CIB
 */
export async function storedConfiguration(session: Session, failure: unknown): Promise<Workspace> {
  if (!(failure instanceof CibError) || failure.code !== 'ENOTCONN' || clusterNode.remote) throw failure;
  const directory = nodeDirectories(session.env).cib;
  const text = await readStoredCib(directory).catch(() => Promise.reject(failure));
  session.say('warning', `Cluster is not running on this node; showing the CIB in ${directory}, which may be outdated`);
  return new Workspace(parseXml(text));
}
