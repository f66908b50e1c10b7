import { Trash2 } from 'lucide-preact';
import { createContext } from 'preact';
import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import { type Applied, type ChangeRequest, isEmptyEdit, type PlanView } from '../change/request.js';
import type { DraftSummary } from '../queries/draft.js';
import { Choices } from './choices.js';
import { Conflicts } from './conflicts.js';
import { Drafts, isOpen } from './draft-state.js';
import { PlanText } from './plan.js';
import { post, postChange } from './request.js';
import { useMay } from './rights.js';

type Proposal = ChangeRequest & {
  /** It was applied or staged. */
  onAccepted?(): void;
};

/** Opens the preview dialog for a change. */
export type Propose = (request: Proposal) => void;

export const Changes = createContext<Propose>(() => {});
/** Previews `pcs` commands. */
export const useCommands = (): ((...lines: readonly string[]) => void) => {
  const propose = useContext(Changes);
  return (...lines) => propose({ kind: 'commands', lines });
};

/** Proposes one pcs command. */
export function CommandButton({ label, line }: { readonly label: string; readonly line: string }) {
  const run = useCommands();
  const may = useMay();
  return (
    <button type="button" disabled={!may('change')} onClick={() => run(line)}>
      {label}
    </button>
  );
}

/** Proposes the pcs command that deletes an entry of a list. */
export function DeleteButton({ name, line }: { readonly name: string; readonly line: string }) {
  const run = useCommands();
  return (
    <button type="button" class="icon" title="Delete" aria-label={`Delete ${name}`} onClick={() => run(line)}>
      <Trash2 />
    </button>
  );
}

interface Props {
  readonly request: Proposal;
  close(applied?: Applied): void;
}

/** Previews a change and its impact. While there is a draft, commands are previewed as part of it. */
export function ChangeDialog({ request: proposed, close }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const { summary } = useContext(Drafts);
  const [request, setRequest] = useState<Proposal>(
    proposed.kind === 'commands' && isOpen(summary) ? { ...proposed, kind: 'draft' } : proposed,
  );
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} class="change" onClose={() => close()}>
      <Preview
        key={JSON.stringify(request)}
        request={request}
        close={close}
        replace={(next) => setRequest({ ...next, onAccepted: () => proposed.onAccepted?.() })}
      />
    </dialog>
  );
}

function titleOf(request: ChangeRequest, plan: PlanView | undefined): string {
  if (plan?.problem !== undefined) return 'Cannot apply this change';
  if (request.kind !== 'draft' || plan?.isOperation) return 'Change preview';
  return isEmptyEdit(request) ? 'Review of the draft' : 'The draft with this change';
}

interface PreviewProps extends Props {
  replace(request: ChangeRequest): void;
}

const isCommit = (request: ChangeRequest): boolean => request.kind === 'draft' && isEmptyEdit(request);

/** Runs what the user has approved. If the dialog is closed meanwhile, the page shows its progress and its failure. */
function useSending(label: string, fail: (message: string) => void) {
  const { setBackground } = useContext(Drafts);
  const [isBusy, setBusy] = useState(false);
  const state = useRef({ isOpen: true, running: '' }).current;
  useEffect(
    () => () => {
      state.isOpen = false;
      if (state.running !== '') setBackground({ kind: 'running', text: state.running });
    },
    [],
  );
  /** @param action gives the reason if it has changed nothing */
  const send = async (action: () => Promise<string | undefined>): Promise<void> => {
    setBusy(true);
    state.running = label;
    const failure = await action().catch(({ message }: Error) => message);
    state.running = '';
    setBusy(false);
    if (!state.isOpen)
      setBackground(failure === undefined ? undefined : { kind: 'failed', text: `${label}: ${failure}` });
    else if (failure !== undefined) fail(failure);
  };
  return { isBusy, send };
}

/** The plan of a request, and the actions on it. */
function useChange({ request: proposed, close }: Props) {
  const draft = useContext(Drafts);
  const [plan, setPlan] = useState<PlanView>();
  const [notice, setNotice] = useState('');
  const [force, setForce] = useState(false);
  const [override, setOverride] = useState<readonly string[]>([]);
  const [comment, setComment] = useState('');
  // The edit stays the previewed one, whatever changes later.
  const [version, setVersion] = useState<string>();
  const request = version === undefined ? proposed : { ...proposed, version };
  useEffect(() => {
    const show = (found: PlanView): void => {
      setPlan(found);
      setVersion(found.version);
    };
    post<PlanView>('plan', { request }).then(show, (error: Error) => setNotice(error.message));
  }, []);
  const { isBusy, send } = useSending(plan?.commands.join('; ') ?? '', setNotice);
  /** A conflict that has arisen since the preview needs a choice. */
  const orConflicts = async (error: Error): Promise<string> => {
    const again = version === undefined ? undefined : await post<PlanView>('plan', { request }).catch(() => undefined);
    if (again?.conflicts) setPlan(again);
    return error.message;
  };
  const accepted = (applied?: Applied): undefined => {
    proposed.onAccepted?.();
    close(applied);
  };
  const apply = async (): Promise<string | undefined> => {
    if (isCommit(request) && draft.summary) draft.set({ ...draft.summary, isCommitting: true });
    const done = await postChange<Applied>('apply', { request, digest: plan?.digest, force, override, comment });
    if (!done.plan) return accepted(done);
    setPlan(done.plan);
    setForce(false);
    setOverride([]);
    return `The cluster${request.kind === 'draft' ? ' or the draft' : ''} has changed since the preview. Review the updated impact.`;
  };
  const stage = async (): Promise<undefined> => {
    draft.set(await postChange<DraftSummary>('stage', { request }));
    accepted();
  };
  const actions = {
    apply: () => send(() => apply().catch(orConflicts)),
    stage: () => send(() => stage().catch(orConflicts)),
    cancel: () => close(),
    toggleForce: () => setForce(!force),
    setOverride,
  };
  return { request, plan, notice, isBusy, force, override, setComment, actions };
}

function Preview({ replace, ...props }: PreviewProps) {
  const { request, plan, notice, isBusy, force, override, setComment, actions } = useChange(props);
  const isValid = plan !== undefined && plan.problem === undefined;
  return (
    <>
      <h2>{titleOf(request, plan)}</h2>
      {plan?.commands.map((command) => (
        <code key={command} class="command">
          {command}
        </code>
      ))}
      {notice !== '' && !plan?.conflicts && <p class="note critical lines">{notice}</p>}
      {!plan && notice === '' && <p class="soft">Calculating the transition …</p>}
      {plan?.problem !== undefined && <p class="note critical lines">{plan.problem}</p>}
      {plan?.conflicts && 'lines' in request && (
        <Conflicts
          conflicts={plan.conflicts}
          choose={(choices) => replace({ ...request, choices: { ...request.choices, ...choices } })}
        />
      )}
      {isValid && <PlanText plan={plan} />}
      {isValid && isCommit(request) && (
        <div class="fields">
          <label>
            Comment <span class="soft">Optional. History shows it.</span>
            <input autocomplete="off" onInput={({ currentTarget }) => setComment(currentTarget.value)} />
          </label>
        </div>
      )}
      <Choices
        request={request}
        plan={plan}
        isBusy={isBusy}
        isForced={force}
        override={override}
        actions={{ ...actions, replace }}
      />
    </>
  );
}
