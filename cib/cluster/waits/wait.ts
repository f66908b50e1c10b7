/** A wait of the cluster as plain data, and its text. */
import { noticeTime } from '../../document/notices.js';
import { formatInterval } from '../../time/interval.js';

export interface Wait {
  readonly kind:
    | 'election'
    /** A controller that does not answer. `blocksOf` reports it too. */
    | 'peer'
    | 'quorum'
    | 'dc-deadtime'
    | 'transition-delay'
    | 'fencing'
    | 'unfencing'
    | 'corosync-only'
    | 'join'
    | 'operation'
    | 'load'
    /** Absent nodes keep the changes of the configuration from becoming final. */
    | 'provisional'
    /** The hold of a restart or removal whose command has died. */
    | 'hold';
  /** Completes "waiting for", e.g. `start of web on n1`. */
  readonly subject: string;
  readonly node?: string;
  /** The id in the configuration. */
  readonly resource?: string;
  readonly task?: string;
  /** ISO 8601. Absent, like `elapsedSeconds`, if the CIB does not record it. */
  readonly since?: string;
  readonly elapsedSeconds?: number;
  /** ISO 8601. Absent if there is no timeout, or the start is unknown. */
  readonly deadline?: string;
  readonly timeoutSeconds?: number;
  /** Why it waits, or what that holds up. */
  readonly detail: string;
  /** How to end it. */
  readonly remedy: string;
}

type Timing = Pick<Wait, 'since' | 'elapsedSeconds' | 'deadline' | 'timeoutSeconds'>;

/**
 * @param now milliseconds since 1970-01-01 UTC
 * @param since seconds since then; 0 if unknown
 * @param timeoutMs 0 for none
 */
export function timing(now: number, since = 0, timeoutMs = 0): Timing {
  const timeout = timeoutMs > 0 && { timeoutSeconds: Math.ceil(timeoutMs / 1000) };
  const end = since * 1000 + timeoutMs;
  // `in_ccm="1"` is a boolean.
  if (since <= 1 || Number.isNaN(new Date(end).getTime())) return { ...timeout };
  return {
    since: noticeTime(since * 1000),
    // The other node's clock may be ahead.
    elapsedSeconds: Math.max(0, Math.floor(now / 1000) - since),
    ...(timeout && { deadline: noticeTime(end), ...timeout }),
  };
}

const LASTING_SECONDS = 5;
const MAX_LISTED_WAITS = 5;

/** Whether a status display should show it. Most operations and joins end sooner. */
export const isLasting = ({ elapsedSeconds = LASTING_SECONDS }: Wait): boolean => elapsedSeconds >= LASTING_SECONDS;

const secondsText = (seconds: number): string => formatInterval(seconds * 1000);

/** E.g. ` (6m40s so far, timeout 10m)`; empty if neither is known. */
export function timingText({ elapsedSeconds: elapsed, timeoutSeconds: timeout }: Wait): string {
  const parts = [
    ...(elapsed === undefined ? [] : [`${secondsText(elapsed)} so far`]),
    ...(timeout === undefined ? [] : [`timeout ${secondsText(timeout)}${(elapsed ?? 0) > timeout ? ' exceeded' : ''}`]),
  ];
  return parts.length > 0 ? ` (${parts.join(', ')})` : '';
}

export const waitSummary = (wait: Wait): string => `${wait.subject}${timingText(wait)}`;

/** A heading and two indented lines for each of the first few waits. */
export const waitLines = (waits: readonly Wait[]): string[] => [
  ...waits
    .slice(0, MAX_LISTED_WAITS)
    .flatMap((wait) => [`Waiting for ${waitSummary(wait)}`, `  ${wait.detail}`, `  ${wait.remedy}`]),
  ...(waits.length > MAX_LISTED_WAITS ? [`Waiting for ${waits.length - MAX_LISTED_WAITS} more`] : []),
];
