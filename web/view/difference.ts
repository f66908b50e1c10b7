import type { ClusterView, Entry } from './view.js';

type Section = keyof ClusterView;

/** The changes to a list: its new order, if any, and the added or modified entries. */
interface ListDifference {
  readonly order?: readonly string[];
  readonly entries?: readonly Entry[];
}

/** The changes between two views. Unchanged sections are omitted. */
export type Difference = { readonly [Name in Section]?: ListDifference };

const idsOf = (list: readonly Entry[]): string[] => list.map(({ id }) => id);
const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** @returns undefined if there is none */
export function difference(before: ClusterView, after: ClusterView): Difference | undefined {
  const found = (Object.keys(after) as Section[]).flatMap((name) => {
    const change = listDifference(before[name], after[name]);
    return change ? [[name, change] as const] : [];
  });
  return found.length === 0 ? undefined : Object.fromEntries(found);
}

function listDifference(before: readonly Entry[], after: readonly Entry[]): ListDifference | undefined {
  const known = new Map(before.map((entry) => [entry.id, entry]));
  const entries = after.filter((entry) => !same(known.get(entry.id), entry));
  const order = same(idsOf(before), idsOf(after)) ? undefined : idsOf(after);
  if (entries.length === 0 && !order) return undefined;
  return { ...(order && { order }), ...(entries.length > 0 && { entries }) };
}

/** The view after a difference; entries that did not change are the same objects. */
export function withDifference(view: ClusterView, changes: Difference): ClusterView {
  const changed = (Object.keys(changes) as Section[]).map((name) => {
    const { order = idsOf(view[name]), entries = [] } = changes[name] as ListDifference;
    const known = new Map([...view[name], ...entries].map((entry) => [entry.id, entry]));
    return [name, order.flatMap((id) => known.get(id) ?? [])] as const;
  });
  return { ...view, ...Object.fromEntries(changed) };
}
