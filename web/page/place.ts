import { useEffect, useState } from 'preact/hooks';

/** What is looked at: the part of the address after `#/`, so that the way back works. */
export interface PagePlace {
  readonly tab: Tab;
  /** What is shown beside it. */
  readonly subject?: { readonly kind: 'resource' | 'node' | 'new'; readonly id: string };
}

export const TABS = {
  cluster: 'Status',
  constraints: 'Constraints',
  fencing: 'Fencing',
  health: 'Health',
  incidents: 'Incidents',
  history: 'History',
  clusters: 'Clusters',
} as const;
export type Tab = keyof typeof TABS;

export const linkTo = (kind: 'resource' | 'node', id: string): string => `#/${kind}/${encodeURIComponent(id)}`;

function placeIn(hash: string): PagePlace {
  const [, first = '', id] = /^#\/(\w+)(?:\/(.+))?$/.exec(hash) ?? [];
  if (id !== undefined && (first === 'resource' || first === 'node')) {
    return { tab: 'cluster', subject: { kind: first, id: decodeURIComponent(id) } };
  }
  if (first === 'new') return { tab: 'cluster', subject: { kind: 'new', id: '' } };
  return { tab: Object.hasOwn(TABS, first) ? (first as Tab) : 'cluster' };
}

export function usePlace(): PagePlace {
  const [place, setPlace] = useState(() => placeIn(location.hash));
  useEffect(() => {
    const look = (): void => setPlace(placeIn(location.hash));
    addEventListener('hashchange', look);
    return () => removeEventListener('hashchange', look);
  }, []);
  return place;
}
