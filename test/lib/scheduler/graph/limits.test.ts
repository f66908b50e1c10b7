import t from 'tap';
import { interlockLimits } from '../../../../lib/scheduler/graph/limits.js';
import { decide } from '../../../../lib/scheduler/schedule.js';
import { cluster, dummy, type Small, UP } from '../../../cib/cluster/small.js';
import { meta, primitive } from '../../../harness/cib.js';

const DEVICE = '<primitive id="fence" class="stonith" type="fence_any"/>';
const clone = (settings: Record<string, string | number>, inside = dummy('a')): string =>
  `<clone id="c">${meta('c', settings)}${inside}</clone>`;
const bundle = `<bundle id="b"><docker image="i" replicas="2" promoted-max="1"/><network control-port="3121"/>${dummy('a')}</bundle>`;

function limitOf(resources: string, id: string, task: string, more: Partial<Small> = {}): number | undefined {
  const states = { n1: `${UP} dc-term="x"` };
  const options = { 'fencing-enabled': 'true' };
  const decided = decide(cluster({ resources: DEVICE + resources, states, options, ...more }));
  const action = decided.actions.find((each) => each.resource?.id === id && each.task === 'start');
  if (!action) throw new Error(`${id} has no start`);
  return interlockLimits(decided)(Object.create(action, { task: { value: task }, pseudo: { value: false } }));
}

const CASES: Readonly<Record<string, readonly [number | undefined, ...Parameters<typeof limitOf>]>> = {
  'a primitive': [1, dummy('a'), 'a', 'start'],
  'its migration': [1, dummy('a'), 'a', 'migrate_from'],
  'its stop': [undefined, dummy('a'), 'a', 'stop'],
  'a fence device': [undefined, '', 'fence', 'start'],
  'requires=nothing': [undefined, primitive('a', meta('a', { requires: 'nothing' })), 'a', 'start'],
  "Pacemaker's CIB": [undefined, dummy('a'), 'a', 'start', { states: {} }],
  'a clone on all nodes': [undefined, clone({}), 'a:0', 'start'],
  'clone-max': [1, clone({ 'clone-max': 1 }), 'a:0', 'start'],
  'a cloned group': [1, clone({ 'clone-max': 1 }, `<group id="g">${dummy('a')}</group>`), 'a:0', 'start'],
  'an instance of a unique clone': [1, clone({ 'clone-max': 4, 'clone-node-max': 2 }), 'a:0', 'start'],
  'promoted-max': [2, clone({ promotable: 'true', 'promoted-max': 2 }), 'a:0', 'promote'],
  "a bundle's container": [1, bundle, 'b-docker-0', 'start'],
  "a bundle's connection": [undefined, bundle, 'b-0', 'start'],
  "a bundle's replicas": [2, bundle, 'a:0', 'start'],
  "a bundle's primary": [1, bundle, 'a:0', 'promote'],
};

t.test('limits for the interlock', async (t) => {
  for (const [name, [limit, ...args]] of Object.entries(CASES)) t.equal(limitOf(...args), limit, name);
});
