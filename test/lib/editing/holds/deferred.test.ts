import t from 'tap';
import { meta, primitive } from '../../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../../harness/stepped-cluster.js';

const disabled = (id: string): string => meta(id, { 'target-role': 'Stopped' });
const RESOURCES = `<group id="g">${disabled('g')}${primitive('g1')}${primitive('g2')}</group>${primitive('b')}
${primitive('off', disabled('off'))}<clone id="pp">${meta('pp', { promotable: 'true', 'target-role': 'Stopped' })}${primitive('p')}</clone>`;
const order = (first: string, then: string): string =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}"/>`;
const ticket = (id: string): string => `<rsc_ticket id="t" rsc="${id}" ticket="T"/>`;
const banned = (id: string): string =>
  ['n1', 'n2'].map((node) => `<rsc_location id="ban-${node}" rsc="${id}" node="${node}" score="-INFINITY"/>`).join('');
const FAILS = /^ERROR: .*did not start;/m;

const CASES: readonly (readonly [constraints: string, output: RegExp, failing?: string])[] = [
  [ticket('g'), /^WARNING: g1, g2 did not start yet: ticket T is not granted/],
  [ticket('b') + order('b', 'g'), /^WARNING: .*ticket T/],
  [order('off', 'g2'), /^WARNING: g2 did not start yet: off is disabled/],
  [order('off', 'b') + order('b', 'g'), /^WARNING: .*off is disabled/],
  [
    '<rsc_colocation id="c" rsc="g" with-rsc="pp" with-rsc-role="Promoted" score="INFINITY"/>',
    /^WARNING: .*p is disabled/,
  ],
  [
    '<rsc_order id="o"><resource_set id="s"><resource_ref id="off"/><resource_ref id="g"/></resource_set></rsc_order>',
    /^WARNING: .*off is/,
  ],
  ['<rsc_order id="o" first="off" then="g" kind="Optional"/>', FAILS, 'start g1'],
  [order('off', 'g2'), FAILS, 'start g1'],
  [banned('g'), FAILS],
  [banned('b') + order('b', 'g') + order('off', 'g'), FAILS],
];

const directory = t.testdir();
for (const [constraints, output, failing = ''] of CASES) {
  const cluster = new SteppedCluster(directory, onlineCib({ resources: RESOURCES, constraints }));
  cluster.failing.add(failing);
  t.match(await cluster.run('crm -w resource start g'), { status: output === FAILS ? 3 : 0, output }, constraints);
}
