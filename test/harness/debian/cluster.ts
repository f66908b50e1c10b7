import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../repository.js';
import type { DebianHosts } from './hosts.js';

export const ROOT = repository(import.meta.dirname);

type Format = 'deb' | 'rpm' | 'tar';

/**
 * Packages the current build in `dist` for this machine, in the /run of the test's namespace.
 * @returns metronome's file, then those of its aliases
 */
export function buildPackages(format: Format, from = join(ROOT, 'dist'), kind = 'full'): string[] {
  const output = mkdtempSync('/run/package-');
  const options = ['--format', format, '--arch', process.arch, '--fast', '--from', from, '--output', output];
  const script = join(ROOT, 'build', 'package', 'main.mjs');
  return execFileSync(process.execPath, [script, '--package', kind, ...options], { encoding: 'utf8' })
    .trim()
    .split('\n');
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
