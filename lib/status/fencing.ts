import type { FencingAction } from '../clients/fencer/fencer.js';
import { fencingText, laterSuccess } from './fencing-history.js';
import { includes, type View } from './view.js';

/** A titled list of fencing actions. */
export interface FencingList {
  readonly title: string;
  readonly lines: readonly string[];
}

/** Keeps pending actions and, for each target and action, the last success and each delegate's last failure. */
export function reduceHistory(history: readonly FencingAction[]): FencingAction[] {
  const kept: FencingAction[] = [];
  const isSame = (a: FencingAction, b: FencingAction) =>
    a.target.toLowerCase() === b.target.toLowerCase() &&
    a.action === b.action &&
    a.state === b.state &&
    (a.state === 'success' || a.delegate === b.delegate);
  for (const action of history)
    if (action.state === 'pending' || !kept.some((newer) => isSame(action, newer))) kept.push(action);
  return kept;
}

/** The fencing actions whose targets the view selects. */
export const shownFencing = ({ fencing = [], onlyNodes }: View): readonly FencingAction[] =>
  fencing.filter(({ target }) => includes(onlyNodes, target));

function linesOf(actions: readonly FencingAction[], { fencing = [], sections, show }: View): string[] {
  const full = (['fencing-failed', 'fencing-pending', 'fencing-succeeded'] as const).every((name) =>
    sections.has(name),
  );
  return actions.map((action) =>
    fencingText(action, { full, detailed: show.failedDetail === true }, laterSuccess(action, fencing)),
  );
}

/** Listed separately, after the failed resource actions. */
export function failedFencing(view: View): FencingList | undefined {
  const failed = view.sections.has('fencing-failed')
    ? shownFencing(view).filter(({ state }) => state === 'failed')
    : [];
  return failed.length === 0 ? undefined : { title: 'Failed Fencing Actions', lines: linesOf(failed, view) };
}

/** The pending actions and, if requested, the successful ones. */
export function otherFencing(view: View): FencingList | undefined {
  const includesSucceeded = view.sections.has('fencing-succeeded');
  if (!includesSucceeded && !view.sections.has('fencing-pending')) return undefined;
  const shown = shownFencing(view).filter(
    ({ state }) => state === 'pending' || (includesSucceeded && state === 'success'),
  );
  const title = includesSucceeded ? 'Fencing History' : 'Pending Fencing Actions';
  return shown.length === 0 ? undefined : { title, lines: linesOf(shown, view) };
}
