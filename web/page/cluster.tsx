import { useCallback, useEffect, useMemo, useState } from 'preact/hooks';
import type { Applied, ChangeRequest } from '../change/request.js';
import { headlineOf } from '../view/headline.js';
import { withServices } from '../view/older.js';
import type { State } from '../view/update.js';
import type { ClusterView } from '../view/view.js';
import { ChangeDialog, Changes } from './change.js';
import { Clusters } from './clusters.js';
import { CommandBar } from './command.js';
import { CreatePanel } from './create.js';
import { Done } from './done.js';
import { DraftBar, Drafts, useDraft } from './draft.js';
import { Grid } from './grid.js';
import { Banner, titleOf } from './headline.js';
import { Health } from './health.js';
import { History } from './history.js';
import { Incidents } from './incidents.js';
import { Constraints, Fencing } from './lists.js';
import { useLive } from './live.js';
import { NodePanel } from './node.js';
import { StartButton } from './post-button.js';
import { Recent } from './recent.js';
import { logOut } from './request.js';
import { ResourcePanel } from './resource.js';
import { type PageRoute, TABS, type Tab, useRoute } from './route.js';
import { ThemeButton } from './theme.js';
import { Trials } from './trial.js';

interface Props {
  readonly user: string;
  readonly initial: State;
  onLogout(reason: string): void;
  /** Switches to another cluster. */
  open(host: string | undefined, state: State): void;
}

export function ClusterPage({ user, initial, onLogout, open }: Props) {
  const live = useLive(initial, () => onLogout('Your session has expired. Log in again.'));
  const { warning } = live;
  const view = useMemo(() => live.view && withServices(live.view), [live.view]);
  const headline = useMemo(() => view && headlineOf(view), [view]);
  const route = useRoute();
  const [request, setRequest] = useState<ChangeRequest>();
  const [done, setDone] = useState<Applied>();
  const draft = useDraft([view?.summary[0]?.revision, done]);
  const closed = (applied?: Applied): void => {
    setRequest(undefined);
    setDone(applied);
    if (applied && route.subject?.kind === 'new') location.hash = '#/cluster';
  };
  // Hide the previous change's notice, which could be mistaken for this one's result.
  const propose = useCallback((next: ChangeRequest): void => {
    setDone(undefined);
    setRequest(next);
  }, []);
  const name = view?.summary[0]?.name || 'Cluster';
  const title = titleOf(name, headline, warning);
  useEffect(() => {
    document.title = title;
  }, [title]);
  return (
    <Changes.Provider value={propose}>
      <Drafts.Provider value={draft}>
        <Bar
          name={name}
          user={user}
          tab={route.tab}
          logOut={() => logOut().then(() => onLogout('You have logged out.'))}
        />
        {warning !== undefined && (
          <p class="trouble" role="alert">
            {warning}
          </p>
        )}
        {route.tab === 'clusters' && <Clusters open={open} />}
        {route.tab !== 'clusters' && (
          <main class={`${route.tab === 'cluster' ? 'status' : ''}${view && warning !== undefined ? ' stale' : ''}`}>
            {view && headline ? (
              <>
                <Trials view={view} />
                <Banner view={view} headline={headline} />
                <DraftBar review={() => propose({ kind: 'draft', lines: [] })} />
                <Body view={view} route={route} />
              </>
            ) : (
              <StartButton />
            )}
          </main>
        )}
        {request && <ChangeDialog request={request} close={closed} />}
        {done !== undefined && <Done applied={done} propose={propose} close={() => setDone(undefined)} />}
      </Drafts.Provider>
    </Changes.Provider>
  );
}

interface BarProps {
  readonly name: string;
  readonly user: string;
  readonly tab: Tab;
  logOut(): void;
}

const Bar = ({ name, user, tab: current, logOut }: BarProps) => (
  <header class="bar">
    <strong class="cluster">{name}</strong>
    <nav aria-label="Main navigation">
      {Object.entries(TABS).map(([tab, label]) => (
        <a key={tab} href={`#/${tab}`} aria-current={tab === current ? 'page' : undefined}>
          {label}
        </a>
      ))}
    </nav>
    <CommandBar />
    <ThemeButton />
    <button type="button" title={`Logged in as ${user}`} onClick={logOut}>
      Log out
    </button>
  </header>
);

interface BodyProps {
  readonly view: ClusterView;
  readonly route: PageRoute;
}

const Body = ({ view, route }: BodyProps) => (
  <>
    {route.tab === 'cluster' && <Status view={view} route={route} />}
    {route.tab === 'constraints' && <Constraints view={view} />}
    {route.tab === 'fencing' && <Fencing view={view} />}
    {route.tab === 'health' && <Health view={view} />}
    {route.tab === 'incidents' && <Incidents view={view} />}
    {route.tab === 'history' && <History view={view} />}
    <footer class="keys soft">
      <kbd>:</kbd> run a pcs command · <kbd>/</kbd> search resources · <kbd>Esc</kbd> close
    </footer>
  </>
);

function Status({ view, route: { subject } }: BodyProps) {
  const wanted = subject?.kind === 'resource' ? subject.id.replace(/:\d+$/, '') : undefined;
  const resource =
    wanted === undefined ? undefined : view.resources.find(({ id, child }) => id === wanted || child === wanted);
  const node = view.nodes.find(({ id }) => subject?.kind === 'node' && subject.id === id);
  const hasPanel = resource || node || subject?.kind === 'new';
  return (
    <div class={hasPanel ? 'beside wide' : 'beside'}>
      <Grid view={view} selected={resource?.id} />
      {subject?.kind === 'new' && <CreatePanel view={view} />}
      {resource && <ResourcePanel key={resource.id} view={view} resource={resource} />}
      {node && <NodePanel view={view} node={node} />}
      {!hasPanel && <Recent events={view.events} />}
    </div>
  );
}
