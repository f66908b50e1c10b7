import { readFileSync } from 'node:fs';
import t from 'tap';
import { DOCUMENTED, documentationOf } from './documented.js';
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
  ['a repeated fencing', fences('node3'), { ...fences('node3'), fenced: ['node3', 'node3'] }, 'worse'],
  ['a command that both refuse', fails(false), fails(false)],
  ['fewer instances', {}, database({ node1: 'promoted' }), 'worse'],
  ['no primary', {}, database({ node1: 'started', node2: 'started' }), 'worse'],
  ['two primaries', {}, database({ node1: 'promoted', node2: 'promoted' }), 'worse'],
];

for (const [name, theirs, ours, verdict] of CASES) {
  const found = compare({ ...HEALTHY, ...theirs }, { ...HEALTHY, ...ours }, () => ({ active: 2, promoted: 1 }));
  t.equal(found?.verdict, verdict, name);
}

for (const { quote } of DOCUMENTED)
  t.ok(readFileSync('docs/differences.md', 'utf8').includes(quote), `documented: ${quote}`);

t.test('a needless restart has no excuse', async (t) => {
  const ours = { ...HEALTHY, interrupted: ['db'] };
  const difference = compare(HEALTHY, ours, () => ({ active: 2, promoted: 1 })) as Difference;
  for (const step of ['crm_resource --refresh', 'kill -9 pacemaker-controld on the DC', 'db: clone-max=2'])
    t.equal(
      documentationOf({ difference, step, theirs: HEALTHY, ours, hasFullDisk: true, regainsQuorum: false }),
      undefined,
      step,
    );
});
