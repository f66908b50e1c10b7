import type { ResourceChange } from '../../../../cib/cluster/model/graph.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { targetRole } from '../../../../cib/cluster/target-role.js';
import { INFINITY_SCORE, scoreText } from '../../../../cib/number/score.js';
import { accountsOf } from '../../../../daemon/scheduler/explain/account.js';
import type { Part } from '../../../../daemon/scheduler/explain/explanation.js';
import { subjectNamed } from '../../../../daemon/scheduler/explain/subject.js';
import type { Reason } from '../evidence.js';
import { loggedName } from './dependencies.js';

const setting = (text: string): Reason => ({ kind: 'setting', text });

/** The reason for a change that lies in the resource itself or in its node, if there is one. */
export function ownReason(primitive: Resource, change: ResourceChange): Reason | undefined {
  const { cluster } = primitive;
  const name = loggedName(primitive);
  const node = cluster.nodesByName.get(change.origin ?? '');
  if (!node) return undefined;
  if (!node.online || (node.unclean && !primitive.failed)) return { kind: 'node' };
  if (primitive.activeNodes.length > 1) return setting(`${name} was active on several nodes`);
  if (primitive.failed) return { kind: 'failure' };
  if (node.shutdown) return { kind: 'shutdown' };
  if (!cluster.quorate && cluster.options.noQuorumPolicy !== 'ignore') return { kind: 'quorum' };
  if (primitive.removed) return setting(`${name} was deleted`);
  if (node.standby) return setting(`${node.name} was in standby`);
  if (cluster.options.stopAll) return setting('stop-all-resources was set');
  const limit = targetRole(primitive);
  if (limit === Role.stopped || (limit === Role.unpromoted && change.role === Role.promoted)) {
    return setting(`target-role of ${name} was ${primitive.meta.get('target-role')}`);
  }
  if (change.reason === 'resource definition change') return setting(`the definition of ${name} changed`);
  return change.change === 'Restart' ? undefined : scoreReason(primitive, change);
}

/** The other sources pass on the scores of other resources. */
const OWN_SOURCES: ReadonlySet<Part['source']> = new Set([
  ...(['location', 'health', 'failure', 'ticket', 'utilization', 'promotion'] as const),
]);

/** The resource's own score that speaks most against its node, or for another. */
function scoreReason(primitive: Resource, { origin, destination, role }: ResourceChange): Reason | undefined {
  const name = loggedName(primitive);
  const subject = subjectNamed(primitive.cluster, name);
  const accounts = subject ? accountsOf(subject, primitive.cluster.nodes) : [];
  const isPromoted = role === Role.promoted;
  const weighed = accounts
    .filter(({ node }) => node === origin || node === destination || isPromoted)
    .flatMap(({ node, contributions, promotion }) => {
      const parts = [...contributions, ...((isPromoted && promotion?.contributions) || [])];
      return parts.map((part) => ({ ...part, node, weight: node === origin ? -part.score : part.score }));
    })
    .filter(({ source, weight }) => OWN_SOURCES.has(source) && weight > 0);
  const [strongest] = weighed.sort((a, b) => b.weight - a.weight);
  if (!strongest) return undefined;
  const { source, text, score, node, weight } = strongest;
  if (source === 'failure') return { kind: 'failure' };
  const kind = weight >= INFINITY_SCORE ? 'setting' : 'preference';
  return { kind, text: `${name} scored ${scoreText(score)} on ${node}: ${text}` };
}
