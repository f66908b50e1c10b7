import { cloneOf, primitivesIn } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { scoreText } from '../../../cib/number/score.js';
import type { NodeAccount, Obstacle } from './explanation.js';
import { destinationOf, hostName, type Subject } from './subject.js';

/** Why a node's instance will not be promoted. `obstaclesOf` has the reasons that apply to the whole clone. */
export function replicaObstacles({ primitives }: Subject, node: string, accounts: readonly NodeAccount[]): Obstacle[] {
  const replica = primitives.find((each) => {
    const next = destinationOf(each);
    return next?.role === Role.unpromoted && (next.node.name === node || hostName(next.node) === node);
  });
  const clone = replica && cloneOf(replica);
  if (!clone || !replica.managed) return [];
  const places = primitivesIn([clone]).flatMap((each) => destinationOf(each) ?? []);
  const promoted = new Set(places.filter(({ role }) => role === Role.promoted).map((each) => hostName(each.node)));
  if (promoted.has(node)) return [];
  const reasons: string[] = [];
  const promotion = accounts.find((each) => each.node === node)?.promotion;
  if (promotion && promotion.score < 0) {
    const parts = promotion.contributions.filter(({ score }) => score < 0).map(({ text }) => text);
    reasons.push(`its promotion score is ${scoreText(promotion.score)} (${parts.join('; ')})`);
  }
  if (promoted.size >= Math.max(1, clone.promotedMax))
    reasons.push(`promoted-max=${clone.promotedMax} is reached on ${[...promoted].join(', ')}`);
  const text = `${clone.id} will be unpromoted on ${node}: ${reasons.join(', and ')}`;
  return reasons.length > 0 ? [{ kind: 'replica', resource: clone.id, text }] : [];
}
