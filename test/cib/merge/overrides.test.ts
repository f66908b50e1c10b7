/** A new override of an inherited operation, against a change of that operation. */
import t from 'tap';
import { mergeThreeWay } from '../../../cib/merge/merge.js';
import { edited, shown } from './versions.js';

const TEMPLATE =
  'rsc_template t lsb:t op monitor interval=15 timeout=30 op start interval=0 timeout=90; primitive r @t';
const SHARED =
  'primitive s lsb:s operations $id=ops op monitor interval=15 timeout=30 op start interval=0 timeout=90; primitive r lsb:r operations $id-ref=ops';
const COPY = 'set r.monitor.timeout 45';
const COPIED = 'primitive r @t op monitor interval=15 timeout=45';
const INHERITING = 'primitive r @t';

const FAILING = `${COPIED} on-fail=restart`;
const TWO = TEMPLATE.replace('op start interval=0', 'op monitor interval=60');

/** The last two are the resource if mine wins, and if theirs does. Without the second, there is no conflict. */
const CASES: readonly (readonly [base: string, mine: string, theirs: string, kept: string, yielded?: string])[] = [
  [TEMPLATE, COPY, 'set t.monitor.timeout 50', COPIED, INHERITING],
  [TEMPLATE, COPY, 'set t.monitor.timeout 50; set t.monitor.on-fail restart', FAILING, INHERITING],
  [
    TEMPLATE,
    `${COPY}; set r.monitor.on-fail restart`,
    'set t.monitor.timeout 50',
    FAILING,
    FAILING.replace('45', '50'),
  ],
  [TEMPLATE, COPY, 'set t.monitor.interval 17', COPIED.replace('15', '17')],
  [TEMPLATE, COPY, 'set t.monitor.on-fail restart', FAILING],
  [TEMPLATE, COPY, 'rsc_template t lsb:t op start interval=0 timeout=90', COPIED, INHERITING],
  [TEMPLATE, COPY, 'set t.monitor.params.OCF_CHECK_LEVEL 10', COPIED, INHERITING],
  [TEMPLATE, COPY, 'set t.monitor.timeout 50; rename t u', COPIED.replace('@t', '@u'), 'primitive r @u'],
  [
    TEMPLATE,
    'primitive r @t op monitor interval=15',
    'set t.monitor.timeout 50',
    'primitive r @t op monitor interval=15',
    INHERITING,
  ],
  [TEMPLATE.replace('; primitive r @t', ''), `primitive r @t; ${COPY}`, 'set t.monitor.timeout 50', COPIED, INHERITING],
  [
    TEMPLATE,
    `${COPY}; set r.start.timeout 99`,
    'set t.monitor.timeout 50',
    `${COPIED} op start interval=0 timeout=99`,
    'primitive r @t op start interval=0 timeout=99',
  ],
  [TWO, 'set r.monitor.15.timeout 45', 'set t.monitor.60.timeout 99', `${COPIED} op monitor interval=60 timeout=99`],
  [
    TWO,
    'set r.monitor.15.interval 20',
    'set t.monitor.60.interval 20',
    'primitive r @t op monitor interval=20 timeout=30 op monitor interval=60 timeout=90',
    INHERITING,
  ],
  [
    SHARED,
    COPY,
    'primitive s lsb:s operations $id=ops op monitor interval=15 timeout=30 op start interval=0 timeout=99',
    'primitive r lsb:r op monitor interval=15 timeout=45 op start interval=0 timeout=99',
  ],
  [
    SHARED,
    COPY,
    'set s.monitor.timeout 50',
    'primitive r lsb:r op monitor interval=15 timeout=45 op start interval=0 timeout=90',
    'primitive r lsb:r operations  $id-ref=ops',
  ],
  [TEMPLATE, COPY, 'set t.start.timeout 99', COPIED],
  [TEMPLATE, COPY, 'set t.monitor.timeout 45', COPIED],
  [`${TEMPLATE}; set r.monitor.timeout 40`, COPY, 'set t.monitor.interval 17', COPIED],
  [TEMPLATE, 'set t.monitor.interval 17', COPY, COPIED],
];

for (const [start, mine, theirs, kept, yielded] of CASES) {
  t.test(`${mine}, and ${theirs}`, async (t) => {
    const directory = t.testdir();
    const base = await edited(directory, start);
    const versions = { base, mine: await edited(directory, mine, base), theirs: await edited(directory, theirs, base) };
    for (const winner of ['mine', 'theirs'] as const) {
      const { cib, conflicts } = mergeThreeWay(versions, { resolve: () => winner });
      const resource = (await shown(directory, cib)).split('; ').find((line) => line.startsWith('primitive r '));
      t.same(
        [conflicts.map(({ kind }) => kind), resource],
        [yielded ? ['override'] : [], winner === 'mine' ? kept : (yielded ?? kept)],
      );
    }
  });
}
