import { useEffect, useState } from 'preact/hooks';
import type { State } from '../view/update.js';
import { ClusterPage } from './cluster.js';
import { Login } from './login.js';
import { logIn, lookThrough } from './request.js';

/** Who has logged in, and what the cluster was like then; nobody if absent. */
export interface Visit {
  readonly user?: string;
  readonly update?: State;
  /** Host through which another cluster is looked at. */
  readonly host?: string;
}

/** A link that lets in once has its key where no server and no log sees it. */
function takeKey(): string | undefined {
  const key = /^#key=([\w-]+)$/.exec(location.hash)?.[1];
  if (key !== undefined) history.replaceState(null, '', '/');
  return key;
}

export function App({ first }: { readonly first: Visit }) {
  const [visit, setVisit] = useState(first);
  const [notice, setNotice] = useState('');
  useEffect(() => {
    const key = takeKey();
    if (key === undefined || visit.user !== undefined) return;
    logIn<Visit>({ key }).then(setVisit, () => {
      setNotice('This login link has already been used. For a new one, run: crm lab page');
    });
  }, []);
  const { user, update } = visit;
  if (user === undefined || !update) return <Login notice={notice} done={setVisit} />;
  const leave = (why: string): void => {
    setNotice(why);
    lookThrough(undefined);
    setVisit({});
  };
  const open = (host: string | undefined, state: State): void => {
    lookThrough(host);
    setVisit({ user, update: state, ...(host !== undefined && { host }) });
    location.hash = '#/cluster';
  };
  return <ClusterPage key={visit.host ?? ''} user={user} first={update} leave={leave} open={open} />;
}
