import '../../system/debian-13/release.js';
import { buildPackage } from '../../harness/debian/cluster.js';
import type { DebianHosts } from '../../harness/debian/hosts.js';

/** sbd is only installed, and so enabled. */
export const PACKAGES = ['fish', 'sbd', 'sudo', 'tcsh'];

/** Installs metronome, and makes root's shell print text before and after each SSH command. */
export async function prepare(hosts: DebianHosts, host: string): Promise<void> {
  await hosts.upload(host, buildPackage('deb'), '/root/metronome.deb');
  await hosts.run(host, 'apt-get install -y ./metronome.deb; rm metronome.deb');
  await hosts.write(host, '/root/.bashrc', "echo Welcome; trap 'echo Goodbye' EXIT\n");
}

/** Replaces the password that an operator types when a host first logs in to node1. */
export async function authorize(hosts: DebianHosts, host: string): Promise<void> {
  const key = await hosts.run(host, "ssh-keygen -q -t rsa -b 2048 -N '' -f .ssh/id_rsa; cat .ssh/id_rsa.pub");
  await hosts.run('node1', 'cat >> .ssh/authorized_keys', key);
}
