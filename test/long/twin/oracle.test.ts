import t from 'tap';
import { compare, type Difference, type Observation } from './oracle.js';

const database = (db: Record<string, string>) => ({ running: { db } });
const fences = (node: string) => ({ fenced: [node], fencedAlive: [node] });
const fails = (isTimeout: boolean) => ({ error: { message: 'cibadmin', isTimeout } });

const HEALTHY: Observation = {
  ...database({ node1: 'promoted', node2: 'started' }),
  interrupted: [],
  fenced: [],
  fencedAlive: [],
  isSettled: true,
};

const CASES: [
  name: string,
  theirs: Partial<Observation>,
  ours: Partial<Observation>,
  verdict?: Difference['verdict'],
][] = [
  ['the same', fences('node3'), fences('node3')],
  ['fewer restarts', { interrupted: ['db'] }, {}],
  ['more restarts', {}, { interrupted: ['db'] }, 'differs'],
  ['another primary', {}, database({ node1: 'started', node2: 'promoted' }), 'differs'],
  ['more instances, within the limit', database({ node1: 'promoted' }), {}, 'differs'],
  ['less fencing', fences('node3'), {}, 'differs'],
  ['a refused command', {}, fails(false), 'differs'],
  ['a command that hangs', {}, fails(true), 'worse'],
  ['a cluster that hangs', {}, { isSettled: false }, 'worse'],
  ['more fencing', {}, fences('node3'), 'worse'],
  ['fewer instances', {}, database({ node1: 'promoted' }), 'worse'],
  ['no primary', {}, database({ node1: 'started', node2: 'started' }), 'worse'],
  ['two primaries', {}, database({ node1: 'promoted', node2: 'promoted' }), 'worse'],
];

for (const [name, theirs, ours, verdict] of CASES) {
  const found = compare({ ...HEALTHY, ...theirs }, { ...HEALTHY, ...ours }, () => ({ active: 2, promoted: 1 }));
  t.equal(found?.verdict, verdict, name);
}
