import { useEffect, useState } from 'preact/hooks';
import { withDifference } from '../view/difference.js';
import type { State, Update } from '../view/update.js';
import type { ClusterView } from '../view/view.js';
import { address, get, hasSession } from './request.js';

/** The latest known state of the cluster. */
export interface Live {
  readonly view: ClusterView | undefined;
  readonly version?: string;
  /** Why the view is missing or may be stale. */
  readonly warning?: string;
  /** The server cannot connect to the cluster. */
  readonly isLost?: boolean;
}

/** The view is marked as stale after this time. The server sends a heartbeat every five seconds. */
const STALE_TIMEOUT_MS = 12_000;
const RETRY_INTERVAL_MS = 2000;
const HIDDEN_POLL_MS = 5000;

const withoutWarning = ({ view, version }: Live): Live => ({ view, ...(version !== undefined && { version }) });

export function applyUpdate(live: Live, update: Update): Live {
  if (update.kind === 'lost')
    return { ...live, isLost: true, warning: `Cluster status unavailable: ${update.message}` };
  if (update.kind === 'view') return { view: update.view, version: update.version };
  return { view: live.view && withDifference(live.view, update.change), version: update.version };
}

/**
 * A hidden tab asks for the state now and then, to keep its title true.
 * @returns a function that ends this
 */
function pollState(show: (state: State) => void, fail: () => void): () => void {
  let isOn = true;
  const timer = setInterval(() => {
    const failIfOn = (): unknown => isOn && fail();
    const timeout = setTimeout(failIfOn, STALE_TIMEOUT_MS);
    get<State>('state?hidden')
      .then((state) => isOn && show(state), failIfOn)
      .finally(() => clearTimeout(timeout));
  }, HIDDEN_POLL_MS);
  return () => {
    isOn = false;
    clearInterval(timer);
  };
}

/** Follows the cluster. */
export function useLive(initial: Update, onSessionEnd: () => void): Live {
  const [live, setLive] = useState<Live>(() => applyUpdate({ view: undefined }, initial));
  useEffect(() => {
    let version = live.version;
    let events: EventSource | undefined;
    let staleTimer: ReturnType<typeof setTimeout> | undefined;
    let retry: ReturnType<typeof setTimeout> | undefined;
    let stopPolling: (() => void) | undefined;
    const receive = (update: Update): void => {
      if (update.kind !== 'lost') version = update.version;
      setLive((before) => applyUpdate(before, update));
    };
    const markStale = (): void =>
      setLive((before) =>
        before.isLost ? before : { ...before, warning: 'No response from the server: the status may be out of date.' },
      );
    const resetTimeout = (): void => {
      clearTimeout(staleTimer);
      staleTimer = setTimeout(markStale, STALE_TIMEOUT_MS);
    };
    const open = (): void => {
      // A host that has lost power neither answers nor refuses.
      resetTimeout();
      events = new EventSource(address(`events?since=${version ?? ''}`));
      events.addEventListener('beat', () => {
        resetTimeout();
        setLive((before) => (before.isLost || !before.warning ? before : withoutWarning(before)));
      });
      events.onmessage = ({ data }) => {
        resetTimeout();
        receive(JSON.parse(data) as Update);
      };
      events.onerror = () => {
        markStale();
        // The browser reconnects automatically, unless it got an error response.
        if (events?.readyState !== EventSource.CLOSED) return;
        retry = setTimeout(open, RETRY_INTERVAL_MS);
        void hasSession().then((isValid) => isValid || onSessionEnd());
      };
      events.onopen = () => {
        resetTimeout();
        setLive(withoutWarning);
      };
    };
    const close = (): void => {
      clearTimeout(staleTimer);
      clearTimeout(retry);
      events?.close();
      stopPolling?.();
    };
    // Browsers limit the connections per host, so hidden tabs disconnect.
    const onVisibilityChange = (): void => {
      close();
      if (document.visibilityState === 'visible') open();
      else stopPolling = pollState(receive, markStale);
    };
    onVisibilityChange();
    document.addEventListener('visibilitychange', onVisibilityChange);
    return () => {
      document.removeEventListener('visibilitychange', onVisibilityChange);
      close();
    };
  }, []);
  return live;
}
