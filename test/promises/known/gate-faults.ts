/** Open faults by which a harmful change passes, or a route refuses what another accepts. */
import { REMOTE_NODE } from '../cases/case.js';
import type { Run } from '../play/play.js';
import { type Entry, witness } from './entry.js';

const fencesRemote = ({ fencings }: Run): boolean => fencings.some(({ node }) => node === REMOTE_NODE);

export const GATE_FAULTS: readonly Entry[] = [
  {
    name: 'a remote node is fenced if the host of its connection is lost during a restart of that connection',
    kinds: ['healthy node fenced'],
    covers: ({ run }) =>
      fencesRemote(run) &&
      run.given.change.some((each) => each.kind === 'restart' && each.target === REMOTE_NODE) &&
      run.happened.some(({ value }) => value.kind === 'node dies'),
    witness: witness({ kind: 'restart', target: REMOTE_NODE }, 'library', {
      constraints: [
        { type: 'location', target: 'db', node: REMOTE_NODE, score: '50', spelling: 'id' },
        { type: 'location', target: REMOTE_NODE, node: 'node1', score: '50', spelling: 'id' },
      ],
      interferences: [{ kind: 'node dies', at: { step: 'pause', nth: 0 }, node: 'node1' }],
    }),
  },
];
