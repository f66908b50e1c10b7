import { readCompatibility } from '../../clients/cib/compatibility.js';
import { nodeError, onEach } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import { rangeText } from '../../os/versions.js';
import { type NodeBuild, type NodeSurvey, surveyNode } from './builds.js';
import { localTools } from './steps.js';
import { memberNodes, openRecord } from './upgrade.js';

const buildText = ({ id, protocol }: NodeBuild): string => `${id} (protocol ${rangeText(protocol)})`;

function nodeText({ node, running, installed }: NodeSurvey): string {
  const state = running.length === 0 ? 'stopped' : `runs ${running.map(buildText).join(' and ')}`;
  const isCurrent = running.length === 1 && running[0]?.id === installed.id;
  return `${node}: ${state}${isCurrent ? '' : `; installed: ${buildText(installed)}`}`;
}

/** The builds of each node, and the state of the upgrade. */
export async function upgradeStatus(setup: Setup, prefix: string): Promise<string[]> {
  const nodes = await onEach(memberNodes(setup), (node) => surveyNode(setup, node, prefix));
  const { version, problems } = readCompatibility(setup.context.env);
  const record = await openRecord(setup, await localTools(setup, prefix));
  return [
    ...nodes.map((result) => (result.ok ? nodeText(result.value) : nodeError(result.node, result.error))),
    ...(version === undefined ? [] : [`The cluster works at protocol version ${version}`]),
    ...problems,
    record?.isUpgrade ? 'An unfinished upgrade keeps the cluster in maintenance mode' : 'No restart is in progress',
  ];
}
