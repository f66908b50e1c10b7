import { configError, configWarning, warnOnce } from '../../../cib/cluster/log.js';
import { OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { parseScore } from '../../../cib/number/score.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import type { Element } from '../../../cib/xml/element.js';

export type OrderKind = 'Optional' | 'Mandatory' | 'Serialize';

/** The direction of an ordering, and whether its constraint is symmetrical. */
export type Symmetry =
  /** Only as written. */
  | 'none'
  /** As written, with an inverse. */
  | 'forward'
  /** The inverse. */
  | 'inverse';

const SOURCE = 'get_ordering_type';

export function orderKind(cluster: Cluster, element: Element): OrderKind {
  const kind = element.get('kind');
  if (kind === 'Optional' || kind === 'Mandatory' || kind === 'Serialize') return kind;
  if (kind !== undefined) {
    const problem = `Resetting 'kind' for constraint ${element.id ?? 'missing ID'} to 'Mandatory'`;
    configError(cluster, SOURCE, `${problem} because '${kind}' is not valid`, { code: 'setting-ignored', word: kind });
    return 'Mandatory';
  }
  const score = element.get('score');
  if (score === undefined) return 'Mandatory';
  const use = "(use 'kind' instead)";
  const text = `Support for 'score' in rsc_order is deprecated and will be removed in a future release ${use}`;
  warnOnce(cluster, SOURCE, 'order score', text);
  return (parseScore(score, cluster.options.healthScores) ?? 0) === 0 ? 'Optional' : 'Mandatory';
}

/**
 * Whether an element (constraint or set) has an inverse.
 * @param parent kind and symmetry, as written, of the constraint that a set is in
 */
export function symmetryOf(
  cluster: Cluster,
  element: Element,
  parent: { readonly kind: OrderKind; readonly symmetrical?: string | undefined },
): Symmetry {
  const own = element.has('kind') || element.has('score');
  const kind = own ? orderKind(cluster, element) : parent.kind;
  let symmetrical = booleanValue(element.get('symmetrical'));
  if (symmetrical === undefined && parent.symmetrical !== undefined) {
    symmetrical = booleanValue(parent.symmetrical) === true;
  }
  if (symmetrical === undefined) return kind === 'Serialize' ? 'none' : 'forward';
  if (!symmetrical) return 'none';
  if (kind !== 'Serialize') return 'forward';
  const text = `Ignoring symmetrical for '${element.id}' because not valid with kind of 'Serialize'`;
  configWarning(cluster, 'get_ordering_symmetry', text, { code: 'setting-ignored', word: 'symmetrical' });
  return 'none';
}

const UP: readonly string[] = ['start', 'promote', 'migrate_from'];

/** The ordering flags for a constraint's kind and direction. */
export function orderFlags(kind: OrderKind, first: string, symmetry: Symmetry): number {
  if (kind === 'Optional') return OrderingFlag.ordered;
  if (kind === 'Serialize') return OrderingFlag.serialize;
  switch (symmetry) {
    case 'none':
      return OrderingFlag.ordered | OrderingFlag.asymmetric;
    case 'forward': {
      const blocks = UP.includes(first) ? OrderingFlag.unrunnableFirstBlocks : 0;
      return OrderingFlag.ordered | OrderingFlag.firstImpliesThen | blocks;
    }
    case 'inverse':
      return OrderingFlag.ordered | OrderingFlag.thenImpliesFirst;
  }
}

const INVERSE: Readonly<Record<string, string>> = {
  start: 'stop',
  stop: 'start',
  promote: 'demote',
  demote: 'promote',
  promoted: 'demoted',
  demoted: 'promoted',
  running: 'stopped',
  stopped: 'running',
};

/** The action that undoes another. */
export function inverseOf(cluster: Cluster, action: string): string | undefined {
  const inverse = INVERSE[action];
  if (inverse === undefined) {
    configWarning(cluster, 'invert_action', `Unknown action '${action}' specified in order constraint`, {
      code: 'setting-ignored',
      word: action,
    });
  }
  return inverse;
}
