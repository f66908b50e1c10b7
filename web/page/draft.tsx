import { ChevronDown, FilePenLine, LoaderCircle, Undo2 } from 'lucide-preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import { firstOf } from '../../cib/order/lists.js';
import type { DraftStep } from '../change/steps.js';
import type { DraftSummary } from '../queries/draft.js';
import { Conflicts } from './conflicts.js';
import { Drafts, isOpen } from './draft-state.js';
import { DiffText } from './plan.js';
import { post } from './request.js';
import { useMay } from './rights.js';
import './draft.css';

export { Drafts, isOpen, useDraft, useShownView, useStaged } from './draft-state.js';
export { Staged } from './staged.js';

const VERBS = { create: 'create', update: 'change', delete: 'delete' } as const;
const MAX_NAMED = 4;

/** Sends an edit of the draft. */
type Send = (path: string, body: object) => Promise<void>;

/** The open draft, and what has become of a change whose dialog was closed. */
export function DraftBar({ review }: { review(): void }) {
  const { summary, background, setBackground } = useContext(Drafts);
  return (
    <>
      {background?.kind === 'running' && !summary?.isCommitting && (
        <p class="note" role="status">
          Applying: {background.text} …
        </p>
      )}
      {background?.kind === 'failed' && (
        <p class="note critical lines" role="alert">
          {background.text}{' '}
          <button type="button" onClick={() => setBackground(undefined)}>
            Dismiss
          </button>
        </p>
      )}
      <OpenDraft review={review} />
    </>
  );
}

/** Its changes and conflicts, and the buttons that commit or discard it. */
function OpenDraft({ review }: { review(): void }) {
  const { summary, set } = useContext(Drafts);
  const may = useMay();
  const [isListed, setListed] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState('');
  useEffect(() => setFailure(''), [summary]);
  if (!summary || !isOpen(summary)) return null;
  const { name, changes, problem, conflicts = [], steps = [], isCommitting = false } = summary;
  const send: Send = async (path, body) => {
    setBusy(true);
    const answer = await post<DraftSummary>(path, body).catch(({ message }: Error) => setFailure(message));
    setBusy(false);
    if (answer) set(answer);
  };
  const named = changes.map(({ change, id }) => `${VERBS[change]} ${id}`);
  const notes = [conflicts.length === 0 && problem, failure].filter(Boolean);
  return (
    <section class="draft-bar" aria-label="Draft">
      <fieldset disabled={isBusy || isCommitting || !may('draft')}>
        <header>
          {isCommitting ? <LoaderCircle aria-hidden="true" /> : <FilePenLine aria-hidden="true" />}
          <p>
            <b>{isCommitting ? 'Committing the draft:' : 'Draft, not committed:'}</b> {firstOf(named, MAX_NAMED)}
          </p>
          <div class="draft-buttons">
            {steps.length > 0 && (
              <button type="button" aria-expanded={isListed} onClick={() => setListed(!isListed)}>
                Changes ({steps.length}) <ChevronDown aria-hidden="true" />
              </button>
            )}
            <Ending
              key={named.join()}
              mayCommit={may('change') && conflicts.length === 0}
              review={review}
              send={send}
            />
          </div>
        </header>
        {conflicts.length > 0 && <Conflicts conflicts={conflicts} choose={(choices) => send('resolve', choices)} />}
        {notes.length > 0 && (
          <p class="note critical lines" role="alert">
            {notes.join('\n')}
          </p>
        )}
        {isListed && <ChangeList name={name} steps={steps} send={send} />}
      </fieldset>
    </section>
  );
}

interface EndingProps {
  readonly mayCommit: boolean;
  readonly send: Send;
  review(): void;
}

function Ending({ mayCommit, send, review }: EndingProps) {
  const [isDiscarding, setDiscarding] = useState(false);
  return isDiscarding ? (
    <>
      <button type="button" class="danger" onClick={() => send('discard', {})}>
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
      <button type="button" class="primary" disabled={!mayCommit} onClick={review}>
        Review and commit
      </button>
    </>
  );
}

interface ListProps {
  readonly name: string;
  readonly steps: readonly DraftStep[];
  readonly send: Send;
}

function ChangeList({ name, steps, send }: ListProps) {
  return (
    <>
      <ul class="draft-list draft-steps" aria-label="Staged changes">
        {steps.map(({ id, objects, lines }) => (
          <li key={id}>
            <DiffText lines={lines} />
            <button
              type="button"
              aria-label={`Drop the change of ${firstOf(objects, MAX_NAMED)}`}
              onClick={() => send('drop', { step: id })}
            >
              <Undo2 aria-hidden="true" /> Drop
            </button>
          </li>
        ))}
      </ul>
      <p class="soft draft-shell">
        In a shell on the node that serves this page: <code>crm -c {name}</code>
      </p>
    </>
  );
}
