/** Open faults by which a temporary change outlives its command. */
import { hasHappened } from '../oracles/verdict.js';
import { does, type Entry, witness } from './entry.js';

const KILLED = { interferences: [{ kind: 'SIGKILL', write: 0 }] } as const;

export const KILL_FAULTS: readonly Entry[] = [
  {
    name: 'a killed move or relocation leaves its constraint',
    kinds: ['leftover'],
    covers: ({ run, detail }) =>
      does(run, 'move and clear', 'relocate') && hasHappened(run, 'SIGKILL') && detail.includes('constraint '),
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
      does(run, 'delete', 'rename') && hasHappened(run, 'SIGKILL') && !['rollback', 'soak'].includes(run.way.follow),
    witness: witness({ kind: 'rename', target: 'db' }, 'crm command', KILLED),
  },
];
