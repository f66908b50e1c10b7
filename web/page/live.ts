import { useEffect, useState } from 'preact/hooks';
import { withDifference } from '../view/difference.js';
import type { Update } from '../view/update.js';
import type { ClusterView } from '../view/view.js';
import { address } from './request.js';

/** What is known of the cluster. */
export interface Live {
  readonly view: ClusterView | undefined;
  readonly version?: string;
  /** Why there is no view, or why it may be old. */
  readonly trouble?: string;
  /** The server cannot see the cluster. */
  readonly isLost?: boolean;
}

/** Milliseconds of silence after which what is shown is doubted; the server says something every five seconds. */
const SILENCE_TIMEOUT_MS = 12_000;

const certain = ({ view, version }: Live): Live => ({ view, ...(version !== undefined && { version }) });

/** The cluster after an update. */
export function after(live: Live, update: Update): Live {
  if (update.kind === 'lost')
    return { ...live, isLost: true, trouble: `Cluster status unavailable: ${update.message}` };
  if (update.kind === 'view') return { view: update.view, version: update.version };
  return { view: live.view && withDifference(live.view, update.change), version: update.version };
}

/** Follow the cluster for as long as somebody looks. @param ended the session is over */
export function useLive(first: Update, ended: () => void): Live {
  const [live, setLive] = useState<Live>(() => after({ view: undefined }, first));
  useEffect(() => {
    let version = live.version;
    let events: EventSource | undefined;
    let silence: ReturnType<typeof setTimeout> | undefined;
    const doubt = (): void =>
      setLive((before) => ({ ...before, trouble: 'No response from the server: the status may be out of date.' }));
    /** Something was heard. */
    const listen = (): void => {
      clearTimeout(silence);
      silence = setTimeout(doubt, SILENCE_TIMEOUT_MS);
    };
    const open = (): void => {
      events = new EventSource(address(`events?since=${version ?? ''}`));
      events.addEventListener('beat', () => {
        listen();
        setLive((before) => (before.isLost || !before.trouble ? before : certain(before)));
      });
      events.onmessage = ({ data }) => {
        listen();
        const update = JSON.parse(data) as Update;
        if (update.kind !== 'lost') version = update.version;
        setLive((before) => after(before, update));
      };
      events.onerror = () => {
        // Browsers try again by themselves, unless they were refused
        if (events?.readyState === EventSource.CLOSED) ended();
        else doubt();
      };
      events.onopen = () => {
        listen();
        setLive(certain);
      };
    };
    // Browsers allow few connections to a host: pages that nobody sees do without.
    const look = (): void => {
      clearTimeout(silence);
      events?.close();
      if (document.visibilityState === 'visible') open();
    };
    look();
    document.addEventListener('visibilitychange', look);
    return () => {
      document.removeEventListener('visibilitychange', look);
      clearTimeout(silence);
      events?.close();
    };
  }, []);
  return live;
}
