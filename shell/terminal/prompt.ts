/** The text of the prompt and of the notices above it. */

import type { FailedRollback, Trial } from '../../cib/document/trial.js';
import { twoDigits } from '../../cib/time/date.js';
import { secondsLeft } from '../../cib/time/left.js';
import type { Paint } from '../syntax/paint.js';
import { placeAfter } from './editor/width.js';
import type { Outages } from './outages.js';

/** The known state of the running cluster. */
export interface ClusterFacts {
  /** The connection to the CIB daemon was lost. */
  readonly isLost?: boolean;
  /** The connection to the host of `--host` was lost. */
  readonly isUnreachable?: boolean;
  readonly lacksQuorum?: boolean;
  readonly isInMaintenance?: boolean;
  readonly outages?: Outages | undefined;
  readonly trial?: Trial | undefined;
  readonly failedRollbacks?: readonly FailedRollback[];
}

export interface PromptState extends ClusterFacts {
  /** `crm(live/node1)# ` */
  readonly place: string;
  readonly stagedEdits: number;
  /** The staged edits conflict with a change in the cluster. */
  readonly hasConflict?: boolean;
  readonly isShadow: boolean;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly now: number;
}

/** If fewer columns remain for typing, the status indicators move to a separate row. */
const MIN_TYPING_COLUMNS = 24;

export function promptText(state: PromptState, columns: number, { state: { info, warn, error } }: Paint): string {
  const { place, stagedEdits, outages, trial, now } = state;
  const indicators = [
    state.isShadow && info('shadow'),
    stagedEdits > 0 && info(`${stagedEdits} staged`),
    state.hasConflict && error('conflict'),
    trial && warn(`rollback in ${countdown(secondsLeft(trial.deadline, now))}`),
    state.failedRollbacks?.length && error('rollback failed'),
    state.isUnreachable ? error('unreachable') : state.isLost && error('disconnected'),
    state.lacksQuorum && error('no quorum'),
    outages?.down.length && error(`${outages.down.length} down`),
    outages?.failed.length && error(`${outages.failed.length} failed`),
    state.isInMaintenance && warn('maintenance mode'),
  ].filter(Boolean);
  if (indicators.length === 0) return place;
  const head = `[${indicators.join(', ')}]`;
  const { row, column } = placeAfter(`${head} ${place}`, columns);
  return `${head}${row > 0 || columns - column < MIN_TYPING_COLUMNS ? '\n' : ' '}${place}`;
}

/** `4:09`: it keeps its width from one second to the next, so the line does not jump. */
const countdown = (seconds: number): string => `${Math.floor(seconds / 60)}:${twoDigits(seconds % 60)}`;

export const rollbackText = (trial: Trial | undefined): string =>
  `${trial ? `commit ${trial.revision} by ${trial.user}` : 'a commit'} was not confirmed, and was rolled back`;
