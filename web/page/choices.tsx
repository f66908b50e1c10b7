import { useContext } from 'preact/hooks';
import { type ChangeRequest, isEmptyEdit, type PlanView } from '../change/request.js';
import { Drafts } from './draft-state.js';

interface Props {
  readonly request: ChangeRequest;
  readonly plan: PlanView | undefined;
  readonly isBusy: boolean;
  readonly isForced: boolean;
  /** The codes of the accepted harms. */
  readonly override: readonly string[];
  readonly actions: {
    apply(): void;
    stage(): void;
    cancel(): void;
    toggleForce(): void;
    setOverride(codes: readonly string[]): void;
    /** Previews another request instead. */
    replace(request: ChangeRequest): void;
  };
}

/** The buttons below a preview. */
export function Choices({ request, plan, isBusy, isForced, override, actions }: Props) {
  const { summary } = useContext(Drafts);
  const isOperation = request.kind === 'operation' || plan?.isOperation === true;
  const isEdit = 'lines' in request && !isOperation && !isEmptyEdit(request);
  const isAddition = request.kind === 'draft' && isEdit;
  const isCommit = request.kind === 'draft' && isEmptyEdit(request);
  // An addition can take back all that the draft has.
  const isPossible =
    plan !== undefined && plan.problem === undefined && (plan.changes.length > 0 || isOperation || isAddition);
  const mayApply = isPossible && !isAddition;
  const alternative = plan?.alternative;
  const kind = isAddition ? 'draft' : 'commands';
  const harms = mayApply ? (plan.harms ?? []) : [];
  const toggle = (code: string): void =>
    actions.setOverride(override.includes(code) ? override.filter((each) => each !== code) : [...override, code]);
  return (
    <footer>
      {harms.map((code) => (
        <label key={code}>
          <input type="checkbox" checked={override.includes(code)} onChange={() => toggle(code)} /> Override {code}
        </label>
      ))}
      {mayApply && plan.needsForce && (
        <label>
          <input type="checkbox" checked={isForced} onChange={actions.toggleForce} /> Apply despite the errors
        </label>
      )}
      <button type="button" onClick={actions.cancel}>
        {isPossible && !isBusy ? 'Cancel' : 'Close'}
      </button>
      {alternative && (
        <button type="button" onClick={() => actions.replace({ kind, lines: alternative.lines })}>
          {alternative.label}
        </button>
      )}
      {isAddition && (
        <button type="button" disabled={isBusy} onClick={() => actions.replace({ ...request, kind: 'commands' })}>
          Preview without the draft
        </button>
      )}
      {isPossible && isEdit && summary && (
        <button type="button" class={isAddition ? 'primary' : ''} disabled={isBusy} onClick={actions.stage}>
          Add to draft
        </button>
      )}
      {mayApply && (
        <button
          type="button"
          class={plan.interrupts || plan.needsForce || plan.harms ? 'danger' : 'primary'}
          disabled={isBusy || (plan.needsForce && !isForced) || harms.some((code) => !override.includes(code))}
          onClick={actions.apply}
        >
          {isBusy ? 'Applying …' : isCommit ? 'Commit' : 'Apply'}
        </button>
      )}
    </footer>
  );
}
