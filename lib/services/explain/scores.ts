import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { groupOf, printableId } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import type { Contribution } from '../../../cib/cluster/model/score-trace.js';
import { hostOf } from '../../../cib/cluster/placement/instances.js';
import { addScores, INFINITY_SCORE } from '../../../cib/number/score.js';
import { groupBy } from '../../../cib/order/lists.js';
import { healthProblemsOf } from '../obstacles/nodes.js';
import { obstaclesIn } from '../obstacles/table.js';
import type { NodeAccount, Part } from './explanation.js';
import { banText } from './failure.js';
import { ruleFacts } from './rule.js';
import { definitionOf, destinationOf, hostName, type Subject } from './subject.js';

/** The score of each node, or of the named one, and its contributions. */
export function scoresOf(subject: Subject, name?: string): NodeAccount[] {
  return subject.resource.cluster.nodes.flatMap((node) => {
    const first = node.name === (name ?? node.name) && representative(subject, node);
    return first ? [nodeAccountOf(bannedMember(subject, first, node) ?? first, node)] : [];
  });
}

const entriesOf = (primitive: Primitive, node: Node): Contribution[] =>
  (primitive.cluster.scoreTrace?.of(primitive) ?? []).filter((entry) => entry.node === node);

/**
 * The member of a group whose own ban explains a node better than the score of `first`. That score has the bans of
 * later members without their origin, and lacks those of a member that can run nowhere.
 */
function bannedMember({ resource, primitives }: Subject, first: Primitive, node: Node): Primitive | undefined {
  if (groupOf(first) !== resource) return undefined;
  const bans = entriesOf(first, node).filter(({ score }) => score <= -INFINITY_SCORE);
  const isPassedOn = bans.length > 0 && bans.every(({ source }) => source === 'dependent');
  const matters = ({ assigned }: Primitive): boolean => isPassedOn || (!assigned && scoreOn(first, node) >= 0);
  return primitives.find((member) => matters(member) && entriesOf(member, node).some(isOwnBan));
}

const isOwnBan = ({ source, score }: Contribution): boolean =>
  score <= -INFINITY_SCORE && (source === 'failure' || source === 'location' || source === 'secret');

/** One failure can ban a resource twice, by its exit status and by its fail count. Only one text has the reason. */
export const hasFullerText = (text: string, texts: readonly string[]): boolean =>
  texts.some((other) => other.startsWith(`${text}: `));

export function withoutRepeatedFailures(parts: readonly Part[]): Part[] {
  const texts = parts.map(({ text }) => text);
  return parts.filter(({ source, text }) => source !== 'failure' || !hasFullerText(text, texts));
}

/** The primitive whose score explains a node: the first that will have no instance there. */
function representative({ primitives }: Subject, node: Node): Primitive | undefined {
  const byConfig = [...groupBy(primitives, (each) => definitionOf(each) ?? '').values()];
  const all = byConfig.find((same) => !same.some((each) => willRunOn(each, node))) ?? byConfig[0] ?? [];
  const [best] = all.filter(({ assigned }) => !assigned).sort((a, b) => scoreOn(b, node) - scoreOn(a, node));
  return all.find(({ assigned }) => assigned === node) ?? all.find((each) => isActiveOn(each, node)) ?? best ?? all[0];
}

/** A bundled resource also counts as running on its container's host. */
function willRunOn(primitive: Primitive, node: Node): boolean {
  const next = destinationOf(primitive)?.node;
  return next === node || hostName(next) === node.name;
}

const isActiveOn = ({ activeNodes }: Primitive, node: Node): boolean =>
  activeNodes.some((each) => each === node || hostOf(each, 'current') === node);

const scoreOn = ({ candidates }: Primitive, node: Node): number =>
  candidates.get(node)?.score ?? Number.NEGATIVE_INFINITY;

function nodeAccountOf(primitive: Primitive, node: Node): NodeAccount {
  const entries = entriesOf(primitive, node);
  const parts = (to: Contribution['to']): Part[] =>
    entries.filter((entry) => entry.to === to).map((entry) => partOf(entry));
  const promotion = parts('promotion');
  const score = primitive.candidates.get(node)?.score;
  return {
    node: node.name,
    resource: primitive.id,
    active: isActiveOn(primitive, node),
    chosen: destinationOf(primitive)?.node === node,
    ...(score !== undefined && { score }),
    contributions: parts('placement'),
    unavailable: statesOf(primitive.cluster, node).map(({ text }) => text),
    ...(promotion.length > 0 && {
      promotion: { score: promotion.reduce((sum, part) => addScores(sum, part.score), 0), contributions: promotion },
    }),
  };
}

/** The states that keep a node from running resources. */
export const statesOf = (cluster: Cluster, node: Node) =>
  obstaclesIn(cluster, 'state', { nodes: [node] }).map((at) => ({
    kind: at.row.kind,
    text: at.value,
    setBy: at.row.setBy?.(at),
  }));

function partOf(entry: Contribution): Part {
  const { source, id, other, score } = entry;
  return { source, score, ...(id !== undefined && { id }), ...(other !== undefined && { other }), text: textOf(entry) };
}

/** Descriptions of implicit colocations, by ID. */
const IMPLIED: Readonly<Record<string, string>> = {
  '#group-members': 'the previous group member',
  '#ip-with-container': 'the container that uses this IP address',
  '#resource-with-container': 'the container that launches it',
  '#replica-remote-with-host-remote': "the remote connection to its container's host",
};

function textOf(contribution: Contribution): string {
  const { source, id, other, resource, node, score, detail } = contribution;
  switch (source) {
    case 'location':
      return `location constraint ${contribution.constraint ?? id}${ruleFacts(resource.cluster, id ?? '', node)}`;
    case 'health':
      return `node health (${[id, ...healthProblemsOf(resource.cluster, node).flatMap((each) => (each.score < 0 ? each.setting : []))].join('; ')})`;
    case 'stickiness':
      return `stickiness on ${detail ?? 'the current node'}`;
    case 'failure':
      return banText(contribution);
    case 'lock':
      return `locked to ${other} (shutdown-lock) until it returns, or until \`crm resource refresh ${printableId(resource)} ${other}\``;
    case 'migration':
      return `its live migration from ${id} to ${other} can still complete`;
    case 'secret':
      return `the node has missed a change of the secret of ${id}`;
    case 'unmanaged':
      return 'unmanaged: stays on its current node';
    case 'multiple':
      return 'active on multiple nodes (multiple-active)';
    case 'removed':
      return 'orphaned (removed from the configuration)';
    case 'discovery':
      return 'restricted to other nodes by resource-discovery=exclusive';
    case 'ticket':
      return `requires ticket ${other}${id === undefined ? '' : ` (constraint ${id})`}`;
    case 'colocation':
      return colocationText(score, id ?? '', other ?? '');
    case 'dependent':
      return other === undefined
        ? 'resources colocated with the promoted instance'
        : `preference of colocated resource ${other} (${id})`;
    case 'role':
      return 'next role is Stopped';
    case 'promotion':
      return detail ?? 'promotion score set by the agent';
    case 'utilization':
      return `insufficient capacity (utilization): ${detail}`;
    case 'remote':
      return 'this resource type cannot run on this node type';
    case 'container':
      return score > 0 ? `the node provided by ${other}` : `not the node provided by ${other}`;
    case 'limit':
      return LIMITS[id ?? ''] ?? '';
    case 'node':
      return 'node unavailable';
  }
}

const LIMITS: Readonly<Record<string, string>> = {
  total: 'instance limit reached (clone-max)',
  'per node': 'per-node instance limit reached (clone-node-max)',
  node: 'node unavailable for instances',
  collective: 'the parent clone cannot run there',
};

function colocationText(score: number, id: string, other: string): string {
  const implied = IMPLIED[id];
  if (implied) return `implicit colocation with ${other}, ${implied}`;
  const wanted =
    score > 0 ? `colocation with ${other}` : `colocation with ${other}, which is elsewhere or must be avoided`;
  return `${wanted} (constraint ${id})`;
}
