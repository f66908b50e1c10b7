/** `audit` fails a resource on the part of the configuration that is tied to it. That must change no consequence. */
import t from 'tap';
import { primitivesOf } from '../../../../cib/cluster/model/relations.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { audit } from '../../../../lib/prediction/audit.js';
import { Shortcuts } from '../../../../lib/prediction/engine/parts.js';
import { baselineOf } from '../../../lib/prediction/baseline.js';
import { clusterOf, POWER, service } from '../../../lib/scenarios/cluster.js';
import { drawLayout } from '../../../long/prediction/layouts.js';
import { Random } from '../../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../../simulator/seeds.js';

const directory = t.testdir();
const EXTRAS = [
  'primitive flag ocf:pacemaker:attribute params name=ready\nlocation guard a rule -inf: ready ne 1',
  'location near b rule 500: master-db gt 5',
  'location wary c rule -inf: defined "fail-count-a#start_0"',
  'tag both a b\norder late Mandatory: g both',
  'property more: start-failure-is-fatal=false',
  `${service('u')}\nclone us u meta globally-unique=true clone-max=4 clone-node-max=2`,
  `${service('vm', 'meta remote-node=guest')}`,
];

const startOf = async (statements: string, nodes: number) =>
  baselineOf(parseXml((await clusterOf(directory, statements, { nodes })).saved()));

t.test('random configurations', async (t) => {
  let shortcuts = 0;
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(20); seed++) {
    const random = new Random(seed);
    const statements = [...drawLayout(random).statements, ...EXTRAS.filter(() => random.chance(0.15))].join('\n');
    const start = await startOf(statements, 0);
    const [quick, plain] = [false, true].map((isPlain) => [
      ...audit(start, { nodes: false, resources: true, isPlain }),
    ]);
    t.strictSame(quick, plain, `SEED=${seed}`, { statements });
    const taken = Shortcuts.of(start);
    shortcuts += primitivesOf(start.cluster).filter(
      (each) => each.id === 'c' && (taken?.failure(each) ?? start).placement.size < start.placement.size,
    ).length;
  }
  t.ok(shortcuts > 0, `${shortcuts} of them took the shortcut`);
});

t.test('a large cluster without stickiness names what is left out', async (t) => {
  const start = await startOf(
    [POWER, 'rsc_defaults resource-stickiness=0', ...Array.from({ length: 201 }, (_, at) => service(`r${at}`))].join(
      '\n',
    ),
    3,
  );
  const [, first] = audit(start, { nodes: false, resources: true });
  t.match(first?.assumptions.join(), 'may be rebalanced');
});
