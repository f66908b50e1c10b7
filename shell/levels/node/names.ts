import { hostname } from 'node:os';
import { CibError } from '../../../cib/result/error.js';
import { localDaemons } from '../../../lib/command/daemons.js';
import type { Session } from '../../session.js';

/** The cluster's name for a node, by default the local one. An unknown name is returned as it is. */
export async function nodeName(session: Session, given?: string): Promise<string> {
  const workspace = await session.workspace();
  if (given !== undefined) return workspace.nodeName(given) ?? given;
  return (
    workspace.nodeName(session.host) ??
    (await controllerName(session)) ??
    workspace.nodeName(hostname()) ??
    session.host
  );
}

/** corosync.conf may give the node a name that is not the short host name. */
async function controllerName({ env }: Session): Promise<string | undefined> {
  if (env['CIB_file']) return undefined;
  try {
    const controller = await localDaemons(env, 'crm').controller();
    return (await controller.nodes().finally(() => controller.close())).self.name;
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
}
