/** Reuses an impact while all its inputs are unchanged: `impact` is often followed by `commit`. */
import { type Element, equal } from '../../../cib/xml/element.js';
import type { Edits } from '../workspace/merge.js';
import { type Impact, VALID_UNTIL } from './impact.js';

/** Limits the age of the inputs that are not in the CIB, such as the votes. */
const TTL_MS = 30_000;

export interface ImpactInputs {
  /** Both CIBs have the status. */
  readonly edits: Edits;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly at: number;
  readonly findsExposures: boolean;
}

const cache = new WeakMap<object, ImpactInputs & { readonly impact: Impact }>();

/** @param revision identifies the edited configuration: a workspace revision, or an immutable CIB */
export async function cachedImpact(
  revision: object,
  inputs: ImpactInputs,
  predict: () => Promise<Impact>,
): Promise<Impact> {
  const cached = cache.get(revision);
  if (cached && inputs.at < (cached.impact[VALID_UNTIL] ?? Infinity) && covers(cached, inputs)) {
    const { exposures: _, ...withoutExposures } = cached.impact;
    return inputs.findsExposures ? cached.impact : withoutExposures;
  }
  const impact = await predict();
  cache.set(revision, { ...inputs, impact });
  return impact;
}

/** Compares the status by content, because versions repeat in files, and after a split or a restart. */
const covers = (earlier: ImpactInputs, { edits, at, findsExposures }: ImpactInputs): boolean =>
  Math.abs(at - earlier.at) < TTL_MS &&
  (earlier.findsExposures || !findsExposures) &&
  keyOf(earlier.edits) === keyOf(edits) &&
  equal(earlier.edits.base, edits.base) &&
  ![edits.base, edits.cib].some((cib) => cib.child('configuration')?.some(dependsOnTime));

const keyOf = ({ cib, renames = [], stops }: Edits): string => JSON.stringify([cib.flat, renames, stops]);

/** Pacemaker's scheduler sets no timer for a `date_spec`. */
const dependsOnTime = (part: Element): boolean => part.name === 'date_expression';
