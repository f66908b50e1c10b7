/** The failures behind an explanation, with each error once. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { primitivesIn, topResource } from '../../cib/cluster/model/relations.js';
import { operationName } from '../../cib/cluster/operations/key.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { groupBy } from '../../cib/order/lists.js';
import { type Cause, flattened } from '../services/cause.js';
import type { Failure } from '../services/explain/explanation.js';
import { type Subject, subjectNamed } from '../services/explain/subject.js';
import type { Row } from '../status/rows/columns.js';
import { failureRows } from '../status/rows/rows.js';

/** Its own, and those of the services whose failures are among its causes. Causes come first, then the latest. */
export function failuresOf({ primitives, resource: { cluster } }: Subject, causes: readonly Cause[]): Failure[] {
  const bans = flattened(causes).filter(({ kind }) => kind === 'failure' || kind === 'blocked');
  // A failure of one member bans its whole group.
  const banned = primitivesIn(
    bans.flatMap(({ resource }) => subjectNamed(cluster, resource)?.resource ?? []).map(topResource),
  );
  const causing = new Set(banned.map(({ id }) => withoutInstance(id)));
  const rows = failureRows(cluster, { resource: new Set([...primitives, ...banned]) });
  const errorOf = ({ reason, result }: Row<'failures'>): string => reason ?? result;
  const operationOf = (row: Row<'failures'>): string => operationName(row.operation, row.interval_ms);
  const groups = groupBy(rows, (row) => [withoutInstance(row.resource), operationOf(row), errorOf(row)].join(' '));
  return [...groups.values()]
    .map((same): Failure => {
      const first = same[0] as Row<'failures'>;
      const resource = withoutInstance(first.resource);
      const time = same
        .flatMap((row) => row.time ?? [])
        .sort()
        .at(-1);
      const counts = same.map((row) => row.fail_count);
      const threshold = banned.find(({ id }) => withoutInstance(id) === resource)?.migrationThreshold ?? 0;
      const isReached = counts.some((count) => threshold > 0 && count >= threshold && count < INFINITY_SCORE);
      return {
        resource,
        operation: operationOf(first),
        nodes: [...new Set(same.map(({ node }) => node))].sort(),
        error: errorOf(first),
        ...(time !== undefined && { time }),
        failCount: Math.min(
          INFINITY_SCORE,
          counts.reduce((sum, count) => sum + count),
        ),
        ...(isReached && { threshold }),
        isCause: causing.has(resource) && same.some((row) => bans.some(({ node = row.node }) => node === row.node)),
      };
    })
    .sort((a, b) => Number(b.isCause) - Number(a.isCause) || (b.time ?? '').localeCompare(a.time ?? ''));
}

/** The causes without the text of those that `failures` state. */
export const withoutFailures = (causes: readonly Cause[], failures: readonly Failure[]): Cause[] =>
  causes.map((cause) => ({
    ...cause,
    ...(cause.kind === 'failure' && failures.some(({ isCause }) => isCause) && { text: '' }),
    ...(cause.because && { because: withoutFailures(cause.because, failures) }),
  }));
