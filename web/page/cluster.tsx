import { useEffect, useState } from 'preact/hooks';
import type { Applied, ChangeRequest } from '../change/request.js';
import type { State } from '../view/update.js';
import type { ClusterView } from '../view/view.js';
import { ChangeDialog, Changes } from './change.js';
import { Clusters } from './clusters.js';
import { CommandBar } from './command.js';
import { CreatePanel } from './create.js';
import { Done } from './done.js';
import { Grid } from './grid.js';
import { Health } from './health.js';
import { History } from './history.js';
import { Incidents } from './incidents.js';
import { Constraints, Fencing } from './lists.js';
import { useLive } from './live.js';
import { NodePanel } from './node.js';
import { StartButton } from './post-button.js';
import { logOut } from './request.js';
import { ResourcePanel } from './resource.js';
import { type PageRoute, TABS, useRoute } from './route.js';
import { ThemeButton } from './theme-button.js';
import { Trials } from './trial.js';
import { Verdict } from './verdict.js';

interface Props {
  readonly user: string;
  readonly initial: State;
  onLogout(reason: string): void;
  /** Switches to another cluster. */
  open(host: string | undefined, state: State): void;
}

export function ClusterPage({ user, initial, onLogout, open }: Props) {
  const { view, warning } = useLive(initial, () => onLogout('Your session has expired. Log in again.'));
  const route = useRoute();
  const [request, setRequest] = useState<ChangeRequest>();
  const [done, setDone] = useState<Applied>();
  const closed = (applied?: Applied): void => {
    setRequest(undefined);
    setDone(applied);
  };
  // Hide the previous change's notice, which could be mistaken for this one's result.
  const propose = (next: ChangeRequest): void => {
    setDone(undefined);
    setRequest(next);
  };
  const name = view?.summary[0]?.name || 'Cluster';
  useEffect(() => {
    document.title = name;
  }, [name]);
  return (
    <Changes.Provider value={propose}>
      <header class="bar">
        <strong class="cluster">{name}</strong>
        <nav aria-label="Main navigation">
          {Object.entries(TABS).map(([tab, label]) => (
            <a key={tab} href={`#/${tab}`} aria-current={tab === route.tab ? 'page' : undefined}>
              {label}
            </a>
          ))}
        </nav>
        <CommandBar />
        <ThemeButton />
        <button
          type="button"
          title={`Logged in as ${user}`}
          onClick={() => logOut().then(() => onLogout('You have logged out.'))}
        >
          Log out
        </button>
      </header>
      {warning !== undefined && (
        <p class="trouble" role="alert">
          {warning}
        </p>
      )}
      {route.tab === 'clusters' && <Clusters open={open} />}
      {!view && route.tab !== 'clusters' && (
        <main>
          <StartButton />
        </main>
      )}
      {view && route.tab !== 'clusters' && <Body view={view} route={route} isStale={warning !== undefined} />}
      {request && <ChangeDialog request={request} close={closed} />}
      {done !== undefined && <Done applied={done} propose={propose} close={() => setDone(undefined)} />}
    </Changes.Provider>
  );
}

interface BodyProps {
  readonly view: ClusterView;
  readonly route: PageRoute;
  readonly isStale: boolean;
}

function Body({ view, route: { tab, subject }, isStale }: BodyProps) {
  const resource = view.resources.find(({ id }) => subject?.kind === 'resource' && subject.id === id);
  const node = view.nodes.find(({ id }) => subject?.kind === 'node' && subject.id === id);
  return (
    <main class={isStale ? 'stale' : ''}>
      <Trials view={view} />
      <Verdict view={view} isCompact={tab !== 'cluster'} />
      {tab === 'cluster' && (
        <div class={resource || node || subject?.kind === 'new' ? 'beside' : ''}>
          <Grid view={view} />
          {subject?.kind === 'new' && <CreatePanel view={view} />}
          {resource && <ResourcePanel view={view} resource={resource} />}
          {node && <NodePanel view={view} node={node} />}
        </div>
      )}
      {tab === 'constraints' && <Constraints view={view} />}
      {tab === 'fencing' && <Fencing view={view} />}
      {tab === 'health' && <Health />}
      {tab === 'incidents' && <Incidents view={view} />}
      {tab === 'history' && <History view={view} />}
      <footer class="keys soft">
        <kbd>:</kbd> run a pcs command · <kbd>/</kbd> search resources · <kbd>Esc</kbd> close
      </footer>
    </main>
  );
}
