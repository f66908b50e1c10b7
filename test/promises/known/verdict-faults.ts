/** Open faults of the exit status of a command that waits. */
import type { Run } from '../play/play.js';
import { does, EDIT_DB, type Entry, FAILED_START, finds, goesBy, PCS_ROUTES, witness } from './entry.js';

/** Whether the head of the group has left its node, and only later members stay down. */
const splitsGroup = ({ before, after, outages }: Run): boolean =>
  after.places.has('fs') &&
  String(after.places.get('fs')) !== String(before.places.get('fs')) &&
  outages?.lasting.every((name) => name === 'ip' || name === 'web') === true;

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
  {
    name: 'a ban excuses the members of a group that stickiness keeps down after its end',
    kinds: ['outage confirmed'],
    covers: ({ run }) =>
      splitsGroup(run) && run.given.configuration.stickiness !== '0' && Boolean(run.verdict?.waits?.length),
    witness: witness({ kind: 'ban', target: 'fs', node: 'node1' }, 'crm command', {
      follow: 'follow',
      stickiness: '1000',
      constraints: [{ type: 'rule', target: 'ip', condition: '#uname ne node1', score: '-100', spelling: 'id' }],
    }),
  },
];
