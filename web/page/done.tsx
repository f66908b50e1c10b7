import { CircleCheck, LoaderCircle, TriangleAlert, X } from 'lucide-preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Applied, Progress } from '../change/request.js';
import type { Propose } from './change.js';
import { get } from './request.js';
import { useMay } from './rights.js';

/** A notice of success must not stay beside a later outage. */
const SUCCESS_SHOWN_MS = 20_000;

/** Asks for news of a change until it has a verdict. */
function useProgress(id: string | undefined): Progress {
  const [progress, setProgress] = useState<Progress>({ actions: 0, lines: [] });
  useEffect(() => {
    let isShown = id !== undefined;
    const follow = async (): Promise<void> => {
      for (let latest = progress; isShown && !latest.verdict; setProgress(latest))
        latest = await get<Progress>(`outcome?id=${id}&seen=${latest.actions}`);
    };
    follow().catch(({ message }: Error) =>
      setProgress({ actions: 0, verdict: 'unknown', lines: [`Cannot follow the change: ${message}`] }),
    );
    return () => {
      isShown = false;
    };
  }, [id]);
  return progress;
}

interface Props {
  readonly applied: Applied;
  /** The number of failures, lost nodes and node stops. A further one closes a notice of success. */
  readonly disruptions: number;
  readonly propose: Propose;
  close(): void;
}

/** The notice after a change: its latest action, then its verdict, with an Undo button. */
export function Done({ applied: { revision, outcome, subject }, disruptions, propose, close }: Props) {
  const may = useMay();
  const { verdict, lines } = useProgress(outcome);
  const [heading, ...details] = verdict ? lines : [outcome ? 'Applied; waiting for the cluster …' : 'Done.', ...lines];
  const hasFailed = verdict !== undefined && verdict !== 'as-planned' && verdict !== 'elsewhere';
  const Icon = hasFailed ? TriangleAlert : outcome && !verdict ? LoaderCircle : CircleCheck;
  const hasSucceeded = !hasFailed && (verdict !== undefined || outcome === undefined);
  const earlier = useRef(disruptions);
  useEffect(() => {
    if (hasSucceeded && disruptions > earlier.current) close();
    earlier.current = disruptions;
  }, [disruptions]);
  useEffect(() => {
    if (!hasSucceeded) return;
    const timer = setTimeout(close, SUCCESS_SHOWN_MS);
    return () => clearTimeout(timer);
  }, [hasSucceeded]);
  return (
    <div class={hasFailed ? 'done unsuccessful' : 'done'} role={hasFailed ? 'alert' : 'status'}>
      <Icon aria-hidden="true" />
      <div>
        {subject !== undefined && <b>{subject}: </b>}
        {heading}
        {details.length > 0 && <pre>{details.join('\n')}</pre>}
      </div>
      {revision && may('undo') && (
        <button type="button" onClick={() => propose({ kind: 'undo', revision })}>
          Undo
        </button>
      )}
      <button type="button" onClick={close} aria-label="Close">
        <X aria-hidden="true" />
      </button>
    </div>
  );
}
