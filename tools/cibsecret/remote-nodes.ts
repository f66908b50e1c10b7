import { unpack } from '../../cib/cluster/unpack.js';
import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { Context } from '../../lib/command/context.js';
import { isLabCopy } from '../../lib/os/lab.js';
import { SECRETS_VERSION } from '../../lib/os/previous-release.js';
import { PROTOCOL_VERSIONS } from '../../lib/os/versions.js';
import { askRemoteNodes } from '../../lib/setup/upgrade/remote-nodes.js';

/** @throws CibError if a remote or guest node runs 0.8.0, whose agents get the values in its own files */
export async function requireUpgradedRemoteNodes(client: CibClient, context: Context): Promise<void> {
  // A copy's CIB has the addresses of the real nodes.
  if (isLabCopy(context.env)) return;
  const cluster = unpack(await queryCib(client), { now: context.now().getTime() });
  const { refusing } = await askRemoteNodes(cluster, { ...PROTOCOL_VERSIONS, min: SECRETS_VERSION }, context.env);
  if (refusing.length === 0) return;
  throw new CibError('EBUSY', `Cannot change a secret while 0.8.0 runs on ${refusing.join(', ')}`, {}, [
    'Upgrade and restart pacemaker_remote there. If no resource there needs the secret, use --force',
  ]);
}
