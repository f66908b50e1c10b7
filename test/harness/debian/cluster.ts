import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { FENCING_RECORDS } from '../../../cib/document/fencings.js';
import { repository } from '../repository.js';
import { cachedDirectory } from './cache.js';
import type { DebianHosts } from './hosts.js';

export const ROOT = repository(import.meta.dirname);

type Format = 'deb' | 'rpm' | 'tar';

/** The runner's directory. A benchmark, or a test that runs without the runner, gets its own. */
function packagesDirectory(): string {
  const shared = process.env['METRONOME_TEST_PACKAGES'];
  if (shared) return shared;
  const own = mkdtempSync(join(tmpdir(), 'packages-'));
  process.on('exit', () => rmSync(own, { recursive: true }));
  return own;
}

/** The script prints the files' paths. They are kept as relative ones, because the cache renames their directory. */
const BUILD_PACKAGES = `"$@" --output . > paths
xargs -d '\\n' realpath --relative-to=. < paths > files`;

/**
 * Packages a build, by default for this machine, once in a run.
 * @returns metronome's file, then those of its aliases
 */
export function buildPackages(format: Format, from = join(ROOT, 'dist'), kind = 'full', arch = process.arch): string[] {
  const options = ['--package', kind, '--format', format, '--arch', arch, '--fast', '--from', resolve(from)];
  const command = [process.execPath, join(ROOT, 'build', 'package', 'main.mjs'), ...options];
  const name = createHash('sha256').update(JSON.stringify(options)).digest('hex').slice(0, 12);
  const directory = cachedDirectory(name, BUILD_PACKAGES, command, packagesDirectory());
  const files = readFileSync(join(directory, 'files'), 'utf8').trim().split('\n');
  return files.map((file) => join(directory, file));
}

export const buildPackage = (format: Format, from?: string): string => buildPackages(format, from)[0] as string;

export async function installPackage(hosts: DebianHosts, file = buildPackage('deb')): Promise<void> {
  await hosts.each(async (host) => {
    await hosts.upload(host, file, '/root/metronome.deb');
    await hosts.run(host, 'apt-get install -y --allow-downgrades ./metronome.deb; rm metronome.deb');
  });
}

/** Lets root log in from every host to every host. */
export async function shareSshKey(hosts: DebianHosts): Promise<void> {
  const key = await hosts.run('node1', "ssh-keygen -q -t ed25519 -N '' -f /run/key; cat /run/key");
  await hosts.each(async (host) => {
    await hosts.write(host, '/root/.ssh/id_ed25519', key, '600');
    await hosts.run(host, 'ssh-keygen -y -f .ssh/id_ed25519 > .ssh/authorized_keys');
  });
}

export const waitForNodes = (hosts: DebianHosts, nodes = hosts.names): Promise<string> =>
  hosts.until(nodes[0] as string, 'crm_mon -1', new RegExp(`Online: \\[ ${nodes.join(' ')} \\]`));

/** Keeps earlier fencings from counting towards `fencing-loop-limit`, for a test that causes one fault after another. */
export const resetFencingCounts = (hosts: DebianHosts, host = 'node1'): Promise<string> =>
  hosts.run(host, `cibadmin --delete-all --force --xpath ${FENCING_RECORDS}`);

/** Makes a cluster with working fencing of hosts that have metronome installed. */
export async function formCluster(hosts: DebianHosts, nodes = hosts.names): Promise<void> {
  const [first = '', ...others] = nodes;
  await shareSshKey(hosts);
  await hosts.each((host) => hosts.run(host, 'systemctl stop corosync; rm /etc/corosync/corosync.conf'));
  await hosts.run(first, 'crm cluster init -y');
  for (const node of others) await hosts.run(node, `crm cluster join -y -c ${first}`);
  await waitForNodes(hosts, nodes);
  await hosts.run(first, 'crm configure primitive power stonith:fence_power');
  await hosts.run(first, 'crm -w configure property stonith-enabled=true');
}
