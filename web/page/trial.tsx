import { useEffect, useState } from 'preact/hooks';
import { timeLeft } from '../../cib/time/left.js';
import type { ClusterView, FailedRollbackView, TrialView } from '../view/view.js';
import { post } from './request.js';

const TICK_MS = 1000;

/** A commit that awaits confirmation, and rollbacks that failed. A cluster of an older release sends neither list. */
export const Trials = ({ view: { trials = [], failedRollbacks = [] } }: { readonly view: ClusterView }) => (
  <>
    {failedRollbacks.map((failure) => (
      <FailedRollback key={failure.id} failure={failure} />
    ))}
    {trials.map((trial) => (
      <PendingTrial key={trial.id} trial={trial} />
    ))}
  </>
);

function PendingTrial({ trial: { id, user, deadline } }: { readonly trial: TrialView }) {
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), TICK_MS);
    return () => clearInterval(timer);
  }, []);
  return (
    <section class="trial">
      <p>
        <b>Unconfirmed commit</b> {id} by {user} will be rolled back at {new Date(deadline).toLocaleString()} (
        {timeLeft(deadline, now)}).
      </p>
      <Action label="Confirm" path="confirm" revision={id} />
    </section>
  );
}

const FailedRollback = ({ failure: { revision, user, time, reason } }: { readonly failure: FailedRollbackView }) => (
  <section class="trial failed" role="alert">
    <p>
      <b>Rollback failed.</b> Commit {revision} by {user} is still in effect: {reason} (
      {new Date(time).toLocaleString()}).
    </p>
    <Action label="Dismiss" path="dismiss" revision={revision} />
  </section>
);

interface ActionProps {
  readonly label: string;
  readonly path: string;
  readonly revision: string;
}

function Action({ label, path, revision }: ActionProps) {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const act = async (): Promise<void> => {
    setBusy(true);
    setProblem('');
    await post(path, { revision }).catch((error: Error) => setProblem(error.message));
    setBusy(false);
  };
  return (
    <>
      <button type="button" class="primary" disabled={busy} onClick={act}>
        {label}
      </button>
      {problem !== '' && <p class="problem lines">{problem}</p>}
    </>
  );
}
