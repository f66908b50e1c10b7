/** Open faults by which a temporary change outlives its command. */
import { hasHappened } from '../oracles/verdict.js';
import type { Run } from '../play/play.js';
import { does, type Entry, goesBy, witness } from './entry.js';

const KILLED = { interferences: [{ kind: 'SIGKILL', write: 0 }] } as const;

/** The library installs no signal handler. */
const isKilled = (run: Run): boolean =>
  hasHappened(run, 'SIGKILL') || (hasHappened(run, 'SIGHUP') && goesBy(run, 'library', 'library transaction'));

export const KILL_FAULTS: readonly Entry[] = [
  {
    name: 'a killed move or relocation leaves its constraint',
    kinds: ['leftover'],
    covers: ({ run, detail }) =>
      does(run, 'move and clear', 'relocate') && isKilled(run) && detail.includes('constraint '),
    witness: witness({ kind: 'move and clear', target: 'db', node: 'node3' }, 'crm command', KILLED),
  },
  {
    name: 'a move that loses its terminal leaves its constraint',
    kinds: ['leftover'],
    covers: ({ run, detail }) =>
      does(run, 'move and clear') && hasHappened(run, 'SIGHUP') && detail.includes('constraint '),
    witness: witness({ kind: 'move and clear', target: 'db', node: 'node3' }, 'pcs', {
      interferences: [{ kind: 'SIGHUP', write: 0 }],
    }),
  },
  {
    name: 'a killed deletion or rename leaves its resource stopped',
    kinds: ['leftover'],
    covers: ({ run }) =>
      does(run, 'delete', 'rename') && isKilled(run) && !['rollback', 'soak'].includes(run.way.follow),
    witness: witness({ kind: 'rename', target: 'db' }, 'crm command', KILLED),
  },
];
