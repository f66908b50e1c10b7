/** Checks that all nodes have the same software, and resolve node names to the same addresses. */
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { isLoopback } from '../../hosts/corosync/loopback.js';
import { shellLine } from '../../os/processes/shell-line.js';
import { crm } from '../../protection/fixes.js';
import { membersOf } from '../../protection/protection.js';
import { finding, type HealthFinding } from '../codes.js';
import type { NodeFacts } from '../facts.js';
import { agentSpec, type Survey } from '../survey.js';

/** What one node reports; undefined if it does not know. */
type Report = readonly [node: string, value: string | undefined];

/** The nodes that report each value. */
function nodesByValue(reports: readonly Report[]): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const [node, value] of reports) if (value !== undefined) groups.set(value, [...(groups.get(value) ?? []), node]);
  return groups;
}

const groupsText = (groups: ReadonlyMap<string, readonly string[]>): string =>
  [...groups].map(([value, nodes]) => `${value} on ${nodes.join(', ')}`).join('; ');

export function* checkVersions({ cluster, facts }: Survey): Iterable<HealthFinding> {
  // Remote nodes are left out, since they are often upgraded long after the cluster.
  const members = membersOf(cluster).flatMap(({ name }) => facts.get(name) ?? []);
  for (const [software, versionOf] of [
    ['the cluster manager', ({ versions }: NodeFacts) => versions?.manager],
    ['Corosync', ({ versions }: NodeFacts) => versions?.corosync],
  ] as const) {
    const groups = nodesByValue(members.map((each) => [each.node, versionOf(each)]));
    if (groups.size > 1) yield finding('version-differs', `the version of ${software} differs: ${groupsText(groups)}`);
  }
  const digestsByNode = [...facts.values()].map(
    ({ node, agents }) => [node, new Map(agents?.map(({ agent, digest }) => [agent, digest]))] as const,
  );
  for (const agent of new Set([...primitivesOf(cluster)].map(agentSpec))) {
    const groups = nodesByValue(digestsByNode.map(([node, digests]) => [node, digests.get(agent)]));
    if (groups.size < 2) continue;
    const variants = [...groups.values()].map((nodes) => `one version on ${nodes.join(', ')}`).join('; ');
    yield finding('agent-differs', `the agent ${agent} differs: ${variants}`);
  }
}

export function* checkNames({ cluster, facts }: Survey): Iterable<HealthFinding> {
  for (const { name } of membersOf(cluster)) {
    const views = [...facts.values()].flatMap(({ node, names = [] }) =>
      names.filter((each) => each.name === name).map(({ addresses }) => ({ node, addresses })),
    );
    const peers = views.filter(({ node }) => node !== name);
    if (peers.every(({ addresses }) => addresses.length === 0)) continue;
    // Debian maps a host's own name to 127.0.1.1.
    const compared = views.filter(({ node, addresses }) => node !== name || !addresses.every(isLoopback));
    // One common address is enough: a host may know of more addresses, such as those of IPv6.
    const isCommon = (address: string): boolean => compared.every(({ addresses }) => addresses.includes(address));
    if (compared.some(({ addresses }) => addresses.some(isCommon))) continue;
    const groups = nodesByValue(compared.map(({ node, addresses }) => [node, addresses.join(' ') || 'no address']));
    yield finding('name-differs', `the name ${name} resolves differently: ${groupsText(groups)}`, {
      inspect: crm('cluster', 'run', shellLine(['getent', 'ahosts', name])),
    });
  }
}
