import { createContext } from 'preact';
import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import type { Applied, ChangeRequest, Plan } from '../change/request.js';
import { Effects } from './effects.js';
import { post } from './request.js';

/** Opens the preview dialog for a change. */
export type Propose = (request: ChangeRequest) => void;

export const Changes = createContext<Propose>(() => {});
/** Previews `pcs` commands. */
export const useCommands = (): ((...lines: readonly string[]) => void) => {
  const propose = useContext(Changes);
  return (...lines) => propose({ kind: 'commands', lines });
};

/** Proposes one pcs command. */
export function CommandButton({ label, line }: { readonly label: string; readonly line: string }) {
  const run = useCommands();
  return (
    <button type="button" onClick={() => run(line)}>
      {label}
    </button>
  );
}

interface Props {
  readonly request: ChangeRequest;
  close(applied?: Applied): void;
}

/** Previews a change and its impact, and applies it on confirmation. */
export function ChangeDialog({ request, close }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [plan, setPlan] = useState<Plan>();
  const [notice, setNotice] = useState('');
  const [busy, setBusy] = useState(false);
  const [force, setForce] = useState(false);
  useEffect(() => {
    dialog.current?.showModal();
    post<Plan>('plan', { request }).then(setPlan, (error: Error) => setNotice(error.message));
  }, [request]);
  const apply = async (): Promise<void> => {
    setBusy(true);
    try {
      const done = await post<Applied>('apply', { request, digest: plan?.digest, force });
      if (!done.plan) return close(done);
      setPlan(done.plan);
      setForce(false);
      setNotice('The cluster has changed since the preview. Updated impact:');
    } catch (error) {
      setNotice((error as Error).message);
    }
    setBusy(false);
  };
  const isEmpty = plan && plan.changes.length === 0 && request.kind !== 'operation';
  return (
    <dialog ref={dialog} class="change" onClose={() => close()}>
      <h2>{plan?.problem === undefined ? 'Change preview' : 'Cannot apply this change'}</h2>
      {plan?.commands.map((command) => (
        <code key={command} class="command">
          {command}
        </code>
      ))}
      {notice !== '' && <p class="problem lines">{notice}</p>}
      {!plan && notice === '' && <p class="soft">Calculating the transition …</p>}
      {plan && <PlanText plan={plan} isEmpty={isEmpty === true} />}
      {plan?.needsForce && (
        <label>
          <input type="checkbox" checked={force} onChange={() => setForce(!force)} /> Apply despite the errors
        </label>
      )}
      <footer>
        <button type="button" onClick={() => dialog.current?.close()}>
          {plan?.problem === undefined && !isEmpty ? 'Cancel' : 'Close'}
        </button>
        {plan && plan.problem === undefined && !isEmpty && (
          <button
            type="button"
            class={plan.interrupts || plan.needsForce ? 'danger' : 'primary'}
            disabled={busy || (plan.needsForce && !force)}
            onClick={apply}
          >
            {busy ? 'Applying …' : 'Apply'}
          </button>
        )}
      </footer>
    </dialog>
  );
}

function PlanText({ plan, isEmpty }: { readonly plan: Plan; readonly isEmpty: boolean }) {
  const { problem, remarks, errors = [], warnings = [], changes, effects, unknown, stalled } = plan;
  const { deferred, timed } = plan;
  if (problem !== undefined) return <p class="problem lines">{problem}</p>;
  return (
    <>
      {remarks.length > 0 && <pre class="remarks">{remarks.join('\n')}</pre>}
      {errors.map((text) => (
        <p key={text} class="problem">
          <b>Error:</b> {text}
        </p>
      ))}
      {warnings.map((text) => (
        <p key={text}>
          <b>Warning:</b> {text}
        </p>
      ))}
      {isEmpty ? <p>Nothing would be changed.</p> : <Effects effects={effects} />}
      {unknown !== undefined && <p class="problem">Further impact is unknown: {unknown}</p>}
      {stalled !== undefined && <p class="problem">{stalled}</p>}
      {deferred && (
        <div>
          <p>Deferred until maintenance mode ends, or the resources are managed again:</p>
          <Effects effects={deferred} />
        </div>
      )}
      {timed?.map(({ at, rules, timers = [], effects }) => (
        <div key={at}>
          <p>{`From ${new Date(at).toLocaleString()}, by ${rules.length > 0 ? `time rule ${rules.join(', ')}` : timers.join(' or ') || 'a timer'}:`}</p>
          <Effects effects={effects} />
        </div>
      ))}
      {changes.length > 0 && (
        <details>
          <summary>Configuration changes</summary>
          <pre>{changes.join('\n')}</pre>
        </details>
      )}
    </>
  );
}
