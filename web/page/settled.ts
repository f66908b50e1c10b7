import { useRef } from 'preact/hooks';
import type { ClusterView } from '../view/view.js';

/** A value of the view that is updated only while no service is changing, to trigger an expensive query. */
export function useSettled(view: ClusterView, value: unknown): string {
  const settled = useRef('');
  if (!view.services.some(({ activity, state }) => activity !== undefined || state === 'changing'))
    settled.current = JSON.stringify(value);
  return settled.current;
}
