import { useContext, useMemo } from 'preact/hooks';
import type { Action } from '../queries/rights.js';
import { Drafts } from './draft-state.js';

/**
 * Whether the user may do an action.
 * @param id the resource, constraint or node's name; without it, whether there is any such object
 */
export type May = (action: Action, id?: string) => boolean;

/** These act on the live cluster, which lacks what only the draft has. */
const LIVE_ACTIONS: ReadonlySet<Action> = new Set(['restart', 'cleanup', 'fence']);

/**
 * What the user may do, by pcsd's permissions and the ACLs; `Action` lists the actions. Nothing is allowed until the
 * answer has arrived, and nothing on an object that the draft deletes. Call it below `Drafts.Provider`.
 */
export function useMay(): May {
  const { rights, marks } = useContext(Drafts);
  return useMemo(() => {
    const may: May = (action, id) => {
      const change = id === undefined ? undefined : marks.get(id);
      const right = rights[action] ?? false;
      if (change === 'delete' && !LIVE_ACTIONS.has(action)) return false;
      if (change === 'create' && LIVE_ACTIONS.has(action)) return false;
      if (typeof right === 'boolean') return right;
      return id === undefined || change === 'create' ? right.length > 0 : right.includes(id);
    };
    return may;
  }, [rights, marks]);
}
