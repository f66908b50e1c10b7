import { X509Certificate } from 'node:crypto';
import { hostname } from 'node:os';
import type { Step } from '../../../lib/hosts/driver.js';
import { certificateStep } from '../../../lib/hosts/steps/certificates.js';
import { accessTo, PATHS } from '../../../lib/pcsd/host.js';
import type { PcsCommand, PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { requestOrReport } from '../pcsd/client.js';
import { changeHosts, type PcsdEngine } from '../pcsd/engine.js';
import { checkKnown } from '../pcsd/known.js';
import { localHost } from '../pcsd/local.js';
import { reporting } from '../pcsd/steps.js';

/** A cluster and its quorum device authenticate with certificates that the device signs. */

/** @param nodes the target nodes, including the local host */
export const exchangeStep = async (engine: PcsdEngine, nodes: readonly string[], device: string, cluster: string) =>
  certificateStep(engine.hosts, accessTo(await localHost(engine.pcs)), nodes, device, cluster);

/** Deletes the local certificates last, because a retry uses their presence to detect an unfinished removal. */
export const deletionStep = ({ pcs, hosts, context }: PcsdEngine, nodes: readonly string[]): Step => ({
  name: 'qdevice',
  title: `Removing the quorum device's certificates from ${nodes.join(', ')}`,
  isIrreversible: true,
  effect: 'none',
  async run() {
    pcs.reports.info('Removing qdevice certificates from nodes...');
    for (const isLocal of [false, true]) {
      const group = nodes.filter((node) => (node === context.host) === isLocal);
      await reporting(pcs, { success: 'Succeeded' })(group, (node) => hosts.certificate(node, 'delete'));
    }
  },
});

export const hasOwnCertificates = async (context: PcsContext): Promise<boolean> =>
  !context.has('corosync_conf') && (await localHost(context)).list(PATHS.qdevice).length > 0;

const EXPECTED = 'Expected arguments: <qnetd_host> <cluster_name>';

function parseArguments(words: readonly string[]): readonly [string, string] {
  const [device, cluster] = words;
  if (!device || !cluster || words.length > 2) throw new CommandLineError(EXPECTED);
  return [device, cluster];
}

export const setUpLocalCertificates: PcsCommand = {
  syntax: '<qnetd host> <cluster name>',
  help: 'Set up quorum device certificates on the local node only.',
  hidden: true,
  async run(words, context) {
    const [device, cluster] = parseArguments(words);
    checkKnown(context, [device]);
    const targets = { nodes: [hostname()], isDirect: true, takesLock: false };
    await changeHosts(context, 'qdevice', targets, async (engine) => [
      await exchangeStep(engine, targets.nodes, device, cluster),
    ]);
  },
};

export const checkLocalCertificates: PcsCommand = {
  syntax: '<qnetd host> <cluster name>',
  help: 'Check whether this node has the certificates for a quorum device.',
  hidden: true,
  async run(words, context): Promise<PcsResult> {
    const [device, cluster] = parseArguments(words);
    const answers = await requestOrReport(context, [device], 'qdevice_net_get_ca_certificate');
    context.reports.check();
    const authority = Buffer.from(answers.get(device) ?? '', 'base64');
    const isPresent = await hasCertificate(context, authority, cluster);
    return { text: () => [`certificate ${isPresent ? 'present' : 'missing'}`] };
  },
};

/** @param authority the quorum device's CA certificate */
async function hasCertificate(context: PcsContext, authority: Buffer, cluster: string): Promise<boolean> {
  const host = await localHost(context);
  if (!host.read(`${PATHS.qdevice}/qnetd-cacert.crt`)?.equals(authority)) return false;
  const { status, output } = await host.run('certutil', ['-d', PATHS.qdevice, '-L', '-n', 'Cluster Cert', '-a']);
  return status === 0 && new X509Certificate(output).subject.split('\n').includes(`CN=${cluster}`);
}
