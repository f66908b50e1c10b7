import t from 'tap';
import { loadOf, NodeLoads } from '../../../daemon/controller/nodes/load.js';
import { LoadMonitor } from '../../../daemon/controller/nodes/load-monitor.js';

const CASES = [
  { average: 3.9, cores: 4, threshold: 0.8, strain: 'low' },
  { average: 3.8, cores: 4, threshold: 0.8, strain: 'none' },
  { average: 6, cores: 4, threshold: 0.8, strain: 'medium' },
  { average: 7, cores: 4, threshold: 0.8, strain: 'high' },
  { average: 7, cores: 4, threshold: 0, strain: 'none' },
  { average: 1, cores: 1, threshold: 0.8, strain: 'high' },
] as const;

t.test('load beyond the threshold throttles a node', async (t) => {
  for (const { average, cores, threshold, strain } of CASES)
    t.same(loadOf(average, cores, threshold), { strain, capacity: 2 * cores }, `${average} of ${cores}`);
});

t.test('busy nodes get fewer concurrent actions, but at least one', async (t) => {
  const loads = new NodeLoads();
  for (const [at, strain] of (['none', 'low', 'medium'] as const).entries())
    loads.update(`node${at}`, { strain, capacity: 8 });
  const perNode = (limit: number) => [0, 1, 2, 3].map((at) => loads.limits(limit).perNode(`node${at}`));
  t.same(perNode(0), [8, 4, 2, Number.POSITIVE_INFINITY]);
  t.same(perNode(2), [2, 1, 1, 2]);
  loads.update('node0', { strain: 'none', capacity: 8, limit: 5 });
  t.same(perNode(2), [5, 1, 1, 2], "a node's own limit comes first");
  t.equal(loads.limits(0).total(0), 0, 'any number');
  loads.update('node3', { strain: 'high', capacity: 8 });
  t.equal(loads.limits(0).perNode('node3'), 1);
  t.same([loads.limits(0).total(0), loads.limits(0).total(1)], [2, 1]);
});

t.test('a high load and its end are logged', async (t) => {
  const lines: string[] = [];
  const options = { loadThreshold: 0.8 };
  const clock = { now: () => 0, monotonic: () => 0, after: () => () => {} };
  const processors = () => ({ average: 7, cores: 4 });
  const monitor = new LoadMonitor({ clock, processors, log: (_, text) => lines.push(text) }, options, () => {});
  monitor.start();
  options.loadThreshold = 0;
  monitor.optionsChanged();
  t.same(lines, [
    'High CPU load detected: 7.000000',
    'New throttle mode: high load (was negligible)',
    'New throttle mode: negligible load (was high)',
  ]);
});
