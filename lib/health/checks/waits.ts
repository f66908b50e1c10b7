import { abandonedHolds } from '../../../cib/cluster/waits/holds.js';
import { provisionalWaits } from '../../../cib/cluster/waits/provisional.js';
import { type Wait, waitSummary } from '../../../cib/cluster/waits/wait.js';
import { waitsOf } from '../../../cib/cluster/waits/waits.js';
import { crm } from '../../protection/fixes.js';
import { finding, type HealthFinding } from '../codes.js';
import type { Survey } from '../survey.js';

const LONG_WAIT_SECONDS = 60;

/** `corosync-only` has its own code, as has the lack of quorum, whose duration is unknown. */
const isLong = ({ kind, elapsedSeconds = 0 }: Wait): boolean =>
  kind !== 'corosync-only' && elapsedSeconds >= LONG_WAIT_SECONDS;

export function* checkWaits({ cluster }: Survey): Iterable<HealthFinding> {
  for (const { resource = '', detail } of abandonedHolds(cluster))
    yield finding('hold-abandoned', `${resource} is held. ${detail}`, {
      resource,
      fix: crm('resource', 'start', resource),
    });
  for (const { subject, detail, remedy } of provisionalWaits(cluster.cib))
    yield finding('changes-provisional', `the cluster is waiting for ${subject}. ${detail} ${remedy}`);
  for (const wait of waitsOf(cluster).filter(isLong)) {
    const { node, resource, detail, remedy } = wait;
    const text = `the cluster is waiting for ${waitSummary(wait)}. ${detail} ${remedy}`;
    yield finding('long-wait', text, { node, ...(resource !== undefined && { resource }) });
  }
}
