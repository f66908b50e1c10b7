import { formatDate } from '../../cib/time/format.js';
import { localTime } from '../../cib/time/local.js';
import { Element } from '../../cib/xml/element.js';
import type { FencingAction } from '../clients/fencer/fencer.js';

const ACTION_LABELS: Readonly<Record<string, string>> = { on: 'unfencing', off: 'turning off' };
const STATES = { pending: 'pending', success: 'successful', failed: 'failed' } as const;

const timeText = (milliseconds: number): string =>
  formatDate(localTime(new Date(milliseconds)), { zone: true, microseconds: (milliseconds % 1000) * 1000 });

/** The node that later succeeded at a failed fencing action, if any. */
export function laterSuccess(action: FencingAction, history: readonly FencingAction[]): string | undefined {
  const later = history.filter(
    (entry) =>
      entry.state === 'success' &&
      entry.target.toLowerCase() === action.target.toLowerCase() &&
      entry.action === action.action &&
      (entry.completedAt ?? 0) > (action.completedAt ?? 0),
  );
  const same = later.find(({ delegate }) => action.delegate === undefined || delegate === action.delegate);
  return later.length === 0 ? undefined : ((same ?? later[0])?.delegate ?? 'some node');
}

export interface FencingStyle {
  /** The full history is shown, rather than the last action of each kind. */
  readonly full: boolean;
  /** Use the `name=value` form. */
  readonly detailed: boolean;
}

/**
 * Describes one fencing action.
 * @param later the result of `laterSuccess`
 */
export function fencingText(action: FencingAction, { full, detailed }: FencingStyle, later?: string): string {
  const { state, delegate, client, origin, completedAt, reason } = action;
  const isFinished = state !== 'pending';
  const what = `${ACTION_LABELS[action.action] ?? action.action} of ${action.target}`;
  const why = state === 'failed' && reason !== undefined ? ` (${reason})` : '';
  const laterNote = state === 'failed' && later !== undefined ? ` (a later attempt from ${later} succeeded)` : '';
  const time = isFinished && completedAt !== undefined ? timeText(completedAt) : undefined;
  if (!detailed) {
    const by = isFinished && delegate !== undefined ? ` by ${delegate}` : '';
    const at = time === undefined ? '' : ` at ${time}`;
    return `${what}${by} for ${client}@${origin}${full ? '' : ' last'} ${STATES[state]}${why}${at}${laterNote}`;
  }
  const when = full ? 'completed' : state === 'failed' ? 'last-failed' : 'last-successful';
  const details = [
    ...(isFinished && delegate !== undefined ? [`delegate=${delegate}`] : []),
    `client=${client}`,
    `origin=${origin}`,
    ...(time === undefined ? [] : [`${when}='${time}'`]),
  ];
  return `${what} ${STATES[state]}${why}: ${details.join(', ')}${laterNote}`;
}

export function fencingXml(action: FencingAction): Element {
  const { target, client, origin, state, delegate, completedAt, reason } = action;
  const event = new Element('fence_event', { action: action.action, target, client, origin, status: state });
  if (state === 'failed' && reason !== undefined) event.set('exit-reason', reason);
  if (state === 'pending') event.set('extended-status', '0');
  if (delegate !== undefined) event.set('delegate', delegate);
  if (state !== 'pending' && completedAt !== undefined) event.set('completed', timeText(completedAt));
  return event;
}
