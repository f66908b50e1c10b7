import { groupBy } from '../../../cib/order/lists.js';
import { isSampleConfiguration } from '../../../lib/clients/node/wipe.js';
import type { PcsContext } from '../cli/context.js';
import { largestFirst } from '../output/messages.js';
import { listed, plural } from '../output/text.js';
import { requestHosts, requestOrReport } from '../pcsd/client.js';

interface HostInfo {
  readonly services: Readonly<
    Record<string, { readonly installed: boolean; readonly running: boolean; readonly version: string | null }>
  >;
  readonly cluster_configuration_exists: boolean;
}

const CLUSTER_SERVICES = ['pacemaker', 'corosync'];

/** Report hosts that lack a service, or belong to a cluster already. */
export async function checkHosts(
  context: PcsContext,
  names: readonly string[],
  required = CLUSTER_SERVICES,
): Promise<void> {
  const { reports } = context;
  const infos = [...(await requestOrReport(context, names, 'check_host'))].map(
    ([name, body]) => [name, JSON.parse(body) as HostInfo] as const,
  );
  let isInCluster = false;
  for (const [name, info] of infos) {
    const { services } = info;
    // A remote node does not use Corosync, so the sample cluster can stay.
    const isSample = !required.includes('corosync') && (await hasSampleCluster(context, name, info));
    const isConfigured = info.cluster_configuration_exists && !isSample;
    const missing = required.filter((service) => !services[service]?.installed);
    if (missing.length > 0) reports.error(`${name}: Required cluster services not installed: ${listed(missing)}`);
    const running = [...(isSample ? [] : CLUSTER_SERVICES), 'pacemaker_remote'].filter(
      (service) => services[service]?.running,
    );
    if (running.length > 0) {
      const noun = plural(running, 'service');
      const are = plural(running, 'is');
      reports.forceableError(
        `${name}: The host seems to be in a cluster already as the following ${noun} ${are} found to be running: ${listed(running)}. If the host is not part of a cluster, stop the ${noun} and retry`,
      );
    }
    if (isConfigured) {
      reports.forceableError(
        `${name}: The host seems to be in a cluster already as cluster configuration files have been found on the host`,
      );
    }
    isInCluster ||= running.length > 0 || isConfigured;
  }
  checkVersions(context, infos);
  if (isInCluster && !context.has('force')) {
    reports.error(
      'Some nodes are already in a cluster. Enforcing this will destroy existing cluster on those nodes. You should remove the nodes from their clusters instead to keep the clusters working properly',
    );
  }
  reports.check();
}

/** Debian's sample cluster counts as a real one if Pacemaker runs on it. */
async function hasSampleCluster(context: PcsContext, name: string, info: HostInfo): Promise<boolean> {
  if (!info.cluster_configuration_exists || info.services['pacemaker']?.running) return false;
  const reply = (await requestHosts(context, [name], 'get_corosync_conf')).get(name);
  return reply?.kind === 'answered' && isSampleConfiguration(reply.body);
}

function checkVersions({ reports }: PcsContext, infos: readonly (readonly [string, HostInfo])[]): void {
  for (const service of [...CLUSTER_SERVICES, 'pcsd']) {
    const named = infos.map(([name, { services }]) => ({ name, version: services[service]?.version ?? 'None' }));
    const hosts = groupBy(named, ({ version }) => version);
    if (hosts.size < 2) continue;
    const parts = largestFirst(hosts, 'host', (version) => `version ${version}`);
    reports.error(`Hosts do not have the same version of '${service}'; ${parts}`);
  }
}
