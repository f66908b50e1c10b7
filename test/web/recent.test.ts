import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import { unpackWithConstraints } from '../../lib/scheduler/dependencies/dependencies.js';
import { viewOf } from '../../web/view/cluster.js';
import { primitive } from '../harness/cib.js';
import { clusterOf, NOW } from '../harness/histories.js';

const GROUP = `<group id="g">${primitive('a')}${primitive('b')}</group>`;

const viewWith = (resources: string, ...history: string[]) =>
  viewOf(unpackWithConstraints(parseXml(clusterOf({ resources, history })), NOW) as never, []);

const eventsOf = (resources: string, ...history: string[]): string[] =>
  viewWith(resources, ...history)
    .events.map(({ text }) => text)
    .sort();

t.test('an event names a service only if it is true of all its members', async (t) => {
  t.same(eventsOf(GROUP, 'n1 a start', 'n1 b start'), ['g started on n1']);
  t.same(eventsOf(GROUP, 'n1 a stop', 'n1 b stop'), ['g stopped on n1']);
  t.same(eventsOf(GROUP, 'n1 a start', 'n1 b stop'), ['a started on n1', 'b stopped on n1']);
  t.same(eventsOf(GROUP, 'n1 a start'), ['a started on n1']);
  t.same(eventsOf(`<clone id="c">${GROUP}</clone>`, 'n1 a start', 'n1 b start', 'n2 a start'), [
    'a started on n2',
    'c started on n1',
  ]);
});

t.test('a start implies the stop of the same member only', async (t) => {
  t.same(eventsOf(GROUP, 'n1 a stop', 'n1 b stop', 'n2 a start', 'n2 b start'), ['g started on n2']);
  t.same(eventsOf(GROUP, 'n1 a stop', 'n1 b stop', 'n2 a start'), ['a started on n2', 'b stopped on n1']);
});

t.test('a resource has the state of its service, in the same words', async (t) => {
  const { resources, services } = viewWith(GROUP, 'n1 a start');
  t.same(
    resources.map(({ id, state }) => `${id} ${state}`),
    ['g degraded', 'a running', 'b down', 'power down'],
  );
  for (const { id, state } of services) t.equal(resources.find((each) => each.id === id)?.state, state, id);
});
