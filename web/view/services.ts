/** The rows of `crm get services`, each with the cause of its trouble. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { instancesWithin } from '../../cib/cluster/placement/instances.js';
import type { TextMask } from '../../cib/options/secret-text.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { causesOf } from '../../lib/services/explain/cause.js';
import { subjectNamed } from '../../lib/services/explain/subject.js';
import { hasSubject, holdsInColumn, summarisedHolds } from '../../lib/services/hold.js';
import type { Row } from '../../lib/status/rows/columns.js';
import { rowsOf } from '../../lib/status/rows/rows.js';
import { isSettled, primitivesIn, serviceState } from '../../lib/status/rows/services.js';
import { newestFirst } from './order.js';
import type { FailureView, ServiceView } from './view.js';

/** Each explanation searches the dependencies. A service further down has its own in its panel. */
const MAX_EXPLAINED = 30;
const MAX_CAUSES = 3;

interface Sources {
  /** With its constraints unpacked. */
  readonly cluster: Cluster;
  /** Its transition, with a trace of the scores. */
  readonly scheduled: Cluster | undefined;
  readonly failures: readonly FailureView[];
  readonly hide: TextMask;
}

export function serviceViews({ cluster, scheduled, failures, hide }: Sources): ServiceView[] {
  const failuresOf = groupBy(failures, ({ service }) => service);
  return rowsOf(cluster, 'services', [], { scheduled }).map((row, at): ServiceView => {
    const { id, state, activity, holds } = row;
    const latest = failuresOf.get(id)?.toSorted(newestFirst)[0];
    const cause = causeOf(row, cluster, latest, at < MAX_EXPLAINED ? scheduled : undefined);
    return {
      id,
      state,
      ...(activity !== null && { activity }),
      holds: summarisedHolds(holdsInColumn(holds)),
      ...(cause !== '' && { cause: hide(cause) }),
    };
  });
}

export const failureText = ({ task, resource, node, reason, result }: FailureView): string =>
  `${task} of ${resource} failed on ${node}: ${reason ?? result}`;

function causeOf(
  { id, state, activity, promoted, holds: column }: Row<'services'>,
  cluster: Cluster,
  failure: FailureView | undefined,
  scheduled: Cluster | undefined,
): string {
  const service = cluster.resourcesById.get(id);
  if (!service) return '';
  const holds = holdsInColumn(column);
  if (state === 'unreachable') {
    const lost = instancesWithin(service).filter((each) => each.state === 'unreachable');
    return `${[...new Set(lost.map(({ node }) => node))].join(', ')} is unreachable`;
  }
  const isByFailure = state === 'failed' || activity === 'recovering' || hasSubject(holds, 'threshold');
  if (failure && (isByFailure || isSettled(state))) return failureText(failure);
  if (isSettled(state) || state === 'changing' || activity !== null) return '';
  // The row of the dependency has the cause.
  if (hasSubject(holds, 'needs')) return '';
  const members = [...groupBy(primitivesIn([service]), ({ xml }) => xml.id)];
  const down = members.flatMap(([member, copies]) => (serviceState(copies) === 'down' ? (member ?? []) : []));
  const subject = scheduled && subjectNamed(scheduled, state === 'down' ? id : (down[0] ?? ''));
  const causes = subject ? causesOf(subject, undefined).slice(0, MAX_CAUSES).join('; ') : '';
  if (state === 'down') return causes;
  if (down.length > 0) return [`${firstOf(down, 2)} stopped`, causes].filter(Boolean).join(': ');
  if (state !== 'degraded' || hasSubject(holds, 'threshold')) return '';
  return promoted === null ? 'no promoted instance' : 'too few promoted instances';
}
