/** The quorum device's server, and the certificates that it signs. */

import { readSettings, settingOf, withSettings } from '../../../daemon/clients/sbd/sysconfig.js';
import { HostError } from '../../../daemon/host/processes/host-error.js';
import { isActive } from '../../../daemon/host/processes/services.js';
import { packDirectory, replaceDirectory } from '../../hosts/copy.js';
import type { Step } from '../../hosts/driver.js';
import { everywhere } from '../../hosts/fanout.js';
import { openFirewall } from '../../hosts/firewall.js';
import { has, must, type Setup } from '../../hosts/setup.js';
import { DEVICE_CERTIFICATES } from '../../hosts/ssh-hosts.js';

const QNETD = 'corosync-qnetd';
const DATABASE = '/etc/corosync/qnetd/nssdb';
const AUTHORITY = `${DATABASE}/qnetd-cacert.crt`;
const SETTINGS_FILES = ['/etc/sysconfig/corosync-qnetd', '/etc/default/corosync-qnetd'];
const OPTIONS = 'COROSYNC_QNETD_OPTIONS';
const PORT_OPTION = /(?:^|\s)-p\s*(\d+)/;
const DEFAULT_PORT = '5403';
const DISCONNECT_TIMEOUT_MS = 3000;

/** Several clusters may use the server's database at once. */
const LOCKED = ['flock', '/run/corosync-qnetd-setup.lock', 'sh', '-ec'];
const INITIALIZE = `[ -e ${AUTHORITY} ] || corosync-qnetd-certutil -i`;
/** Reads a request and prints the certificate, both in base64. */
const SIGN = `file=$(mktemp); trap 'rm -f "$file"' EXIT; base64 -d >"$file"
corosync-qnetd-certutil -s -c "$file" -n "$1" >&2; base64 "${DATABASE}/cluster-$1.crt"`;
/** Starts a node's database from the authority's certificate, and prints a request. */
const REQUEST = `rm -rf "$1"; mkdir -p -m 770 "$1"; cat >"$1/qnetd-cacert.crt"
corosync-qdevice-net-certutil -i -c "$1/qnetd-cacert.crt" >&2
corosync-qdevice-net-certutil -r -n "$2" >&2; base64 "$1/qdevice-net-node.crq"`;
const IMPORT = 'base64 -d >"$1/cluster.crt"; corosync-qdevice-net-certutil -M -c "$1/cluster.crt"';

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
  if (!(await has(setup, host, QNETD))) throw new HostError('ENOENT', host, `${QNETD} is not installed`);
  const settings = await readSettings(runner, host, SETTINGS_FILES);
  const options = settingOf(settings, OPTIONS) ?? '';
  const configured = PORT_OPTION.exec(options)?.[1] ?? DEFAULT_PORT;
  const port = requested ?? configured;
  const isRunning = await isActive(services, host, QNETD);
  // A drop-in may set another port than the file.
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
    await must(setup, host, [...LOCKED, INITIALIZE]);
    if (!isRunning && port !== configured) {
      const value = `${options.replace(PORT_OPTION, '')} -p ${port}`.trim();
      await runner.write(host, settings.path, withSettings(settings.text, { [OPTIONS]: value }));
    }
    await openFirewall(setup, host, `${port}/tcp`);
    await services.start(host, QNETD);
    await services.enable(host, QNETD);
  };
  return { port, step: { name: 'qdevice', title: `Starting ${QNETD} on ${host}`, run } };
}

/** qnetd takes two clusters of one name for partitions of one cluster. @param ownClients how many of ours may be connected */
export const uniqueNameStep = ({ runner }: Setup, host: string, cluster: string, ownClients: number): Step => ({
  name: 'qdevice',
  timeoutMs: DISCONNECT_TIMEOUT_MS,
  async verify() {
    const { status, stdout, stderr } = await runner.run(host, ['corosync-qnetd-tool', '-l', '-c', cluster]);
    if (status !== 0) return `Cannot list the clusters of qnetd on ${host}: ${stderr.trim()}`;
    if ((stdout.match(/^\s*Node ID \d+:/gm) ?? []).length <= ownClients) return undefined;
    return `This cluster's name "${cluster}" already exists on qnetd server ${host}: choose another with 'init -n' or 'cluster rename'`;
  },
});

async function certificatesOn({ runner }: Setup, node: string): Promise<string | undefined> {
  const { status } = await runner.run(node, ['test', '-d', DEVICE_CERTIFICATES]);
  return status === 0 ? packDirectory(runner, node, DEVICE_CERTIFICATES) : undefined;
}

/** All nodes share one certificate, so any member can supply it. */
export async function fetchCertificates(setup: Setup, seed: string): Promise<void> {
  const archive = await certificatesOn(setup, seed);
  if (archive !== undefined) await replaceDirectory(setup.runner, undefined, DEVICE_CERTIFICATES, archive);
}

export function certificateStep(setup: Setup, host: string, cluster: string, nodes: readonly string[]): Step {
  const { runner } = setup;
  const before = new Map<string, string | undefined>();
  return {
    name: 'qdevice',
    title: `Exchanging certificates with ${host}`,
    async run() {
      await everywhere(nodes, async (node) => before.set(node, await certificatesOn(setup, node)));
      const authority = await must(setup, host, ['cat', AUTHORITY]);
      const request = await must(
        setup,
        undefined,
        ['sh', '-ec', REQUEST, 'request-certificate', DEVICE_CERTIFICATES, cluster],
        authority,
      );
      const signed = await must(setup, host, [...LOCKED, SIGN, 'sign-certificate', cluster], request);
      await must(setup, undefined, ['sh', '-ec', IMPORT, 'import-certificate', DEVICE_CERTIFICATES], signed);
      const archive = await packDirectory(runner, undefined, DEVICE_CERTIFICATES);
      await everywhere(nodes, (node) => replaceDirectory(runner, node, DEVICE_CERTIFICATES, archive));
    },
    undo: () =>
      everywhere([...before.keys()], (node) => {
        const archive = before.get(node);
        return archive === undefined
          ? deleteCertificates(setup, node)
          : replaceDirectory(runner, node, DEVICE_CERTIFICATES, archive);
      }),
  };
}

const deleteCertificates = (setup: Setup, node: string): Promise<string> =>
  must(setup, node, ['rm', '-rf', DEVICE_CERTIFICATES]);
