/** Traces a resource that does not run back to the settings and states that prevent it. */
import { Role } from '../../../cib/cluster/model/role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { groupBy } from '../../../cib/order/lists.js';
import { accountsOf, withoutRepeatedFailures } from './account.js';
import { dependenciesOf } from './chain.js';
import type { NodeAccount } from './explanation.js';
import { inactivePrerequisites, obstaclesOf } from './obstacles.js';
import { destinationOf, isUp, type Subject, subjectNamed } from './subject.js';

const MAX_NAMED_NODES = 4;

/**
 * The root causes first, then the dependencies that lead from them to the subject.
 * @param node the node that was asked about, if any
 */
export const causesOf = (subject: Subject, node: string | undefined): string[] => [
  ...new Set(trace(subject, node, new Set())),
];

function trace(subject: Subject, node: string | undefined, seen: Set<string>): string[] {
  if (seen.has(subject.id)) return [];
  seen.add(subject.id);
  const { cluster } = subject.resource;
  const all = obstaclesOf(subject);
  const obstacles = all.filter(({ kind }) => kind !== 'no-node');
  const isUnplaced = node !== undefined || all.length > obstacles.length;
  const nodes = cluster.nodes.filter(({ name }) => name === (node ?? name));
  const awaited = new Set(subject.primitives.flatMap(inactivePrerequisites));
  const inherited = dependenciesOf(subject).flatMap(({ on, promoted, kind, text }) => {
    const primary = subjectNamed(cluster, on.id);
    if (!primary) return [];
    // An obstacle already describes the ordering, which may accompany a colocation.
    if (kind !== 'with' || !isUnplaced) return awaited.has(on) ? trace(primary, undefined, seen) : [];
    if (!(promoted ? isPromoted(primary, node) : isUp(primary, node))) return [...trace(primary, node, seen), text];
    // The primary runs where the subject cannot, perhaps because it is banned from the other nodes.
    const bans = nodeCauses(accountsOf(primary, nodes), true);
    return bans.length > 0 ? [...bans, text] : [];
  });
  // The states of the nodes are reported once, with the first resource of the chain.
  const accounts = (isUnplaced ? accountsOf(subject, nodes) : []).filter(
    ({ unavailable }) => inherited.length === 0 || unavailable.length === 0,
  );
  const bans = nodeCauses(accounts, inherited.length + obstacles.length > 0);
  const causes = [...inherited, ...obstacles.map(({ text }) => text), ...bans];
  return causes.length > 0 ? causes : all.map(({ text }) => text);
}

const isPromoted = ({ primitives }: Subject, node: string | undefined): boolean =>
  primitives.map(destinationOf).some((next) => next?.role === Role.promoted && (!node || next.node.name === node));

/** One line for each reason, with the nodes that share it. */
function nodeCauses(accounts: readonly NodeAccount[], hasOtherCause: boolean): string[] {
  const reasons = accounts.flatMap((account) => reasonsOn(account, hasOtherCause).map((text) => ({ account, text })));
  return [...groupBy(reasons, ({ text }) => text)].map(([text, same]) => {
    const names = same.map(({ account }) => account.node);
    const more = names.length > MAX_NAMED_NODES ? ` and ${names.length - MAX_NAMED_NODES} more` : '';
    return `${same[0]?.account.resource} cannot run on ${names.slice(0, MAX_NAMED_NODES).join(', ')}${more}: ${text}`;
  });
}

function reasonsOn({ score, contributions, unavailable }: NodeAccount, hasOtherCause: boolean): string[] {
  if (score === undefined) return hasOtherCause ? [] : ['no constraint allows it there'];
  const negative = contributions.filter((part) => part.score < 0 && part.source !== 'role' && part.source !== 'node');
  const infinite = negative.filter((part) => part.score <= -INFINITY_SCORE);
  const bans = score >= 0 ? [] : infinite.length > 0 || unavailable.length > 0 ? infinite : negative;
  // These sources pass on a ban that has another origin.
  const own = bans.filter(({ source }) => !['colocation', 'dependent', 'limit', 'ticket'].includes(source));
  const direct = [...unavailable, ...withoutRepeatedFailures(own).map(({ text }) => text)];
  return [...new Set(direct.length > 0 || hasOtherCause ? direct : bans.map(({ text }) => text))];
}
