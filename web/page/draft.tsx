import { createContext } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import { firstOf } from '../../cib/order/lists.js';
import type { DraftSummary } from '../queries/draft.js';
import { get, post } from './request.js';

export interface DraftState {
  /** Undefined while it loads, and if the cluster's release has no drafts. */
  readonly summary: DraftSummary | undefined;
  set(summary: DraftSummary): void;
}

export const Drafts = createContext<DraftState>({ summary: undefined, set() {} });

export const isOpen = (summary: DraftSummary | undefined): boolean =>
  summary !== undefined && (summary.changes.length > 0 || summary.problem !== undefined);

/** The shell can edit the draft, so it is read again when the window gets the focus. */
export function useDraft(reloadOn: readonly unknown[]): DraftState {
  const [summary, set] = useState<DraftSummary>();
  useEffect(() => {
    let isCurrent = true;
    const load = (): void => {
      get<DraftSummary>('draft').then(
        (found) => isCurrent && set(found),
        () => {},
      );
    };
    load();
    addEventListener('focus', load);
    return () => {
      isCurrent = false;
      removeEventListener('focus', load);
    };
  }, reloadOn);
  return { summary, set };
}

const VERBS = { create: 'create', update: 'change', delete: 'delete' } as const;
const MAX_NAMED = 4;

export function DraftBar({ review }: { review(): void }) {
  const { summary, set } = useContext(Drafts);
  const [isDiscarding, setDiscarding] = useState(false);
  const [failure, setFailure] = useState('');
  useEffect(() => setDiscarding(false), [JSON.stringify(summary)]);
  if (!summary || !isOpen(summary)) return null;
  const { name, changes, problem } = summary;
  const discard = (): void => {
    setDiscarding(false);
    post<DraftSummary>('discard', {}).then(set, (error: Error) => setFailure(error.message));
  };
  return (
    <section class="draft" aria-label="Draft">
      <p>
        <b>Draft, not committed:</b>{' '}
        {firstOf(
          changes.map(({ change, id }) => `${VERBS[change]} ${id}`),
          MAX_NAMED,
        )}
        <span class="problem lines">{problem ?? failure}</span>{' '}
        <span class="soft">
          On the node that serves this page: <code>crm -c {name}</code>
        </span>
      </p>
      {isDiscarding ? (
        <>
          <button type="button" class="danger" onClick={discard}>
            Discard all its changes
          </button>
          <button type="button" onClick={() => setDiscarding(false)}>
            Keep
          </button>
        </>
      ) : (
        <>
          <button type="button" onClick={() => setDiscarding(true)}>
            Discard
          </button>
          <button type="button" class="primary" onClick={review}>
            Review and commit
          </button>
        </>
      )}
    </section>
  );
}
