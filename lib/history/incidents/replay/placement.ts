/** Why the scheduler chose a node, in a few lines. */

import { recordedId } from '../../../../cib/cluster/find.js';
import { groupOf, primitivesIn } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { findNode } from '../../../../cib/cluster/nodes.js';
import { INFINITY_SCORE, scoreText } from '../../../../cib/number/score.js';
import type { NodeAccount, Part } from '../../../services/explain/explanation.js';
import { scoresOf } from '../../../services/explain/scores.js';
import { subjectNamed } from '../../../services/explain/subject.js';
import { primariesOf } from './dependencies.js';

/** How many nodes are compared with the chosen one. */
const MAX_ALTERNATIVES = 3;

const SHORT_TEXTS: Readonly<Partial<Record<Part['source'], string>>> = {
  failure: 'it failed there',
  stickiness: 'stickiness',
  promotion: 'set by the agent',
  dependent: 'colocated resources',
};

/** Follows mandatory colocations to the resource that determined the placement, and compares its node scores. */
export function placementOf(primitive: Resource, node: string): string[] {
  const lines: string[] = [];
  const seen = new Set([primitive]);
  let leader = primitive;
  let isPromoted = primitive.nextRole === Role.promoted;
  for (;;) {
    const links = primariesOf(leader).filter(({ colocation }) => colocation.score >= INFINITY_SCORE);
    // Prefer a configured colocation to the implicit one between group members.
    const link = links.find(({ colocation }) => colocation.explicit) ?? links[0];
    const next = link && primitivesIn([link.other]).find(({ assigned }) => assigned?.name === node);
    if (!link || !next || seen.has(next)) break;
    const group = link.colocation.explicit || next.parent !== leader.parent ? undefined : groupOf(next);
    if (!group) lines.push(link.text);
    else if (next === group.children[0]) lines.push(`group ${recordedId(group)} runs with its first member`);
    seen.add(next);
    leader = next;
    isPromoted = link.colocation.primaryRole === Role.promoted;
  }
  return [...lines, ...comparison(leader, node, isPromoted)];
}

/** Score sources that belong to the resource itself; the others propagate from other resources. */
const OWN_SOURCES: ReadonlySet<Part['source']> = new Set(['location', 'health', 'failure', 'ticket', 'utilization']);

/** Why a primitive is excluded from a node: `on-fail=standby`, or its own -INFINITY score. */
export function exclusionOf(primitive: Resource, node: string): string | undefined {
  const { cluster } = primitive;
  const name = recordedId(primitive);
  if (findNode(cluster, node)?.standbyOnFail) return `${node} was put in standby (on-fail=standby)`;
  const subject = subjectNamed(cluster, name);
  const [account] = subject ? scoresOf(subject, node) : [];
  const part = account?.contributions.find(({ source, score }) => OWN_SOURCES.has(source) && score <= -INFINITY_SCORE);
  return part && `${name} scored ${scoreText(part.score)} on ${node}: ${part.text}`;
}

function comparison(primitive: Resource, node: string, isPromoted: boolean): string[] {
  const name = recordedId(primitive);
  const subject = subjectNamed(primitive.cluster, name);
  const accounts = subject ? scoresOf(subject) : [];
  const scoreOf = (account: NodeAccount) => (isPromoted ? (account.promotion?.score ?? 0) : account.score);
  const rank = (account: NodeAccount) =>
    account.unavailable.length > 0 ? -2 * INFINITY_SCORE : (scoreOf(account) ?? -INFINITY_SCORE);
  const chosen = accounts.find((account) => account.node === node);
  if (!chosen) return [];
  const alternatives = accounts.filter((account) => account !== chosen).sort((a, b) => rank(b) - rank(a));
  const describe = (account: NodeAccount): string => {
    const score = scoreOf(account);
    if (account.unavailable.length > 0) return `${account.node}: ${account.unavailable.join(', ')}`;
    if (score === undefined) return `${account.node}: not allowed`;
    const parts = isPromoted ? (account.promotion?.contributions ?? []) : account.contributions;
    const tie = account !== chosen && rank(account) === rank(chosen) ? ', lost the tie-break' : '';
    return `${account.node}: ${scoreText(score)}${tie || partsText(parts)}`;
  };
  const lines = [chosen, ...alternatives.slice(0, MAX_ALTERNATIVES)].map((account) => `  ${describe(account)}`);
  return [`${isPromoted ? 'promotion scores' : 'scores'} of ${name}:`, ...lines];
}

/** The largest contributions to a score. An infinite one is shown alone. */
function partsText(parts: readonly Part[]): string {
  const sorted = parts.toSorted((a, b) => Math.abs(b.score) - Math.abs(a.score));
  const shown = sorted.slice(0, Math.abs(sorted[0]?.score ?? 0) >= INFINITY_SCORE ? 1 : 2);
  return shown.length === 0 ? '' : ` (${[...new Set(shown.map(partText))].join(', ')})`;
}

function partText({ source, id = '#', text }: Part): string {
  if (source === 'colocation' && !id.startsWith('#')) return `colocation ${id}`;
  return SHORT_TEXTS[source] ?? text;
}
