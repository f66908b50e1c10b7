import { PowerOff } from 'lucide-preact';
import { useCallback, useContext, useEffect, useMemo, useState } from 'preact/hooks';
import type { Applied, ChangeRequest } from '../change/request.js';
import { type Headline, headlineOf } from '../view/headline.js';
import type { ServerView } from '../view/session.js';
import type { State } from '../view/update.js';
import type { ClusterView } from '../view/view.js';
import { Empty } from './card.js';
import { ChangeDialog, Changes } from './change.js';
import { ClusterSettings } from './cluster-settings.js';
import { Clusters } from './clusters.js';
import { CreatePanel } from './create.js';
import { Done } from './done.js';
import { DraftBar, Drafts, useDraft, useShownView } from './draft.js';
import { Configuration } from './editor/view.js';
import { Frame } from './frame.js';
import { Grid } from './grid.js';
import { Banner, titleOf } from './headline.js';
import { Health } from './health.js';
import { History } from './history.js';
import { Incidents } from './incidents.js';
import { Constraints, Fencing } from './lists.js';
import { useLive } from './live.js';
import { NodePanel } from './node.js';
import { NodeCards } from './node-cards.js';
import { StartButton } from './post-button.js';
import { Recent } from './recent.js';
import { logOut } from './request.js';
import { ResourcePanel } from './resource.js';
import { FENCE_DEVICE, type PageRoute, useRoute } from './route.js';
import { NodeControl, StopDialog } from './stop.js';
import { Trials } from './trial.js';

interface Props {
  readonly user: string;
  readonly server: ServerView;
  readonly initial: State;
  onLogout(reason: string): void;
  /** Switches to another cluster. */
  open(host: string | undefined, state: State): void;
}

export function ClusterPage({ user, server, initial, onLogout, open }: Props) {
  const live = useLive(initial, () => onLogout('Your session has expired. Log in again.'));
  const { view, warning } = live;
  const headline = useMemo(() => view && headlineOf(view), [view]);
  const route = useRoute();
  const [request, setRequest] = useState<ChangeRequest>();
  const [done, setDone] = useState<Applied>();
  const [stopping, setStopping] = useState<string>();
  const draft = useDraft([view?.summary[0]?.revision, done]);
  // A move or restart can end after its dialog was closed, and another one was opened.
  const closed = (applied?: Applied): void => {
    setRequest((current) => (current === request ? undefined : current));
    if (applied) setDone(applied);
    if (applied && route.subject?.kind === 'new')
      location.hash = route.subject.id === FENCE_DEVICE ? '#/fencing' : '#/cluster';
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
        <NodeControl.Provider value={server.controlsNodes ? setStopping : undefined}>
          <Frame
            name={name}
            user={user}
            server={server}
            tab={route.tab}
            warning={warning}
            logOut={() => logOut().then(() => onLogout('You have logged out.'))}
          >
            {route.tab === 'clusters' ? (
              <Clusters open={open} />
            ) : (
              <Main view={view} headline={headline} route={route} isStale={warning !== undefined} />
            )}
          </Frame>
        </NodeControl.Provider>
        {stopping !== undefined && <StopDialog node={stopping} close={() => setStopping(undefined)} />}
        {request && <ChangeDialog request={request} close={closed} />}
        {done !== undefined && (
          <Done
            key={done.outcome}
            applied={done}
            disruptions={faultsIn(view) + Number(stopping !== undefined)}
            propose={propose}
            close={() => setDone(undefined)}
          />
        )}
      </Drafts.Provider>
    </Changes.Provider>
  );
}

const faultsIn = (view: ClusterView | undefined): number =>
  view ? view.failures.length + view.nodes.filter(({ state }) => state === 'unclean').length : 0;

interface MainProps {
  readonly view: ClusterView | undefined;
  readonly headline: Headline | undefined;
  readonly route: PageRoute;
  readonly isStale: boolean;
}

function Main({ view, headline, route, isStale }: MainProps) {
  const propose = useContext(Changes);
  if (!view || !headline)
    return (
      <main>
        <Empty icon={PowerOff} title="No cluster status">
          <StartButton />
        </Empty>
      </main>
    );
  return (
    <main class={isStale ? 'stale' : ''}>
      <Trials view={view} />
      <Banner view={view} headline={headline} />
      <DraftBar review={() => propose({ kind: 'draft', lines: [] })} />
      <Body view={view} route={route} />
    </main>
  );
}

interface BodyProps {
  readonly view: ClusterView;
  readonly route: PageRoute;
}

/** The views of the configuration show the draft. Those of the cluster's health and past do not. */
function Body({ view: live, route }: BodyProps) {
  const view = useShownView(live);
  return (
    <>
      {route.tab === 'cluster' && <Status view={view} route={route} />}
      {route.tab === 'constraints' && <Constraints view={view} />}
      {route.tab === 'fencing' && <Fencing view={view} />}
      {route.tab === 'settings' && <ClusterSettings view={view} />}
      {route.tab === 'configuration' && (
        <div class="fill">
          <Configuration id={route.edited} revision={view.summary[0]?.revision} />
        </div>
      )}
      {route.tab === 'health' && <Health view={live} />}
      {route.tab === 'incidents' && <Incidents view={live} />}
      {route.tab === 'history' && <History view={live} />}
    </>
  );
}

function Status({ view, route: { subject } }: BodyProps) {
  const wanted = subject?.kind === 'resource' ? subject.id.replace(/:\d+$/, '') : undefined;
  const resource =
    wanted === undefined ? undefined : view.resources.find(({ id, child }) => id === wanted || child === wanted);
  const node = view.nodes.find(({ id }) => subject?.kind === 'node' && subject.id === id);
  const hasPanel = resource || node || subject?.kind === 'new';
  return (
    <div class={hasPanel ? 'beside wide' : 'beside'}>
      <div class="overview">
        <NodeCards view={view} selected={node?.id} />
        <Grid view={view} selected={resource?.id} />
      </div>
      {subject?.kind === 'new' && <CreatePanel key={subject.id} view={view} isDevice={subject.id === FENCE_DEVICE} />}
      {resource && <ResourcePanel key={resource.id} view={view} resource={resource} />}
      {node && <NodePanel view={view} node={node} />}
      {!hasPanel && <Recent events={view.events} />}
    </div>
  );
}
