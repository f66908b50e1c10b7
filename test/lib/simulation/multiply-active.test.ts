import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { predict } from '../../../lib/editing/impact/predict.js';
import { linksOf } from '../../../lib/history/incidents/causes/causes.js';
import { Decision } from '../../../lib/history/incidents/replay/decision.js';
import { configurationDifferences } from '../../../lib/simulation/causes/configuration.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf } from '../scheduler/placed.js';

const now = Date.UTC(2026, 0, 1);

const site = (mode: boolean, maintenance: boolean): Element =>
  parseXml(
    cibOf({
      options: { 'maintenance-mode': String(mode) },
      resources: primitive('x', meta('x', { maintenance: String(maintenance) })) + primitive('y'),
      constraints: '<rsc_order id="o" first="x" then="y"/>',
      active: { x: 'n1', COPY: 'n2', y: 'n2' },
    }).replaceAll('COPY', 'x'),
  );
const after = site(false, false);

for (const [edit, before] of [
  ['maintenance-mode is false', site(true, false)],
  ['maintenance is false', site(false, true)],
] as const) {
  t.test(`${edit}: the plan says that the resource is multiply active`, async (t) => {
    const own = (await predict(before, after, now)).effects.filter(({ subject }) => subject === 'x');
    t.same(
      own.map(({ cause }) => cause),
      Array(2).fill(`${edit}; it is active on 2 nodes`),
    );
  });

  t.test(`${edit}: so does the history`, async (t) => {
    const decision = new Decision({ cib: after, now });
    const chain = (resource: string, node: string): string[] =>
      configurationDifferences(before, after).flatMap((each) =>
        linksOf(decision, { action: 'stop', resource, node }, each),
      );
    const found = 'x was active on 2 nodes: n1, n2';
    for (const node of ['n1', 'n2']) t.same(chain('x', node), [found]);
    t.same(chain('y', 'n2'), [found, 'y is ordered after x (order o)']);
  });
}
