/** Steps that make a host a node of an existing cluster. They do not start it. */

import { CibError } from '../../../cib/result/error.js';
import { NODE_PATHS, type NodeAccess } from '../../clients/node/access.js';
import { handleCertificate } from '../../clients/node/certificates.js';
import { readSharedFiles } from '../../clients/node/shared-files.js';
import { parseDocument, type Section, valuesAt } from '../../corosync/document.js';
import { encryptionOf, totemIn } from '../../corosync/encryption.js';
import { deviceUsesTls } from '../corosync/device.js';
import type { Step } from '../driver.js';
import { everywhere } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { wipesNodes } from '../protection/effects.js';
import { viewsOf } from '../quorum.js';
import { refuseUnlessForced } from '../refusal.js';
import { installCertificate } from './certificates.js';
import { checkVotes, configurationStep } from './configuration.js';

export interface NodeJoin {
  readonly node: string;
  readonly members: readonly string[];
  /** corosync.conf with the new node. */
  readonly configuration: string;
  /** The member whose files are copied. */
  readonly source: NodeAccess;
  placeOf?(path: string): string;
  readonly sbd: readonly Step[];
  /** The progress of an earlier run. A configured node keeps its CIB; a running node keeps all its files. */
  readonly progress: 'none' | 'configured' | 'running';
  /** An earlier step's undo restores the node's files. */
  readonly hasBackup?: boolean;
}

export function reportBackup({ warn }: HostEngine, node: string, directory: string | undefined): void {
  if (directory) warn(`Replacing the cluster configuration on ${node}: a copy is kept there in ${directory}`);
}

export const wipeStep = (engine: HostEngine, nodes: readonly string[], fanout = everywhere): Step => ({
  name: 'wipe',
  title: `Deleting any former cluster configuration on ${nodes.join(', ')}`,
  isIrreversible: true,
  effect: wipesNodes(nodes),
  run: () => fanout(nodes, async (node) => reportBackup(engine, node, await engine.hosts.wipe(node, 'join'))),
});

export function needsKeyFile(root: Section): boolean {
  const { hasCipher, hasHash } = encryptionOf(totemIn(root));
  return (hasCipher || hasHash) && ['totem.key', 'totem.keyfile'].every((path) => valuesAt(root, path).length === 0);
}

/** The quorum device votes for the larger side of a split, so a new node can take quorum from the side that serves. */
async function checkDeviceVote(engine: HostEngine, members: readonly string[], root: Section): Promise<void> {
  if (valuesAt(root, 'quorum.device.model').length === 0) return;
  const views = [...(await viewsOf(engine, members))];
  const [serving = '', outvoted = ''] = [true, false].map((has) =>
    views.flatMap(([node, { isQuorate }]) => (isQuorate === has ? node : [])).join(', '),
  );
  if (!serving || !outvoted) return;
  const problem = `The cluster is split, and a new node could move the quorum device's vote from ${serving} to ${outvoted}`;
  refuseUnlessForced(engine, problem, 'reconnect the nodes first');
}

/** All steps that can fail on the new node run before the members' expected votes increase. */
export async function joinSteps(engine: HostEngine, join: NodeJoin): Promise<Step[]> {
  const { node, members, configuration, source, progress } = join;
  const root = parseDocument(configuration);
  await checkVotes(engine, members, configuration);
  await checkDeviceVote(engine, members, root);
  const admit = configurationStep(engine, [...members, node], configuration);
  if (progress === 'running') return [admit];
  const missing = (what: string): CibError => new CibError('ENOENT', `Cannot copy ${what} to ${node}: No such file`);
  const files = await readSharedFiles(source, join.placeOf);
  const { corosyncKey, qdevice } = NODE_PATHS;
  if (needsKeyFile(root) && !files.some(({ path }) => path === corosyncKey)) throw missing(corosyncKey);
  const certificate = deviceUsesTls(root) ? await handleCertificate(source, 'export') : undefined;
  if (certificate === '') throw missing(`the quorum device's certificate in ${qdevice}`);
  const copy: Step = {
    name: 'files',
    title: `Copying the cluster's keys and secrets to ${node}`,
    effect: 'none',
    async run() {
      await engine.hosts.installFiles([node], files);
      if (certificate) await installCertificate(engine.hosts, node, certificate);
    },
    ...(progress === 'none' && !join.hasBackup && { undo: () => engine.hosts.wipe(node, 'leave') }),
  };
  const wipe = { ...wipeStep(engine, [node]), isIrreversible: !join.hasBackup };
  return [...(progress === 'none' ? [wipe] : []), copy, ...join.sbd, admit];
}
