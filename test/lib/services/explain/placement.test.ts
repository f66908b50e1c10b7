/** What `why` says keeps a running service on its node. */
import t from 'tap';
import { meta, primitive } from '../../../harness/cib.js';
import { bench } from '../../../shell/harness.js';
import { cibOf, NOW, type Situation } from '../../scheduler/placed.js';

const GROUP = `<group id="g">${primitive('ip')}${primitive('x')}</group>`;
const ON_N2 = { ip: 'n2', x: 'n2' };
const DATABASE = `<clone id="dbs">${meta('dbs', { promotable: 'true' })}${primitive('db')}</clone>`;
const location = (id: string, node: string, score: string): string =>
  `<rsc_location id="${id}" rsc="g" node="${node}" score="${score}"/>`;

const CASES: Readonly<Record<string, readonly [Situation, RegExp]>> = {
  'a promoted instance': [
    {
      resources: GROUP + DATABASE,
      constraints: '<rsc_colocation id="c" rsc="g" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>',
      active: { ...ON_N2, db: 'n2 promoted' },
      transient: { n2: { 'master-db': '10' } },
    },
    /x runs with ip, as a member of its group\n +ip runs with the promoted instance of dbs, by colocation c\n +dbs has promotion score 10 on n2: promotion score set by the agent/,
  ],
  'a move': [
    { resources: GROUP, constraints: location('cli-prefer-g', 'n2', 'INFINITY'), active: ON_N2 },
    /ip has score INFINITY on n2: location constraint cli-prefer-g/,
  ],
  'a ban and a standby': [
    {
      resources: GROUP,
      constraints: location('off', 'n1', '-INFINITY'),
      attributes: { n3: { standby: 'on' } },
      active: ON_N2,
    },
    /not on n1: location constraint off\n +not on n3: in standby/,
  ],
  nothing: [{ resources: GROUP, active: ON_N2 }, /n1, n2, n3 have equal scores: the tie is broken by/],
};

for (const [name, [situation, placed]] of Object.entries(CASES))
  t.test(name, async (t) => {
    const { run, output } = bench(t.testdir(), { cib: cibOf(situation), now: NOW });
    await run('resource why x');
    t.match(output(), placed);
  });
