/** Constraints as they are configured: one row for each, or for each member of its sets and each of its rules. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { parseScore } from '../../../cib/number/score.js';
import { posixPattern } from '../../../cib/posix/pattern.js';
import { nodeOfLocation } from '../../../cib/references/names.js';
import { isLifetime, isRelocation } from '../../../cib/references/relocation.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { epochSeconds } from '../../../cib/time/arithmetic.js';
import { parseDate } from '../../../cib/time/parse.js';
import { type ConfiguredConstraint, constraintsIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { type Row, timeCell } from './columns.js';
import { primitivesById, type RowSelection, selects } from './selection.js';

type ConstraintRow = Row<'constraints'>;

export function constraintRows(cluster: Cluster, selection: RowSelection): ConstraintRow[] {
  const isNamed = selection.resource && resourceMatcher(cluster, selection.resource);
  const isOnNode = ({ type, target }: ConstraintRow): boolean =>
    selects(selection.node, type === 'location' ? cluster.nodesByName.get(target?.toLowerCase() ?? '') : undefined);
  return constraintsIn(cluster.cib)
    .filter(({ id }) => selects(selection.constraint, id))
    .map((constraint) => rowsOf(cluster, constraint))
    .filter((rows) => rows.some(isOnNode) && (!isNamed || rows.flatMap(resourcesIn).some(isNamed)))
    .flat();
}

const resourcesIn = ({ type, resource, target }: ConstraintRow): string[] =>
  target !== null && (type === 'colocation' || type === 'order') ? [resource, target] : [resource];

/** Tests whether an id or a `/pattern/` in a constraint covers one of the primitives. */
function resourceMatcher(cluster: Cluster, selected: ReadonlySet<Primitive>): (reference: string) => boolean {
  const index = primitivesById(cluster);
  const covers = (id: string): boolean => index.get(id)?.some((each) => selected.has(each)) === true;
  return (reference) => {
    if (!reference.startsWith('/')) return covers(reference);
    const isInverted = reference.startsWith('/!');
    const pattern = posixPattern(reference.slice(isInverted ? 2 : 1, -1));
    return cluster.resources.some(({ id }) => pattern?.test(id) === !isInverted && covers(id));
  };
}

function rowsOf(cluster: Cluster, constraint: ConfiguredConstraint): ConstraintRow[] {
  const { element, id, kind, dependent, primary } = constraint;
  const plain: ConstraintRow = {
    id,
    type: kind,
    resource: dependent.id || `/${constraint.pattern ?? ''}/`,
    role: dependent.role ?? null,
    target: primary.id || (constraint.node ?? element.get('ticket') ?? null),
    target_role: primary.role ?? null,
    score: scoreOf(cluster, element),
    kind: element.get(kind === 'order' ? 'kind' : 'loss-policy') ?? null,
    set: null,
    rule: null,
    expires: null,
  };
  const sets = partsOf(cluster, element, 'resource_set');
  const rows = sets.length === 0 ? [plain] : sets.flatMap((set, at) => memberRows(cluster, plain, set, at + 1));
  const rules = partsOf(cluster, element, 'rule');
  if (rules.length === 0) return rows;
  return rules.flatMap((rule) => rows.map((row) => withRule(cluster, row, rule)));
}

const partsOf = ({ find }: Cluster, constraint: Element, name: string): Element[] =>
  constraint.elements(name).map((part) => {
    const reference = part.get('id-ref');
    return (reference === undefined ? undefined : find(name, reference)) ?? part;
  });

const scoreOf = ({ options }: Cluster, element: Element): number | null =>
  element.has('score') ? (parseScore(element.get('score') ?? '', options.healthScores) ?? null) : null;

const memberRows = (cluster: Cluster, row: ConstraintRow, set: Element, position: number): ConstraintRow[] =>
  set.elements('resource_ref').map(({ id = '' }) => ({
    ...row,
    resource: id,
    role: set.get(row.type === 'order' ? 'action' : 'role') ?? row.role,
    score: scoreOf(cluster, set) ?? row.score,
    kind: set.get('kind') ?? row.kind,
    set: position,
  }));

function withRule(cluster: Cluster, row: ConstraintRow, rule: Element): ConstraintRow {
  // Other rules may name a node in order to exclude it.
  const isMoveOrBan = isRelocation(row) && rule.elements('expression').every((each) => each.get('operation') === 'eq');
  const end = isMoveOrBan ? rule.elements().find(isLifetime)?.get('end') : undefined;
  const endSeconds = end && tryOrUndefined(() => epochSeconds(parseDate(end, cluster.clock)));
  return {
    ...row,
    role: rule.get('role') ?? row.role,
    target: (isMoveOrBan && nodeOfLocation(rule)) || null,
    score: scoreOf(cluster, rule),
    rule: rule.id ?? null,
    expires: timeCell(endSeconds || 0),
  };
}
