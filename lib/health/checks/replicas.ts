import { crm } from '../../protection/fixes.js';
import { lostSlotsText, replicaState, replicasOf, warningsOf, writeProblems } from '../../services/replicas.js';
import { finding, type HealthFinding } from '../codes.js';
import type { Survey } from '../survey.js';

export function* checkReplicas({ cluster }: Survey): Iterable<HealthFinding> {
  for (const service of cluster.resources) {
    for (const problem of cluster.quorate ? writeProblems([service]).values() : []) {
      const details = { resource: service.id, inspect: crm('describe', service.id) };
      if (problem) yield finding('database-unwritable', `${service.id} cannot commit: ${problem}`, details);
    }
    for (const replica of replicasOf([service])) {
      const { node, state, reason, logicalSlots } = replica;
      const details = { node, resource: service.id };
      const text = `${service.id} reports ${replicaState(replica)}`;
      if (reason === undefined && ['primary', 'streaming'].includes(state))
        yield finding('replica-ready', text, details);
      else yield finding('replica-not-ready', text, { ...details, inspect: crm('describe', service.id) });
      if (logicalSlots)
        yield finding('replica-slots-lost', `A failover of ${service.id} ${lostSlotsText(logicalSlots)}`, details);
    }
    for (const { node, warning } of warningsOf(service))
      yield finding('replica-warning', `${service.id} reports: ${warning}`, { node, resource: service.id });
  }
}
