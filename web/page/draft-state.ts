import { createContext } from 'preact';
import { useContext, useEffect, useMemo, useState } from 'preact/hooks';
import { withDraft } from '../draft/shown.js';
import type { DraftChange, DraftSummary } from '../queries/draft.js';
import type { Rights } from '../queries/rights.js';
import type { ClusterView } from '../view/view.js';
import { get } from './request.js';

export type Mark = DraftChange['change'] | 'conflict';

/** A change that went on after its dialog was closed. */
export interface Background {
  readonly kind: 'running' | 'failed';
  readonly text: string;
}

const COMMIT_POLL_MS = 1000;

/** What this user has staged, and may stage. */
export interface DraftState {
  /** Undefined while it loads. */
  readonly summary: DraftSummary | undefined;
  /** By the id of an object, or the name of a node. A container counts as changed with its members. */
  readonly marks: ReadonlyMap<string, Mark>;
  /** For `useMay`. */
  readonly rights: Rights;
  readonly background?: Background | undefined;
  set(summary: DraftSummary): void;
  setBackground(background: Background | undefined): void;
}

/** Until the first answer. */
const NO_RIGHTS: Rights = {};

export const Drafts = createContext<DraftState>({
  summary: undefined,
  marks: new Map(),
  rights: NO_RIGHTS,
  set() {},
  setBackground() {},
});

export const isOpen = (summary: DraftSummary | undefined): boolean =>
  summary !== undefined && (summary.changes.length > 0 || summary.problem !== undefined);

function marksOf({ changes = [], conflicts = [] }: Partial<DraftSummary> = {}): Map<string, Mark> {
  return new Map<string, Mark>([
    ...changes.flatMap(({ within }) => within.map((id) => [id, 'update'] as const)),
    ...changes.flatMap(({ renamedFrom }) => (renamedFrom === undefined ? [] : [[renamedFrom, 'delete'] as const])),
    ...changes.map(({ id, change, renamedFrom }) => [id, renamedFrom === undefined ? change : 'create'] as const),
    ...conflicts.flatMap(({ id }) => (id === undefined ? [] : [[id, 'conflict'] as const])),
  ]);
}

/** An equal answer keeps the earlier object, so that nothing is drawn again. */
const unlessEqual =
  <Value>(next: Value) =>
  (before: Value): Value =>
    JSON.stringify(before) === JSON.stringify(next) ? before : next;

/** The shell can edit the draft, so it is read again when the window gets the focus. */
export function useDraft(reloadOn: readonly unknown[]): DraftState {
  const [summary, setSummary] = useState<DraftSummary>();
  const [rights, setRights] = useState<Rights>(NO_RIGHTS);
  const [background, setBackground] = useState<Background>();
  const [polls, setPolls] = useState(0);
  // A commit that fails leaves the revision as it was.
  useEffect(() => {
    if (!summary?.isCommitting) return;
    const timer = setInterval(() => setPolls((count) => count + 1), COMMIT_POLL_MS);
    return () => clearInterval(timer);
  }, [summary?.isCommitting]);
  // An answer is outdated by a later request, and by the result of an edit.
  const latest = useMemo(() => ({ draft: 0, rights: 0 }), []);
  useEffect(() => {
    const load = (): void => {
      const asked = { draft: ++latest.draft, rights: ++latest.rights };
      get<DraftSummary>('draft').then(
        (found) => asked.draft === latest.draft && setSummary(unlessEqual<DraftSummary | undefined>(found)),
        () => {},
      );
      get<Rights>('rights').then(
        (found) => asked.rights === latest.rights && setRights(unlessEqual<Rights>(found)),
        () => {},
      );
    };
    load();
    addEventListener('focus', load);
    return () => removeEventListener('focus', load);
  }, [...reloadOn, polls]);
  const marks = useMemo(() => marksOf(summary), [summary]);
  return useMemo(() => {
    const set = (next: DraftSummary): void => {
      latest.draft++;
      setSummary(next);
    };
    return { summary, marks, rights, background, set, setBackground };
  }, [summary, marks, rights, background]);
}

/**
 * The view to draw in the table, the panels and the lists. While a draft is open, it has the draft's resources, flags,
 * constraints, properties and node settings (`standby`, `maintenance`, attributes), and still what the draft deletes.
 * Every `state` and place stays the cluster's. The headline must get the live view. Call it below `Drafts.Provider`.
 */
export function useShownView(view: ClusterView): ClusterView {
  const staged = useContext(Drafts).summary?.view;
  return useMemo(() => (staged ? withDraft(view, staged) : view), [view, staged]);
}

/** What the draft does to a resource, node or constraint. With `create`, it has no logs and no placement yet. */
export const useStaged = (id: string): Mark | undefined => useContext(Drafts).marks.get(id);
