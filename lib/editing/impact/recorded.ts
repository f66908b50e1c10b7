/** Why a resource leaves its node or its promoted role, from the record of the scheduler run that decides so. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { flattened, NODE_STATES } from '../../services/cause.js';
import { scoresOf } from '../../services/explain/scores.js';
import { subjectNamed } from '../../services/explain/subject.js';
import { causesOf, recordOf } from '../../services/find-causes.js';
import type { Effect } from './impact.js';

/** The scores that a user or a failure has given, as opposed to those that follow from other resources. */
const OWN_SOURCES: readonly string[] = ['location', 'health', 'failure', 'ticket'];

/** @returns undefined if the record adds nothing to the transition summary */
export function recordedCauses(scheduled: () => Cluster, effect: Effect): string[] | undefined {
  const { what, subject, from, to } = effect;
  if (from === undefined || (from === to && what !== 'Demote')) return undefined;
  const causes = causesOf(scheduled(), subject, from);
  if (causes.some(({ kind }) => kind === 'target-role')) return undefined;
  const bans = from === to ? [] : flattened(causes).filter(({ node, text }) => node === from && text !== '');
  const others = causes.filter(({ kind }) => kind === (from === to ? 'unpromoted' : 'colocation'));
  const texts = (bans.length > 0 ? bans : others).map(({ kind, text }) =>
    NODE_STATES.includes(kind) ? `${from} is ${text}` : text,
  );
  const found = texts.length === 0 && to !== undefined && to !== from ? preferences(scheduled(), effect) : texts;
  return found.length > 0 ? [...new Set(found)] : undefined;
}

/** What draws a resource from a node on which it could stay. */
function preferences(cluster: Cluster, { subject: id, from, to }: Effect): string[] {
  const subject = subjectNamed(recordOf(cluster), id);
  const nodes = cluster.nodes.filter(({ name }) => name === from || name === to);
  return (subject ? nodes.flatMap(({ name }) => scoresOf(subject, name)) : []).flatMap(({ node, contributions }) =>
    contributions
      .filter(({ source, score }) => OWN_SOURCES.includes(source) && (node === from ? score < 0 : score > 0))
      .map(({ text }) => text),
  );
}
