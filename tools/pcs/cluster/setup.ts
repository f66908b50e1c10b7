import { existsSync } from 'node:fs';
import { readKnownHosts } from '../../../lib/clients/pcsd/known-hosts-file.js';
import { transportWarning } from '../../../lib/hosts/corosync/create.js';
import { checkQuorumSection } from '../../../lib/hosts/corosync/voters.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import type { OptionName } from '../cli/options.js';
import { accessing, layout, pathOf } from '../corosync/file.js';
import { quoted } from '../output/text.js';
import { labOf } from '../pcsd/lab.js';
import { checkNewCluster } from './check.js';
import { setUpHosts } from './live.js';
import { type NewCluster, newConfiguration, parseNewCluster } from './new.js';
import { startTimeoutSeconds } from './operate.js';

const LIVE_OPTIONS: readonly OptionName[] = ['wait', 'start', 'enable', 'no-keys-sync'];
const LOGS = '/var/log/cluster';
const DEBIAN_LOGS = '/var/log/corosync';

/** `pcs cluster setup` */
export async function setup(words: readonly string[], context: PcsContext): Promise<void> {
  const isFile = context.has('corosync_conf');
  if (isFile && LIVE_OPTIONS.some((name) => context.has(name))) {
    const names = quoted([...LIVE_OPTIONS].sort().map((name) => `--${name}`));
    throw new CommandLineError(`Cannot specify any of ${names} when '--corosync_conf' is specified`);
  }
  if (!isFile && context.has('overwrite')) {
    throw new CommandLineError("Cannot specify '--overwrite' when '--corosync_conf' is not specified");
  }
  if (!isFile && labOf(context)) {
    throw new Refused("Lab nodes already form a cluster: 'crm lab up' starts it, 'crm lab add' adds a node");
  }
  startTimeoutSeconds(context);
  const cluster = withAddresses(context, parseNewCluster(words));
  await checkNewCluster(context, cluster);
  context.reports.check();
  // Debian's pcsd does not create the log directory, and Corosync does not start without it.
  const logDirectory = !isFile && existsSync(DEBIAN_LOGS) ? DEBIAN_LOGS : LOGS;
  const root = newConfiguration(cluster, !context.has('no-cluster-uuid'), logDirectory);
  const text = layout(root);
  if (isFile) return writeNew(context, text);
  checkQuorumSection(root);
  const deprecation = transportWarning(root);
  if (deprecation) context.reports.warning(deprecation);
  const names = cluster.nodes.map(({ name }) => name);
  await setUpHosts(context, names, text);
}

/** A node's address defaults to its pcsd address if known, otherwise to its name. */
function withAddresses(context: PcsContext, cluster: NewCluster): NewCluster {
  const { known_hosts } = readKnownHosts(context);
  const nodes = cluster.nodes.map((node) => {
    if (node.addresses.length > 0) return node;
    const address = known_hosts[node.name]?.dest_list?.[0]?.addr ?? node.name;
    context.reports.info(`No addresses specified for host '${node.name}', using '${address}'`);
    return { ...node, addresses: [address] };
  });
  return { ...cluster, nodes };
}

function writeNew(context: PcsContext, text: string): void {
  const path = pathOf(context);
  if (existsSync(path) && !context.has('overwrite')) {
    throw new Refused(
      `Corosync configuration file '${path}' already exists, use --overwrite to overwrite existing file(s)`,
    );
  }
  accessing(path, `Unable to write Corosync configuration '${path}'`, () => writeDurably(path, text, 0o644));
}
