/** The quorum device's server. */

import { handleCertificate } from '../../clients/node/certificates.js';
import { readSettings, settingOf, withSettings } from '../../clients/sbd/sysconfig.js';
import type { Step } from '../../hosts/driver.js';
import { openFirewall } from '../../hosts/firewall.js';
import { hasProgram, type Setup } from '../../hosts/setup.js';
import { accessTo } from '../../hosts/ssh-access.js';
import { HostError } from '../../os/processes/host-error.js';
import { isActive } from '../../os/processes/services.js';

const QNETD = 'corosync-qnetd';
const SETTINGS_FILES = ['/etc/sysconfig/corosync-qnetd', '/etc/default/corosync-qnetd'];
const OPTIONS = 'COROSYNC_QNETD_OPTIONS';
const PORT_OPTION = /(?:^|\s)-p\s*(\d+)/;
const DEFAULT_PORT = '5403';
const DISCONNECT_TIMEOUT_MS = 3000;

/**
 * Checks the server, and plans its start.
 * @param requested the port; by default the one that the server is configured with
 */
export async function planServer(
  setup: Setup,
  host: string,
  requested: string | undefined,
): Promise<{ port: string; step: Step }> {
  const { runner, services } = setup;
  if (!(await hasProgram(setup, host, QNETD))) throw new HostError('ENOENT', host, `${QNETD} is not installed`);
  const settings = await readSettings(runner, host, SETTINGS_FILES);
  const options = settingOf(settings, OPTIONS) ?? '';
  const configured = PORT_OPTION.exec(options)?.[1] ?? DEFAULT_PORT;
  const port = requested ?? configured;
  const isRunning = await isActive(services, host, QNETD);
  // A drop-in may set a port that differs from the settings file.
  if (
    isRunning &&
    port !== configured &&
    !(await runner.run(host, ['ss', '-Hltnp', `sport = :${port}`])).stdout.includes(QNETD)
  )
    throw new HostError(
      'EINVAL',
      host,
      `${QNETD} listens on port ${configured}, not ${port}: use --qnetd-port ${configured}`,
    );
  const run = async (): Promise<void> => {
    await handleCertificate(accessTo(setup, host), 'serve');
    if (!isRunning && port !== configured) {
      const value = `${options.replace(PORT_OPTION, '')} -p ${port}`.trim();
      await runner.write(host, settings.path, withSettings(settings.text, { [OPTIONS]: value }));
    }
    await openFirewall(setup, host, `${port}/tcp`);
    await services.start(host, QNETD);
    await services.enable(host, QNETD);
  };
  return { port, step: { name: 'qdevice', title: `Starting ${QNETD} on ${host}`, effect: 'none', run } };
}

/**
 * qnetd treats two clusters with the same name as partitions of one cluster.
 * @param ownClients how many of this cluster's nodes may be connected
 */
export const uniqueNameStep = ({ runner }: Setup, host: string, cluster: string, ownClients: number): Step => ({
  name: 'qdevice',
  timeoutMs: DISCONNECT_TIMEOUT_MS,
  effect: 'none',
  async verify() {
    const { status, stdout, stderr } = await runner.run(host, ['corosync-qnetd-tool', '-l', '-c', cluster]);
    if (status !== 0) return `Cannot list the clusters of qnetd on ${host}: ${stderr.trim()}`;
    if ((stdout.match(/^\s*Node ID \d+:/gm) ?? []).length <= ownClients) return undefined;
    return `This cluster's name "${cluster}" already exists on qnetd server ${host}: choose another with 'init -n' or 'cluster rename'`;
  },
});
