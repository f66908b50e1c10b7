/** Opens the cluster's ports in firewalld or ufw, where one is installed. */

import type { Host } from './runner.js';
import { hasProgram, runOrThrow, type Setup } from './setup.js';

type Commands = Pick<Setup, 'runner'>;

/** The ports of firewalld's service `high-availability`. */
const PORTS = ['2224/tcp', '3121/tcp', '5403/tcp', '9929/tcp', '9929/udp', '21064/tcp', '5404:5412/udp'];

/** @param port a single port to open instead of all cluster ports, such as `5403/tcp` */
export async function openFirewall(setup: Commands, host: Host, port?: string): Promise<void> {
  if (await hasProgram(setup, host, 'firewall-cmd'))
    await changeFirewalld(setup, host, port ? `--add-port=${port}` : '--add-service=high-availability');
  else if (await hasProgram(setup, host, 'ufw'))
    for (const each of port ? [port] : PORTS) await runOrThrow(setup, host, ['ufw', 'allow', each]);
}

/** ufw's rules stay, because they are indistinguishable from the administrator's. */
export async function closeFirewall(setup: Commands, host: Host): Promise<void> {
  if (await hasProgram(setup, host, 'firewall-cmd'))
    await changeFirewalld(setup, host, '--remove-service=high-availability');
}

/** Applies a change without reloading firewalld, which would drop the administrator's runtime rules. */
async function changeFirewalld(setup: Commands, host: Host, change: string): Promise<void> {
  const isRunning = (await setup.runner.run(host, ['firewall-cmd', '--state'])).status === 0;
  await runOrThrow(setup, host, isRunning ? ['firewall-cmd', '--permanent', change] : ['firewall-offline-cmd', change]);
  if (isRunning) await runOrThrow(setup, host, ['firewall-cmd', change]);
}
