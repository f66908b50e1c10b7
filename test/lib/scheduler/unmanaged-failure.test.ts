import t from 'tap';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { type Incident, incidentCib, NOW } from './history.js';

const SCORES = { 'master-a': '10', 'master-b': '10' };
const CHILDREN = { primitive: primitive('a'), group: `<group id="g">${primitive('a')}${primitive('b')}</group>` };

for (const [kind, child] of Object.entries(CHILDREN))
  for (const ordered of ['false', 'true'])
    for (const task of ['monitor', 'start', 'promote', 'demote'])
      t.test(`a failed ${task} in maintenance mode holds up no other ${kind} (ordered=${ordered})`, async (t) => {
        const cib = incidentCib({
          attributes: { n1: SCORES, n2: SCORES, n3: { maintenance: 'on' } },
          resources: `<clone id="c">${meta('c', { promotable: 'true', ordered })}${child}</clone>`,
          active: { a: 'n3', ...(kind === 'group' && { b: 'n3' }) },
          operations: [['a', task, 'n3', 1]],
        });
        const cluster = schedule(cib, { now: NOW * 1000, safeguards: true });
        const nodesOf = (wanted: string): (string | undefined)[] | undefined =>
          cluster.graph?.synapses
            .filter(({ action }) => action.task === wanted && action.resource?.xml.id === 'a')
            .map(({ action }) => action.node?.name)
            .sort();
        t.equal(stallOf(cluster)?.text, undefined);
        t.same(nodesOf('start'), ['n1', 'n2']);
        t.same(nodesOf('stop'), []);
        // After a failed promotion, the instance may be a primary.
        if (task === 'monitor' || task === 'start') t.equal(nodesOf('promote')?.length, 1);
      });

const promotable = (id: string, options = {}): string =>
  `<clone id="${id}s">${meta(`${id}s`, { promotable: 'true', ...options })}${primitive(id)}</clone>`;

function operationsOf(incident: Incident): string[] | undefined {
  const cluster = schedule(incidentCib(incident), { now: NOW * 1000, safeguards: true });
  t.equal(stallOf(cluster)?.text, undefined);
  return cluster.graph?.synapses
    .filter(({ action }) => !action.pseudo && action.task !== 'monitor')
    .map(({ action }) => `${action.task} ${action.resource?.xml.id} ${action.node?.name}`)
    .sort();
}

t.same(
  operationsOf({
    attributes: { n3: { maintenance: 'on' } },
    resources: promotable('a', { 'clone-max': 1 }) + primitive('web'),
    constraints: '<rsc_order id="o" first="as" then="web"/>',
    active: { a: 'n3', web: 'n1' },
    operations: [['a', 'monitor', 'n3', 1]],
  }),
  [],
  'an instance that is not recovered restarts no dependant',
);

t.same(
  operationsOf({
    nodes: ['n1', 'n3'],
    attributes: { n3: { maintenance: 'on' } },
    resources: `${primitive('base')}<clone id="as">${primitive('a')}</clone>${primitive('web')}`,
    constraints: '<rsc_order id="o" first="base" then="as"/><rsc_order id="p" first="as" then="web"/>',
    active: { a: 'n3' },
  }),
  ['start a n1', 'start base n1', 'start web n1'],
  'a clone does not wait for the restart that an order demands of an unmanaged instance',
);
