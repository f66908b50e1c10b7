import { X509Certificate } from 'node:crypto';
import type { Form } from '../../../daemon/clients/pcsd/request.js';
import type { Section } from '../../../daemon/corosync/document.js';
import type { Answer, PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { deviceModel, deviceOf, optionOf } from '../corosync/facts.js';
import { demand } from '../hosts/client.js';
import { localHost, onThisHost } from '../hosts/local.js';

/** A cluster and its quorum device know each other by certificates, which the device signs. */

/** One request to the host of the device. @returns its answer, which is in base64 */
async function askDevice(context: PcsContext, device: string, action: string, form: Form = {}): Promise<string> {
  const [answer] = (await demand(context, [device], action, form)).values();
  context.reports.check();
  // --skip-offline lets a host be silent, but nobody else can sign.
  if (answer === undefined) throw new Refused(`Unable to get certificates from the quorum device '${device}'`);
  return answer.replace(/\s/g, '');
}

/** Carries out on the nodes what they need: `qdevice_net_client_…`, with a form. */
type OnNodes = (action: string, form: Form) => Promise<void>;

async function exchange(context: PcsContext, device: string, cluster: string, onNodes: OnNodes): Promise<void> {
  const { certificateRequest, withKey } = await import('../../../daemon/pcsd/routes/qdevice.js');
  const authority = await askDevice(context, device, 'qdevice_net_get_ca_certificate');
  await onNodes('qdevice_net_client_init_certificate_storage', { ca_certificate: authority });
  const host = await localHost(context);
  const request = (await certificateRequest(host, cluster)).toString('base64');
  const form = { certificate_request: request, cluster_name: cluster };
  const signed = await askDevice(context, device, 'qdevice_net_sign_node_certificate', form);
  const certificate = (await withKey(host, Buffer.from(signed, 'base64'))).toString('base64');
  await onNodes('qdevice_net_client_import_certificate', { certificate });
}

/**
 * Give nodes certificates, if the cluster has a device that takes any. This host has to be among them, or have its own.
 * @param root corosync.conf
 * @throws Refused
 */
export async function setUpCertificates(context: PcsContext, root: Section, nodes: readonly string[]): Promise<void> {
  if (nodes.length === 0 || deviceModel(root) !== 'net') return;
  const device = deviceOf(root)?.options.get('host') ?? '';
  const cluster = optionOf(root, 'totem', 'cluster_name') ?? '';
  const { reports } = context;
  reports.info('Setting up qdevice certificates on nodes...');
  return exchange(context, device, cluster, async (action, form) => {
    const done = await demand(context, nodes, action, form);
    if (action.includes('import')) for (const name of done.keys()) reports.info(`${name}: Succeeded`);
    reports.check();
  });
}

const EXPECTED = 'Expected arguments: <qnetd_host> <cluster_name>';

function argumentsIn(words: readonly string[]): readonly [string, string] {
  const [device, cluster] = words;
  if (!device || !cluster || words.length > 2) throw new CommandLineError(EXPECTED);
  return [device, cluster];
}

export const setUpHere: PcsCommand = {
  syntax: '<qnetd host> <cluster name>',
  help: 'Set up quorum device certificates on the local node only.',
  hidden: true,
  async run(words, context) {
    const [device, cluster] = argumentsIn(words);
    await exchange(context, device, cluster, async (action, form) => {
      await onThisHost(context, action, form as Readonly<Record<string, string>>);
    });
  },
};

export const checkHere: PcsCommand = {
  syntax: '<qnetd host> <cluster name>',
  help: 'Check whether this node has the certificates for a quorum device.',
  hidden: true,
  async run(words, context): Promise<Answer> {
    const [device, cluster] = argumentsIn(words);
    const authority = Buffer.from(await askDevice(context, device, 'qdevice_net_get_ca_certificate'), 'base64');
    const isThere = await hasCertificate(context, authority, cluster);
    return { text: () => [`certificate ${isThere ? 'present' : 'missing'}`] };
  },
};

/** @param authority the device's own certificate */
async function hasCertificate(context: PcsContext, authority: Buffer, cluster: string): Promise<boolean> {
  const { PATHS } = await import('../../../daemon/pcsd/host.js');
  const host = await localHost(context);
  if (!host.read(`${PATHS.qdevice}/qnetd-cacert.crt`)?.equals(authority)) return false;
  const { status, output } = await host.run('certutil', ['-d', PATHS.qdevice, '-L', '-n', 'Cluster Cert', '-a']);
  return status === 0 && new X509Certificate(output).subject.split('\n').includes(`CN=${cluster}`);
}
