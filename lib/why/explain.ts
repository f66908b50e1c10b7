/**
 * Explains a resource's placement from a scheduler run with a score trace: the score contributions,
 * the obstacles, and the smallest change that would alter the result.
 */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { cloneOf, primitivesIn, withAncestors } from '../../cib/cluster/model/relations.js';
import { Role } from '../../cib/cluster/model/role.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { targetRole } from '../../cib/cluster/target-role.js';
import type { WaitOptions } from '../../cib/cluster/waits/waits.js';
import { scoreText } from '../../cib/number/score.js';
import { CibError } from '../../cib/result/error.js';
import { accountOf } from '../services/account.js';
import { type Cause, causeLines, flattened } from '../services/cause.js';
import { missingIn } from '../services/down.js';
import { chainOf } from '../services/explain/chain.js';
import { type Correction, crmCommand } from '../services/explain/correction.js';
import type { Explanation, NodeAccount, Obstacle } from '../services/explain/explanation.js';
import { scoresOf } from '../services/explain/scores.js';
import { destinationOf, hostName, isUp, type Subject, standingOf, subjectNamed } from '../services/explain/subject.js';
import { tieOf } from '../services/explain/tie.js';
import { waitsFor } from '../services/explain/waits.js';
import { causesOf } from '../services/find-causes.js';
import { obstaclesOf } from '../services/obstacles/views.js';
import { failuresOf, withoutFailures } from './failures.js';
import { findRemedy } from './remedy.js';

export interface ExplainOptions extends WaitOptions {
  /** Search for a remedy (the default). This takes several scheduler runs. */
  readonly remedy?: boolean;
  /** The front end's command for a correction; that of `crm` by default. */
  readonly commandOf?: (correction: Correction) => string;
  /** Like `commandOf`, without the program name. If given, the remedy has `arguments`. */
  readonly argumentsOf?: (correction: Correction) => string;
}

/**
 * Why a resource is, or is not, on a node, or anywhere.
 * @param cluster scheduled with `RunOptions.explain`, which records the score trace
 * @param nodeName a node name, or undefined for any node
 * @throws CibError `ENXIO` if there is no such resource or node
 */
export function explain(
  cluster: Cluster,
  resource: string,
  nodeName?: string,
  options: ExplainOptions = {},
): Explanation {
  const subject = subjectNamed(cluster, resource);
  if (!subject) throw new CibError('ENXIO', `resource ${resource} not found`);
  const node = findNode(cluster, nodeName)?.name;
  if (nodeName !== undefined && node === undefined) throw new CibError('ENXIO', `node ${nodeName} not found`);
  const runs = isUp(subject, node);
  const all = scoresOf(subject);
  // Spare instances of a running clone have no node, which is not a problem.
  const obstacles = obstaclesOf(subject)
    .filter(({ kind }) => !runs || kind !== 'no-node')
    .map(({ setBy: _, ...each }): Obstacle => each);
  if (node !== undefined) obstacles.push(...replicaObstacles(subject, node, all));
  const isWanted = options.remedy !== false && !areTransient(obstacles);
  const remedy = isWanted
    ? findRemedy({ subject, node, accounts: all }, options.commandOf ?? crmCommand, options.argumentsOf)
    : undefined;
  const waits = waitsFor(subject, options);
  const tie = tieOf(subject, all);
  const account = accountOf(subject.copies);
  const { state, unseen } = account;
  const isUnpromoted = obstacles.some(({ kind }) => kind === 'unpromoted');
  const causes = runs && !isUnpromoted ? [] : causesOf(cluster, resource, node);
  const failures = failuresOf(subject, causes);
  const noted = runs ? [...obstacles, ...stopOverridesOf(subject)] : obstacles;
  return {
    resource,
    kind: subject.resource.kind,
    ...(node !== undefined && { node }),
    runs,
    state,
    ...(state === 'unknown' && { unseen }),
    causes: runs ? [] : causeLines(causes),
    reasons: reasonsOf(withoutFailures(causes, failures), runs ? noted : []),
    failures,
    settings: [...new Set(flattened(causes).flatMap(({ setBy, because }) => (!because && setBy) || []))],
    missing: missingIn(account),
    standings: subject.primitives.map(standingOf),
    nodes: all,
    ...(tie !== undefined && { tie }),
    obstacles: noted,
    ...(waits.length > 0 && { waits }),
    chain: chainOf(subject),
    ...(remedy && { remedy }),
  };
}

/** The causes and notes for a short answer, without those that only repeat another. */
function reasonsOf(causes: readonly Cause[], notes: readonly Obstacle[]): string[] {
  // The later members of a group wait for the first one that is blocked.
  const blocked = causes.find(({ kind }) => kind === 'ordering')?.resource;
  const hasPromotionBans = causes.some(({ isOfPromotion }) => isOfPromotion);
  const isNews = ({ kind, resource }: Cause | Obstacle): boolean =>
    kind === 'unpromoted' ? !hasPromotionBans : kind !== 'ordering' || resource === (blocked ?? resource);
  const lines = [...causeLines(causes.filter(isNews)), ...notes.filter(isNews).map(({ text }) => text)];
  return [...new Set(lines.map((line) => line.replace(/^(target-role of \S+):\d+(?= .*, as is that of)/, '$1')))];
}

/** Whether all obstacles end once a node has joined. */
export const areTransient = (obstacles: Explanation['obstacles']): boolean =>
  obstacles.length > 0 && obstacles.every(({ kind }) => kind === 'joining');

/** Why a node's instance will not be promoted. `obstaclesOf` has the reasons that apply to the whole clone. */
function replicaObstacles({ primitives }: Subject, node: string, accounts: readonly NodeAccount[]): Obstacle[] {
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

/** The members that may run although their group or clone is stopped. */
function stopOverridesOf({ primitives }: Subject): Obstacle[] {
  const found = new Map<string, Obstacle>();
  for (const primitive of primitives) {
    const stopped = [...withAncestors(primitive)].findLast((each) => targetRole(each) === Role.stopped);
    if (!stopped || targetRole(primitive) === Role.stopped) continue;
    const role = primitive.meta.get('target-role');
    const text = `target-role of ${stopped.xml.id} is Stopped, but ${primitive.xml.id} overrides it with ${role}`;
    found.set(text, { kind: 'target-role', resource: primitive.id, text });
  }
  return [...found.values()];
}
