import { useEffect, useState } from 'preact/hooks';
import { headlineOf } from '../view/headline.js';
import type { State } from '../view/update.js';
import { countsOf, LEVEL_ICONS } from './headline.js';
import { otherHosts, stateAt } from './request.js';

const REFRESH_INTERVAL_MS = 10_000;

interface ClusterState {
  /** The host that reported the state; undefined for this server. */
  readonly host: string | undefined;
  readonly state: State;
}

interface Props {
  open(host: string | undefined, state: State): void;
}

/** A card for each cluster that this host can reach. */
export function Clusters({ open }: Props) {
  const [found, setFound] = useState<readonly ClusterState[]>([]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isCurrent = true;
    const refresh = async (): Promise<void> => {
      const all = await loadClusters().catch(() => undefined);
      if (!isCurrent) return;
      if (all) setFound(all);
      timer = setTimeout(refresh, REFRESH_INTERVAL_MS);
    };
    void refresh();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, []);
  return (
    <main>
      <ul class="clusters">
        {found.map(({ host, state }) => (
          <li key={host ?? ''}>
            <ClusterCard name={nameOf({ host, state })} state={state} open={() => open(host, state)} />
          </li>
        ))}
      </ul>
      <p class="soft">
        Other clusters are listed here once this host has authenticated to one of their nodes:{' '}
        <code>pcs host auth NODE</code>
      </p>
    </main>
  );
}

interface CardProps {
  readonly name: string;
  readonly state: State;
  open(): void;
}

function ClusterCard({ name, state, open }: CardProps) {
  const view = state.kind === 'view' ? state.view : undefined;
  const { level, text } = view
    ? headlineOf(view)
    : { level: 'critical' as const, text: state.kind === 'lost' && state.message };
  const Icon = LEVEL_ICONS[level];
  return (
    <button type="button" class={`verdict ${level}`} onClick={open}>
      <span class="badge">
        <Icon />
      </span>
      <b>{name}</b>
      <span class="headline">{text}</span>
      {view && <span class="soft">{countsOf(view)}</span>}
    </button>
  );
}

const nameOf = ({ host, state }: ClusterState): string =>
  (state.kind === 'view' && state.view.summary[0]?.name) || host || 'This cluster';

/** Each cluster is listed once, through its first responding host. */
async function loadClusters(): Promise<ClusterState[]> {
  const hosts = [undefined, ...(await otherHosts())];
  const answers = await Promise.all(
    hosts.map((host) =>
      stateAt(host).then(
        (state): ClusterState => ({ host, state }),
        (error: Error): ClusterState => ({ host, state: { kind: 'lost', message: error.message } }),
      ),
    ),
  );
  const isNode = (host: string | undefined): boolean =>
    answers.some(({ state }) => state.kind === 'view' && state.view.nodes.some(({ id }) => id === host));
  const byCluster = new Map<string, ClusterState>();
  for (const answer of answers) {
    const key =
      answer.state.kind === 'view'
        ? JSON.stringify([answer.state.view.summary[0]?.name, ...answer.state.view.nodes.map(({ id }) => id)])
        : `${answer.host}`;
    // An unreachable node already appears in its cluster's status.
    if (!byCluster.has(key) && (answer.state.kind === 'view' || !isNode(answer.host))) byCluster.set(key, answer);
  }
  return [...byCluster.values()];
}
