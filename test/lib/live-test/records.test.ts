import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Fact } from '../../../lib/history/incidents/evidence.js';
import { asProbes, recordsOf, unloggedOperation } from '../../../lib/live-test/records.js';
import { catalogOf, factsOf } from '../../../lib/scenarios/observed/facts.js';
import { baselineOf } from '../prediction/baseline.js';
import { clusterOf, POWER, service, start } from '../scenarios/cluster.js';

t.test('what the logs of a real cluster mean to the judge', async (t) => {
  const statements = [POWER, service('web'), service('vm', 'meta remote-node=guest'), service('app')];
  const places = ['location l1 web inf: node2', 'location l2 vm inf: node3', 'location l3 app inf: guest'];
  const bench = await clusterOf(t.testdir(), [...statements, ...places].join('\n'));
  start(bench);
  const { cluster } = baselineOf(parseXml(bench.saved()));
  const initial = recordsOf(asProbes(cluster, 0), cluster);
  const run = (action: string, resource: string, node: string, more = {}) => ({
    ...unloggedOperation(resource, action, node, 0),
    ...more,
  });
  const fenced = (target: string, succeeded = true) => ({
    kind: 'fenced',
    node: 'node1',
    action: 'reboot',
    target,
    succeeded,
  });
  const moved = run('start', 'web', 'node1');
  for (const [name, log, expected] of [
    ['a move', [run('stop', 'web', 'node2'), moved], 'web//'],
    ['a failover', [fenced('node2'), moved], 'web//node2'],
    ['a start after failed fencing', [fenced('node2', false), moved], 'web/web/'],
    ['a start after a failed stop', [run('stop', 'web', 'node2', { failed: true }), moved], 'web/web/'],
    ['a service that starts at boot', [fenced('node2'), moved, run('monitor', 'web', 'node2')], 'web/web/node2'],
    ['a probe that finds nothing', [run('monitor', 'web', 'node1', { result: 'Not running' })], '//'],
    [
      'the host of a guest',
      [fenced('node3'), run('start', 'vm', 'node1'), run('start', 'app', 'guest')],
      'app,vm//guest,node3',
    ],
  ] as const) {
    const records = recordsOf(
      log.map((fact, at) => ({ ...fact, at }) as Fact),
      cluster,
    );
    const facts = factsOf([...initial, ...records], catalogOf(cluster), [initial.length]);
    t.equal([facts.restarted, facts.activeTwice, facts.fenced].join('/'), expected, name);
  }
});
