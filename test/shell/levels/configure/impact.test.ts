import t from 'tap';
import { CONFIGURE } from '../../harness.js';
import { CLUSTER, clusterBench } from '../cluster.js';

function configure(directory: string, answers?: boolean[]) {
  const made = clusterBench(directory, answers ? { answers } : {});
  made.session.stack.push(CONFIGURE);
  return made;
}

t.test('impact lists the actions that the edits cause', async (t) => {
  const { run, output } = configure(t.testdir());
  t.ok(await run('property stonith-enabled=false', 'impact'));
  output();
  t.ok(await run('location l vip -inf: alpha', 'impact'));
  t.match(output(), /Planned actions:\n[\s\S]*\* Stop +vip on alpha/);
});

t.test('impact omits actions that would happen anyway', async (t) => {
  const { run, output } = configure(t.testdir());
  t.ok(await run('property stonith-enabled=false', 'commit force', 'primitive fresh ocf:pacemaker:Dummy', 'impact'));
  t.match(output(), /Planned actions:\n {2}\* Start +fresh on \w+ \(created\)\nTotal: 1 started.*\n$/);
});

t.test('an edit may have no impact', async (t) => {
  const { run, output } = configure(t.testdir());
  t.ok(await run('tag both2: vip c', 'impact'));
  t.equal(output(), 'Nothing will be started, stopped or moved.\n');
});

t.test('an empty plan comes with the errors that would refuse the commit', async (t) => {
  const { run, output } = clusterBench(t.testdir(), {
    cib: CLUSTER.replace(/<(resources|tags|lrm_resources)>.*<\/\1>/gs, '<$1/>'),
  });
  t.ok(await run('configure', 'primitive fresh ocf:pacemaker:Dummy', 'impact'));
  t.match(output(), /WARNING: verification would fail: Resource start-up disabled since no fencing resources/);
});

t.test('commit asks only if something is interrupted', async (t) => {
  const { run, output, saved } = configure(t.testdir(), [false, true]);
  t.ok(await run('property stonith-enabled=false', 'commit force', 'tag both2: vip c', 'commit'), 'nobody is asked');
  t.match(saved(), 'both2');
  output();
  t.notOk(await run('delete vip', 'commit'));
  t.match(output(), /Stop +vip on alpha[\s\S]*This interrupts vip\. Do you want to go on/);
  t.match(saved(), 'primitive id="vip"');
  t.ok(await run('commit'), output());
  t.notMatch(saved(), 'primitive id="vip"');
});

t.test('a shadow copy interrupts nothing until it goes to the cluster', async (t) => {
  const { run, output, saved } = configure(t.testdir(), [false, true]);
  t.ok(await run('property stonith-enabled=false', 'commit force', 'cib new trial withstatus'));
  output();
  t.ok(await run('delete vip', 'impact', 'commit'), 'nobody is asked');
  t.match(
    output(),
    /^INFO: tag:both updated.*\n(Planned actions after `cib commit`:\n {2}\* Stop +vip on alpha.*\nTotal: .*\n){2}$/,
  );
  t.notOk(await run('cib commit trial'));
  t.match(output(), /^Planned actions:\n {2}\* Stop +vip on alpha.*\nTotal: .*\n.*Do you want to go on/);
  t.match(saved(), 'primitive id="vip"');
  t.ok(await run('cib commit trial'));
  t.notMatch(saved(), 'primitive id="vip"');
});

t.test('a forced deletion needs no confirmation', async (t) => {
  const { run, output, saved } = clusterBench(t.testdir(), { answers: [true, false] });
  t.ok(await run('configure property stonith-enabled=false'));
  output();
  t.notOk(await run('configure delete vip'));
  t.match(output(), /Do you want to go on/);
  t.ok(await run('configure delete --force vip'), output());
  t.equal(output(), '');
  t.notMatch(saved(), 'primitive id="vip"');
});
