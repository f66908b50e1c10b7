import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { linksOf } from '../../../../lib/history/incidents/causes/causes.js';
import { Decision } from '../../../../lib/history/incidents/replay/decision.js';
import { configurationDifferences } from '../../../../lib/simulation/causes/configuration.js';
import { clusterOf, POWER, service, start } from '../../scenarios/cluster.js';

const SITE = [
  POWER,
  ...['nfs', 'near', 'far'].map((id) => service(id)),
  'order first Mandatory: nfs ( near far )',
  'location here { nfs near } 100: node1',
  'location there far 100: node2',
].join('\n');

t.test('the chain leads from an unavailable node to a dependant on another node', async (t) => {
  const cluster = await clusterOf(t.testdir(), SITE);
  start(cluster);
  const before = parseXml(cluster.saved());
  await cluster.run('node standby node1');
  const standby = parseXml(cluster.saved());
  const lost = before.clone();
  lost.child('status')?.child('node_state', '1')?.set('in_ccm', 'false').set('crmd', 'offline');
  for (const [cib, differences] of [
    [standby, configurationDifferences(before, standby)],
    [lost, [{ kind: 'membership', node: 'node1', presence: 'lost', undo: () => undefined }]],
  ] as const) {
    const decision = new Decision({ cib, now: Date.UTC(2026, 0, 1) });
    const chain = (resource: string, node: string): string[] =>
      differences.flatMap((each) => linksOf(decision, { action: 'stop', resource, node }, each));
    t.same(chain('far', 'node2'), ['nfs was running on node1', 'far is ordered after nfs (order first)']);
    t.same(chain('near', 'node1'), []);
  }
});
