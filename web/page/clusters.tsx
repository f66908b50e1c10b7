import { useEffect, useState } from 'preact/hooks';
import type { State } from '../view/update.js';
import { otherHosts, stateAt } from './request.js';
import { countsOf, verdictOn } from './verdict.js';

/** Milliseconds after which all are looked at again. */
const PAUSE = 10_000;

interface Found {
  /** Through which it is seen; undefined: the server's own. */
  readonly host: string | undefined;
  readonly state: State;
}

interface Props {
  open(host: string | undefined, state: State): void;
}

/** All clusters that can be reached from here, each in a line. */
export function Clusters({ open }: Props) {
  const [found, setFound] = useState<readonly Found[]>([]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isWanted = true;
    const look = async (): Promise<void> => {
      const all = await lookAtAll().catch(() => undefined);
      if (!isWanted) return;
      if (all) setFound(all);
      timer = setTimeout(look, PAUSE);
    };
    void look();
    return () => {
      isWanted = false;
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
  const { level, headline } =
    state.kind === 'view' ? verdictOn(state.view) : { level: 'critical', headline: state.message };
  return (
    <button type="button" class={`verdict ${level}`} onClick={open}>
      <b>{name}</b>
      <span class="headline">{headline}</span>
      {state.kind === 'view' && <span>{countsOf(state.view)}</span>}
    </button>
  );
}

const nameOf = ({ host, state }: Found): string =>
  (state.kind === 'view' && state.view.summary[0]?.name) || host || 'This cluster';

/** Several hosts may be of one cluster: the first that answers stands for it. */
async function lookAtAll(): Promise<Found[]> {
  const hosts = [undefined, ...(await otherHosts())];
  const answers = await Promise.all(
    hosts.map((host) =>
      stateAt(host).then(
        (state): Found => ({ host, state }),
        (error: Error): Found => ({ host, state: { kind: 'lost', message: error.message } }),
      ),
    ),
  );
  const isNode = (host: string | undefined): boolean =>
    answers.some(({ state }) => state.kind === 'view' && state.view.nodes.some(({ id }) => id === host));
  const shown = new Map<string, Found>();
  for (const answer of answers) {
    const key =
      answer.state.kind === 'view' ? JSON.stringify(answer.state.view.nodes.map(({ id }) => id)) : `${answer.host}`;
    // A node that does not answer is told of by its cluster
    if (!shown.has(key) && (answer.state.kind === 'view' || !isNode(answer.host))) shown.set(key, answer);
  }
  return [...shown.values()];
}
