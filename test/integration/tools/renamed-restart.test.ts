/** The rename of a group restarts nothing, so it may come at any step of the group's restart. */
import t from 'tap';
import { primitive } from '../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';

const directory = t.testdir();
const resources = `<group id="g">${primitive('a')}${primitive('b')}</group>`;

for (const line of ['crm resource restart g', 'crm_resource --restart -r g'])
  t.test(line, async (t) => {
    for (let at = 0; ; at++) {
      const cluster = new SteppedCluster(directory, onlineCib({ resources }));
      let stepsHeld = 0;
      const { status, output } = await cluster.run(line, {
        async step() {
          const hasBegun = stepsHeld > 0 || cluster.configuration.includes('held-for');
          if (hasBegun && stepsHeld++ === at) t.equal((await cluster.run('crm configure rename g h')).status, 0);
        },
      });
      if (stepsHeld <= at) return void t.ok(at > 2, 'the restart has several steps');
      t.same([status, cluster.actions], [0, ['stop b', 'stop a', 'start a', 'start b']], `step ${at}: ${output}`);
      t.notMatch(cluster.configuration, 'held-for');
    }
  });
