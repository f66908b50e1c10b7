/** The table of all that keeps a service down. See docs/design/obstacles.md. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Copy } from '../cib-copy.js';
import type { Subject } from '../explain/subject.js';
import { ACTIONS, DEADLOCK, SAFEGUARD } from './actions.js';
import { RULE } from './attributes.js';
import { CONSTRAINTS } from './constraints.js';
import type { Edit } from './edits.js';
import { FAILURES } from './failures.js';
import { FENCING } from './fencing.js';
import { ABSENCE, NODE_CONDITIONS } from './nodes.js';
import { UNPROMOTED } from './promotion.js';
import type { Columns, Place, Row } from './row.js';
import { NODE_SWITCHES, SWITCHES } from './switches.js';

/** Views keep this order, and `why` tries the ends in it. */
export const OBSTACLES: readonly Row[] = [
  ...FENCING,
  DEADLOCK,
  SAFEGUARD,
  ...SWITCHES,
  UNPROMOTED,
  ...FAILURES,
  ...CONSTRAINTS,
  ABSENCE,
  ...NODE_SWITCHES,
  ...NODE_CONDITIONS,
  RULE,
  ...ACTIONS,
];

export interface Found<Value> extends Place {
  readonly row: Row;
  readonly value: Value;
  end(): Edit | undefined;
  lift(copy: Copy): void;
}

/** The rows of the cluster as a whole are always examined. */
export interface Selection {
  readonly nodes?: readonly Node[];
  readonly resources?: readonly Resource[];
  readonly subject?: Subject;
}

/** The obstacles that have a value in a column. The other rows cost nothing. */
export function obstaclesIn<Name extends keyof Columns>(
  cluster: Cluster,
  column: Name,
  { nodes = [], resources = [], subject }: Selection,
): Found<Columns[Name]>[] {
  const places = {
    cluster: [{ cluster }],
    node: nodes.map((node) => ({ cluster, node })),
    resource: resources.map((resource) => ({ cluster, resource })),
    subject: subject ? [{ cluster, subject }] : [],
  };
  const found: Found<Columns[Name]>[] = [];
  for (const row of OBSTACLES) {
    const cell = row[column] as ((at: Place) => Columns[Name] | undefined | false) | undefined;
    if (!cell) continue;
    for (const place of places[row.scope])
      for (const at of row.find(place)) {
        const value = cell(at);
        const end = (): Edit | undefined => row.end?.(at) || undefined;
        const lift = (copy: Copy): void => (row.lift ? row.lift(copy, at) : end()?.apply(copy));
        if (value) found.push({ ...at, row, value, end, lift });
      }
  }
  return found;
}
