/** The hosts of docs/recipes/bundles.md. */
import { execFileSync } from 'node:child_process';
import { buildPackage, formCluster, installPackage } from './cluster.js';
import type { DebianHosts } from './hosts.js';
import { followManual } from './manual.js';
import { mariadbImage } from './mariadb.js';
import { activeHost, disableThrottling } from './outages.js';

export const PAGE = 'recipes/bundles';
export const PODMAN_PACKAGES = ['podman', 'runc', 'netavark', 'iptables'];

const STORAGE_CONF = `[storage]
driver = "overlay"
runroot = "/run/containers/storage"
graphroot = "/mnt/local/containers"
`;
/** The hosts' cgroups may lack the pids controller. */
const CONTAINERS_CONF = '[containers]\npids_limit = 0\n';

/** The hosts have no package mirror, so the base image has MariaDB already, and no package sources. */
async function importBaseImage(hosts: DebianHosts): Promise<void> {
  const excluded = ['etc/apt/sources.list*', 'usr/share/doc', 'usr/share/locale', 'var/lib/mysql/*'];
  const options = ['--numeric-owner', ...excluded.map((path) => `--exclude=./${path}`)];
  execFileSync('tar', ['-cf', '/run/shared-volume/debian.tar', ...options, '-C', mariadbImage(), '.']);
  await hosts.each(async (host) => {
    await hosts.write(host, '/etc/containers/storage.conf', STORAGE_CONF);
    await hosts.write(host, '/etc/containers/containers.conf', CONTAINERS_CONF);
    // At boot, podman found that its default directory cannot hold overlays, and cached that.
    await hosts.run(host, 'rm -rf /run/containers; podman import /mnt/shared/debian.tar localhost/debian');
  });
  await hosts.run('node1', 'rm /mnt/shared/debian.tar');
}

/**
 * Builds the recipe's image on every host, and forms the cluster.
 * @returns the output of the builds
 */
export async function setUpBundleHosts(hosts: DebianHosts): Promise<string> {
  const file = buildPackage('deb');
  await installPackage(hosts, file);
  await importBaseImage(hosts);
  await hosts.each((host) => hosts.upload(host, file, '/root/metronome.deb'));
  const output = await followManual(hosts, PAGE, 'Build the image');
  await formCluster(hosts);
  await disableThrottling(hosts);
  return output;
}

/** Runs a script in the container that serves the client. */
export const inContainer = async (hosts: DebianHosts, script: string): Promise<string> =>
  hosts.run(await activeHost(hosts), 'podman exec -i $(podman ps -q) sh -e', script);
