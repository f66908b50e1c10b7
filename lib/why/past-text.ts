/** The words for the beginning of an outage, its trigger, and the authors of its obstacles. */

import { recentTimeText } from '../../cib/time/text.js';
import type { Explanation, LastChange, SettingAuthor } from '../services/explain/explanation.js';

const MAX_DETAILS = 2;

const UNITS = [
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
] as const;

function spanText(milliseconds: number): string {
  const seconds = Math.max(0, Math.round(milliseconds / 1000));
  const [unit, size] = UNITS.find(([, each]) => seconds >= 2 * each) ?? ['s', 1];
  return `${Math.floor(seconds / size)}${unit}`;
}

export const timeText = (time: string, now: number): string => recentTimeText(Date.parse(time), now);

export function sinceText({ since }: Explanation, now: number): string {
  if (!since) return '';
  return ` since ${timeText(since.time, now)}${since.isExact ? '' : ' or earlier'} (${spanText(now - Date.parse(since.time))})`;
}

export function authorText(
  { revision, user, time, command, comment }: LastChange | SettingAuthor,
  now: number,
): string {
  const when = `${timeText(time, now)} (${spanText(now - Date.parse(time))} ago)`;
  return `${revision} by ${user} at ${when}: ${comment ?? command}`;
}

export function triggerLines({ trigger, change }: Explanation, now: number): string[] {
  if (!trigger) return [];
  const [title, details] = change?.isCause
    ? [`commit ${change.revision} by ${change.user}: ${change.comment ?? change.command}`, change.edits]
    : [trigger.text, trigger.chain];
  return [
    `${timeText(trigger.time, now)} ${title}`,
    ...(details.length > 0 ? [details.slice(0, MAX_DETAILS).join('; ')] : []),
  ];
}

/** The trigger has named its own author. */
export const authorLines = ({ authors = [], change }: Explanation, now: number): string[] =>
  authors
    .filter(({ revision }) => !change?.isCause || revision !== change.revision)
    .map((author) => `${author.id} in ${authorText(author, now)}`);
