/** Open faults of the exit status of a command that waits. */
import { does, EDIT_DB, type Entry, FAILED_START, finds, goesBy, PCS_ROUTES, witness } from './entry.js';

export const VERDICT_FAULTS: readonly Entry[] = [
  {
    name: '`pcs --wait` succeeds although the changed resource has failed',
    kinds: ['failure confirmed', 'outage confirmed', 'change not in effect'],
    covers: ({ run, kind }) =>
      goesBy(run, ...PCS_ROUTES) &&
      (kind === 'outage confirmed'
        ? does(run, 'parameter') && run.agentRuns.some(({ hasFailed }) => hasFailed)
        : kind === 'failure confirmed' || finds(run, 'blocked')),
    witness: witness(EDIT_DB, 'pcs', { follow: 'wait', ...FAILED_START }),
  },
];
