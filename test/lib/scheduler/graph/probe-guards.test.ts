import t from 'tap';
import { dotGraph } from '../../../../lib/scheduler/graph/dot.js';
import { decide } from '../../../../lib/scheduler/schedule.js';
import { cluster, dummy, type Small, UP } from '../../../cib/cluster/small.js';
import { meta } from '../../../harness/cib.js';

const CASES: Readonly<Record<string, Small>> = {
  '"db:1_monitor_0 n2" -> "db_promote_0 n1"': {
    resources: `<clone id="c">${meta('c', { promotable: 'true' })}${dummy('db')}</clone>`,
    history: { n1: { db: [{ task: 'start' }] } },
    transient: { n1: { 'master-db': '10' } },
  },
  '"a_monitor_0 n2" -> "do_shutdown n2"': {
    resources: dummy('a'),
    history: { n1: { a: [{ task: 'start' }] } },
    transient: { n2: { shutdown: '1' } },
  },
};

for (const [edge, small] of Object.entries(CASES))
  t.test(`the graph of a metronome DC has the edge ${edge}`, async (t) => {
    t.match(dotGraph(decide(cluster({ ...small, states: { n1: `${UP} dc-term="x"` } }))), `${edge} [ style = bold]`);
    t.notMatch(dotGraph(decide(cluster(small))), edge);
  });
