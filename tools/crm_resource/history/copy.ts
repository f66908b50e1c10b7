/**
 * A clean-up or refresh in a shadow copy edits its status as the daemons would. Nothing is probed afterwards. A preview
 * gets the status after the probes, and notes the erased histories for its plan.
 */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { topResource, within } from '../../../cib/cluster/model/relations.js';
import { parseInterval } from '../../../cib/time/interval.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ClusterJob } from '../job.js';
import { type FailureFilter, failuresOn, keepsNodeOnline } from './cleaner.js';
import { historyName } from './route.js';

const FAILURE_ATTRIBUTE = /^(?:fail-count|last-failure)-([^#]+)(?:#(.+)_(\d+))?$/;

const remove = (element: Element): void => element.remove();

/** A probe would find a resource as its last operation left it, unless that failed. */
function reprobe(history: Element): void {
  const operations = history.elements('lrm_rsc_op');
  const failure = operations.find(({ id = '' }) => id.endsWith('_last_failure_0'));
  const callOf = (operation: Element): number => Number(operation.get('call-id'));
  if (failure) (operations.some((each) => callOf(each) > callOf(failure)) ? failure : history).remove();
}

/** @param failures undefined for a refresh, which clears the whole history */
export async function cleanCopy(job: ClusterJob, failures: FailureFilter | undefined): Promise<void> {
  const { resource, node, request, cluster, cib, client, report, context } = job;
  const parts = resource && [...within(request.force ? resource : topResource(resource))].map(historyName);
  const isChosen = (id: string): boolean => !parts || parts.includes(id) || parts.includes(withoutInstance(id));
  const isChosenFailure = (pair: Element): boolean => {
    const [, id, operation, interval] = FAILURE_ATTRIBUTE.exec(pair.get('name') ?? '') ?? [];
    if (id === undefined || !isChosen(id)) return false;
    if (failures?.operation === undefined) return true;
    return operation === failures.operation && Number(interval) === parseInterval(failures.interval ?? '0');
  };
  const status = cib.child('status')?.clone();
  for (const each of node ? [node] : cluster.nodes) {
    const failed = failures && failuresOn(cluster, each, failures).map(historyName);
    const kept = each.running.filter((resource) => keepsNodeOnline(resource, each)).map(historyName);
    for (const element of [...(status?.child('node_state', each.id)?.walk() ?? [])]) {
      const { name, id = '' } = element;
      const isCleared =
        name === 'lrm_resource' ? isChosen(id) && (failed?.includes(id) ?? true) : isChosenFailure(element);
      if (!isCleared) continue;
      const isProbed = client.backend === 'preview' && name === 'lrm_resource';
      (isProbed ? reprobe : remove)(element);
      if (isProbed && !kept.includes(id)) client.noteErased?.({ node: each.id, resource: id });
    }
  }
  if (status) await client.call({ operation: 'replace', section: 'status', input: status });
  if (client.backend === 'preview')
    return report.error('The resources would be probed again; this assumes that the probes find no change');
  const subject = `${request.resource ?? 'all resources'} on ${node?.name ?? 'all nodes'}`;
  report.error(`Cleaned up ${subject} in shadow copy ${context.env['CIB_shadow']} only; the cluster is unchanged`);
}
