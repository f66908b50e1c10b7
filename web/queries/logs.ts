import { unpack } from '../../cib/cluster/unpack.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { type ResourceLogs, resourceLogs } from '../../lib/history/live/resource-logs.js';
import { readCib } from '../access.js';

const MAX_FAILURES = 10;

/**
 * As `crm resource logs`. Only root and hacluster get the agents' output.
 * @throws CibError
 */
export async function logsOf(
  client: CibClient,
  resource: string,
  now: number,
  user: string | undefined,
): Promise<ResourceLogs> {
  const { root } = await upgradeConfigured(await readCib(client));
  const context = {
    // pcsd runs as root, so the user's name decides on access to the event log.
    env: { ...process.env, CIB_user: user },
    cib: async () => client,
    runner: () => Promise.reject(new CibError('ENOTSUP', 'the web UI does not log in to other nodes')),
  };
  return resourceLogs(context, unpack(root, { now }), {
    resource,
    count: MAX_FAILURES,
    secretNames: configuredSecrets(),
  });
}
