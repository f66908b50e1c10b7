/** The status that a cleanup or refresh leaves. */
import { withoutInstance } from '../../../../cib/cluster/find.js';
import { endedActive, isFailureEntry, isProbeEntry } from '../../../../cib/cluster/history/operation.js';
import { callOf } from '../../../../cib/cluster/history/order.js';
import { within } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { parseInterval } from '../../../../cib/time/interval.js';
import type { Element } from '../../../../cib/xml/element.js';
import type { ErasedHistory } from '../../../clients/cib/client.js';
import { withStatus } from '../../impact/edits.js';
import type { State } from '../../locations/plan.js';
import type { OperationEdits } from '../operation.js';
import { failuresOn, isLost, keepsNodeOnline } from './cleaner.js';
import type { Cleanup } from './cleanup.js';
import { historyName } from './route.js';

const FAILURE_ATTRIBUTE = /^(?:fail-count|last-failure)-([^#]+)(?:#(.+)_(\d+))?$/;

/** A probe would find a resource as its last operation left it, unless that failed. */
function reprobe(history: Element): void {
  const operations = history.elements('lrm_rsc_op');
  const failure = operations.find(isFailureEntry);
  // A probe that found the resource active is recorded as a failure, because it was expected to find it stopped.
  if (!failure || (isProbeEntry(failure) && endedActive(failure))) return;
  (operations.some((each) => callOf(each) > callOf(failure)) ? failure : history).remove();
}

/**
 * @param roots undefined for all resources
 * @param isProbed gives the status after the probes, and the erased histories for the plan
 */
export function cleanedStatus(
  { cib, cluster }: State,
  roots: readonly Resource[] | undefined,
  { node, failures }: Cleanup,
  isProbed: boolean,
): OperationEdits {
  const parts = roots && new Set(roots.flatMap((root) => [...within(root)].map(historyName)));
  const isChosen = (id: string): boolean => !parts || parts.has(id) || parts.has(withoutInstance(id));
  const isChosenFailure = (pair: Element): boolean => {
    const [, id, operation, interval] = FAILURE_ATTRIBUTE.exec(pair.get('name') ?? '') ?? [];
    if (id === undefined || !isChosen(id)) return false;
    if (failures?.operation === undefined) return true;
    return operation === failures.operation && Number(interval) === parseInterval(failures.interval ?? '0');
  };
  const status = cib.child('status')?.clone();
  const erased: ErasedHistory[] = [];
  for (const each of node ? [node] : cluster.nodes) {
    const failed = failures && failuresOn(cluster, each, failures).map(historyName);
    const kept = each.running.filter((resource) => keepsNodeOnline(resource, each)).map(historyName);
    const active = each.running.map(historyName);
    // Unless it is named, an absent node loses only the failures of resources that have stopped.
    const isReached = (id: string): boolean =>
      each.online
        ? !isLost(each)
        : node
          ? Boolean(roots || failures)
          : Boolean(!roots && failures) && !active.includes(id);
    for (const element of [...(status?.child('node_state', each.id)?.walk() ?? [])]) {
      const { name, id = '' } = element;
      const isHistory = name === 'lrm_resource';
      if (!(isHistory ? isChosen(id) && isReached(id) && (failed?.includes(id) ?? true) : isChosenFailure(element)))
        continue;
      // A node that is offline loses the history, with its shutdown lock, and is not probed.
      if (isHistory && isProbed && each.online) reprobe(element);
      else element.remove();
      if (isHistory && isProbed && !kept.includes(id)) erased.push({ node: each.id, resource: id });
    }
  }
  return { cib: withStatus(cib, status), erased };
}
