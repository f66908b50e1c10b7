/** What keeps a running resource, or a promoted instance, on its node. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { cloneOf } from '../../cib/cluster/model/relations.js';
import { Role } from '../../cib/cluster/model/role.js';
import { INFINITY_SCORE, scoreText } from '../../cib/number/score.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import type { Explanation, NodeAccount, Part } from '../services/explain/explanation.js';
import { scoresOf, withoutRepeatedFailures } from '../services/explain/scores.js';
import { destinationOf, type Subject, subjectNamed } from '../services/explain/subject.js';
import { tieOf } from '../services/explain/tie.js';

const MAX_REASONS = 2;
const MAX_NAMES = 4;

const textsOf = (parts: readonly Part[]): string => firstOf([...new Set(parts.map(({ text }) => text))], MAX_REASONS);

function scoreLine(id: string, account: NodeAccount, isPromotion: boolean): string {
  const { score = 0, contributions } = (isPromotion && account.promotion) || account;
  const parts = contributions.filter((part) => part.score !== 0 && !part.id?.startsWith('#'));
  const reasons = parts.length > 0 ? `: ${textsOf(parts)}` : '';
  return `${id} has ${isPromotion ? 'promotion ' : ''}score ${scoreText(score)} on ${account.node}${reasons}`;
}

/** The other nodes that are excluded or avoided, by reason. */
function avoidedLines(others: readonly NodeAccount[]): string[] {
  const reasonOf = ({ unavailable, contributions }: NodeAccount): string =>
    unavailable.join(', ') || textsOf(withoutRepeatedFailures(contributions).filter(({ score }) => score < 0));
  return [...groupBy(others, (each) => reasonOf(each) || undefined)].map(
    ([reason, same]) =>
      `not on ${firstOf(
        same.map(({ node }) => node),
        MAX_NAMES,
      )}: ${reason}`,
  );
}

/** The resource that it has to run with, if that runs or is promoted only on this node. */
function leaderOf(subject: Subject, node: string, others: readonly NodeAccount[]) {
  for (const { source, score, other = '', id = '' } of others.flatMap(({ contributions }) => contributions)) {
    const isMandatory = source === 'colocation' && score <= -INFINITY_SCORE;
    const leader = isMandatory && subjectNamed(subject.resource.cluster, withoutInstance(other));
    if (leader && homeOf(leader)?.node === node) return { leader, constraint: id.startsWith('#') ? undefined : id };
  }
  return undefined;
}

/** Undefined unless there is exactly one. */
function homeOf({ primitives }: Subject): { node: string; isPromotion: boolean } | undefined {
  const places = primitives.flatMap((each) => destinationOf(each) ?? []);
  const promoted = places.filter(({ role }) => role === Role.promoted);
  const [node, ...more] = new Set((promoted.length > 0 ? promoted : places).map((each) => each.node.name));
  return node === undefined || more.length > 0 ? undefined : { node, isPromotion: promoted.length > 0 };
}

/**
 * It follows mandatory colocations to the resource that decides.
 * @param asked another node, whose score is then given too
 */
function placementOf(subject: Subject, asked?: string, followers: readonly string[] = []): string[] {
  const { id, primitives } = subject;
  const home = homeOf(subject);
  const accounts = scoresOf(subject);
  const chosen = accounts.find(({ node }) => node === home?.node);
  // An unmanaged resource stays where it is, whatever its score.
  if (!home || !chosen || followers.includes(id) || (chosen.score ?? 0) <= -INFINITY_SCORE) return [];
  const others = accounts.filter((each) => each !== chosen);
  const compared = others.filter(({ node, score = -1 }) => node === asked && score >= 0);
  const scores = [chosen, ...compared].map((each) => scoreLine(id, each, home.isPromotion));
  if (home.isPromotion) return scores;
  const following = leaderOf(subject, home.node, others);
  if (following) {
    const { leader, constraint } = following;
    const rest = placementOf(leader, undefined, [...followers, id]);
    const role = homeOf(leader)?.isPromotion ? 'the promoted instance of ' : '';
    const why = constraint === undefined ? 'as a member of its group' : `by colocation ${constraint}`;
    return [`${id} runs with ${role}${leader.id}, ${why}`, ...rest];
  }
  const tie = tieOf(
    { ...subject, primitives: primitives.slice(0, primitives.some(cloneOf) ? undefined : 1) },
    accounts,
  );
  const isPreferred = chosen.contributions.some(({ score }) => score > 0);
  const reasons = tie ? [tie] : avoidedLines(others);
  return [...(isPreferred || compared.length > 0 || reasons.length === 0 ? scores : []), ...reasons];
}

export function withPlacement(cluster: Cluster, explanation: Explanation): Explanation {
  const { resource, node, state, runs, missing, nodes } = explanation;
  const isAllowed = runs || nodes.some((each) => each.node === node && (each.score ?? -1) >= 0);
  const subject = isAllowed && missing.length === 0 && state !== 'multi-active' && subjectNamed(cluster, resource);
  const placement = subject ? placementOf(subject, node) : [];
  return placement.length > 0 ? { ...explanation, placement } : explanation;
}
