import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { valuesAt } from '../../../daemon/corosync/document.js';
import { HostError } from '../../../daemon/host/processes/host-error.js';
import { type Device, removeDevice, setDevice } from '../../hosts/corosync/device.js';
import { hasDevice, nodeSections } from '../../hosts/corosync/edit.js';
import { configurationFile, readConfiguration, writeConfiguration } from '../../hosts/corosync/file.js';
import { reload } from '../../hosts/corosync/reload.js';
import { onEach } from '../../hosts/fanout.js';
import { clusterNodes } from '../../hosts/members.js';
import { has, must, type Setup } from '../../hosts/setup.js';
import { arrangeLoginTo, arrangeLoginToSelf } from './logins.js';
import { checkSbdForQdevice } from './sbd.js';
import { pushToOthers } from './spread.js';

/** A vote from outside the cluster. */

const SERVICE = 'corosync-qdevice';
/** Certificates of a node, and of the host that votes. */
const NODE_CERTIFICATES = '/etc/corosync/qdevice/net/nssdb';
const AUTHORITY = '/etc/corosync/qnetd/nssdb/qnetd-cacert.crt';

/** @throws CibError `EINVAL` */
export function checkDevice({ port, tieBreaker, heuristics, host }: Device, self: string): void {
  const wrong = (text: string) => {
    throw new CibError('EINVAL', text);
  };
  if (host === self) wrong('host for qnetd must be a remote one');
  if (!(Number(port) > 1024 && Number(port) < 65536)) wrong('invalid qdevice port range(1024 - 65535)');
  if (!/^(lowest|highest|\d+)$/.test(tieBreaker)) wrong('invalid qdevice tie_breaker(lowest/highest/valid_node_id)');
  for (const line of heuristics?.commands ?? []) {
    if (!isAbsolute(line.split(' ')[0] ?? '')) wrong('commands for heuristics should be absolute path');
  }
}

export const isDeviceConfigured = ({ context: { env } }: Setup): boolean =>
  existsSync(configurationFile(env)) && hasDevice(readConfiguration(env));

/** Let the device vote: certificates, configuration on all nodes, the service that talks to it. */
export async function addDevice(setup: Setup, device: Device): Promise<void> {
  const { context, runner, services, note } = setup;
  if (!(await has(setup, undefined, 'corosync-qdevice'))) {
    throw new CibError('ENOENT', 'corosync-qdevice is not installed');
  }
  await arrangeLoginTo(setup, device.host);
  const { status } = await runner.run(device.host, ['sh', '-c', 'command -v corosync-qnetd']);
  if (status !== 0) throw new HostError('ENOENT', device.host, 'corosync-qnetd is not installed');
  await checkSbdForQdevice(setup);
  const root = readConfiguration(context.env);
  const isReplaced = hasDevice(root);
  if (isReplaced && !(await setup.confirm('Qdevice is already configured - overwrite?'))) return;
  const nodes = await clusterNodes(context);
  const [name = 'hacluster'] = valuesAt(root, 'totem.cluster_name');
  if (device.tls !== 'off') {
    note(`Exchanging certificates with ${device.host}`);
    await arrangeLoginToSelf(setup);
    // Those of an earlier device would be in the way
    for (const node of nodes) await must(setup, node, ['rm', '-rf', NODE_CERTIFICATES]);
    await must(setup, undefined, ['corosync-qdevice-net-certutil', '-Q', '-n', name, device.host, ...nodes]);
  }
  // The service reads its settings when it starts, and the device refuses nodes that differ in theirs: all stop first.
  if (isReplaced) await eachNode(nodes, context.host, (host) => services.stop(host, SERVICE));
  setDevice(root, device);
  writeConfiguration(root, context.env);
  await pushToOthers(setup);
  await reload(context, undefined);
  await services.start(device.host, 'corosync-qnetd');
  await services.enable(device.host, 'corosync-qnetd');
  await eachNode(nodes, context.host, async (host) => {
    await services.enable(host, SERVICE);
    await services.start(host, SERVICE);
  });
}

/** Let this node, which has joined, talk to the device as the others do. */
export async function joinDevice(setup: Setup, seed: string): Promise<void> {
  const { context, runner, services, note } = setup;
  const root = readConfiguration(context.env);
  const [host = ''] = valuesAt(root, 'quorum.device.net.host');
  if (valuesAt(root, 'quorum.device.net.tls')[0] !== 'off') {
    note(`Fetching certificates for ${host}`);
    await arrangeLoginTo(setup, host, seed);
    const [authority, own] = ['/run/qnetd-cacert.crt', '/run/qdevice-net-node.p12'];
    for (const [from, path, to] of [
      [host, AUTHORITY, authority],
      [seed, `${NODE_CERTIFICATES}/qdevice-net-node.p12`, own],
    ] as const) {
      const content = await runner.read(from, path);
      if (!content) throw new HostError('ENOENT', from, `${path}: No such file`);
      await runner.write(undefined, to, content, 0o600);
    }
    await must(setup, undefined, ['rm', '-rf', NODE_CERTIFICATES]);
    await must(setup, undefined, ['corosync-qdevice-net-certutil', '-i', '-c', authority]);
    await must(setup, undefined, ['corosync-qdevice-net-certutil', '-m', '-c', own]);
    await must(setup, undefined, ['rm', '-f', authority, own]);
  }
  await services.enable(undefined, SERVICE);
  await services.start(undefined, SERVICE);
}

/** @throws CibError `ENXIO` if there is none */
export async function dropDevice(setup: Setup): Promise<void> {
  const { context, services, note } = setup;
  const root = readConfiguration(context.env);
  if (!hasDevice(root)) throw new CibError('ENXIO', 'No QDevice configuration in this cluster');
  if (!(await setup.confirm('Removing QDevice service and configuration from cluster: Are you sure?'))) return;
  const nodes = nodeSections(root).length > 0 ? await clusterNodes(context) : [context.host];
  note('Disable corosync-qdevice.service');
  await eachNode(nodes, context.host, async (host) => {
    await services.disable(host, SERVICE);
    await services.stop(host, SERVICE);
  });
  removeDevice(root);
  writeConfiguration(root, context.env);
  await pushToOthers(setup);
  await reload(context, undefined);
}

/** @throws CibError the first fault */
async function eachNode(nodes: readonly string[], self: string, task: (host: string | undefined) => Promise<void>) {
  const results = await onEach(nodes, (node) => task(node === self ? undefined : node));
  for (const result of results) if (!result.ok) throw result.error;
}
