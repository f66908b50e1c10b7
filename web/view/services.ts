/** The rows of `crm get services`, each with the cause of its trouble. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { ResourceChange } from '../../cib/cluster/model/graph.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import type { TextMask } from '../../cib/options/secret-text.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { accountOf, excessText } from '../../lib/services/account.js';
import { causeLines } from '../../lib/services/cause.js';
import { causesOf } from '../../lib/services/find-causes.js';
import { hasSubject, labelsInColumn, summarisedLabels } from '../../lib/services/obstacle-labels.js';
import { isSettled, type ServiceState } from '../../lib/services/states.js';
import { changesByService } from '../../lib/status/rows/activity.js';
import type { Row } from '../../lib/status/rows/columns.js';
import { rowsOf } from '../../lib/status/rows/rows.js';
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
  const changes = scheduled && changesByService(scheduled);
  return rowsOf(cluster, 'services', [], { scheduled }).map((row, at): ServiceView => {
    const { id, state, activity, holds } = row;
    const latest = failuresOf.get(id)?.toSorted(newestFirst)[0];
    const cause = causeOf(row, cluster, latest, at < MAX_EXPLAINED ? scheduled : undefined);
    const priority = priorityOf(cluster.resourcesById.get(id));
    const journey = activity === null ? undefined : journeyOf(changes?.get(id) ?? []);
    return {
      id,
      state: state as ServiceState,
      ...(activity !== null && { activity }),
      holds: summarisedLabels(labelsInColumn(holds)),
      ...(row.missing !== null && { isDown: true }),
      ...(cause !== '' && { cause: hide(cause) }),
      ...(priority !== 0 && { priority }),
      ...(journey && { journey }),
    };
  });
}

const priorityOf = (service: Resource | undefined): number =>
  service ? Math.max(...[service, ...primitivesIn([service])].map(({ priority }) => priority)) : 0;

function journeyOf(all: readonly ResourceChange[]): ServiceView['journey'] {
  const isPromotion = all.some(({ nextRole }) => nextRole === Role.promoted);
  const from = all.flatMap(({ origin, role }) => (isPromotion && role !== Role.promoted ? [] : (origin ?? [])));
  const to = all.flatMap(({ destination, origin, nextRole }) =>
    (isPromotion ? nextRole === Role.promoted : nextRole !== Role.stopped) ? (destination ?? origin ?? []) : [],
  );
  const arrivals = [...new Set(to)].filter((node) => !from.includes(node));
  return arrivals.length === 0 ? undefined : { from: [...new Set(from)], to: arrivals };
}

export const failureText = ({ task, resource, node, reason, result }: FailureView): string =>
  `${task} of ${resource} failed on ${node}: ${reason ?? result}`;

function causeOf(
  { id, activity, holds }: Row<'services'>,
  cluster: Cluster,
  failure: FailureView | undefined,
  scheduled: Cluster | undefined,
): string {
  const service = cluster.resourcesById.get(id);
  const { state, down, unpromoted, excess, needs, unseen } = accountOf(service ? [service] : []);
  if (state === 'multi-active') return excessText(excess);
  if (state === 'unreachable') return `${unseen.join(', ')} is unreachable`;
  if (state === 'unknown') return `it may be running on ${unseen.join(' or ')}`;
  const isByFailure = state === 'failed' || activity === 'recovering' || hasSubject(labelsInColumn(holds), 'threshold');
  if (failure && (isByFailure || isSettled(state))) return failureText(failure);
  // The row of a dependency has the cause.
  if (isSettled(state) || state === 'changing' || activity !== null || needs.length > 0) return '';
  const causes = scheduled ? causeLines(causesOf(scheduled, state === 'down' ? id : (down[0] ?? id))) : [];
  const lack = down.length > 0 ? `${firstOf(down, 2)} stopped` : unpromoted.length > 0 ? 'no promoted instance' : '';
  const text = causes.slice(0, MAX_CAUSES).join('; ');
  if (state === 'down') return text;
  return lack ? [lack, text].filter(Boolean).join(': ') : isByFailure ? '' : 'too few promoted instances';
}
