import { useEffect, useState } from 'preact/hooks';
import { timeLeft } from '../../cib/time/left.js';
import type { ClusterView, FailedRollbackView, TrialView } from '../view/view.js';
import { PostButton } from './post-button.js';
import { useMay } from './rights.js';

const TICK_MS = 1000;

/** A commit that awaits confirmation, and rollbacks that failed. */
export const Trials = ({ view: { trials, failedRollbacks } }: { readonly view: ClusterView }) => (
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
  const may = useMay();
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
      {may('confirm', user) && <PostButton label="Confirm" path="confirm" body={{ revision: id }} />}
    </section>
  );
}

function FailedRollback({ failure: { revision, user, time, reason } }: { readonly failure: FailedRollbackView }) {
  const may = useMay();
  return (
    <section class="trial failed" role="alert">
      <p>
        <b>Rollback failed.</b> Commit {revision} by {user} is still in effect: {reason} (
        {new Date(time).toLocaleString()}).
      </p>
      {may('change') && <PostButton label="Dismiss" path="dismiss" body={{ revision }} />}
    </section>
  );
}
