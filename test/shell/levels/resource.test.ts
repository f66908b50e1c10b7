import t from 'tap';
import { clusterBench, found, installAgent } from './cluster.js';

const meta = (saved: string, owner: string, name: string): (string | undefined)[] =>
  found(saved, 'nvpair', { name })
    .filter((pair) => pair.parent?.parent?.id === owner)
    .map((pair) => pair.get('value'));

t.test('meta-attributes are set where they belong', async (t) => {
  const cases: [line: string, owner: string, name: string, value: string][] = [
    ['resource start vip', 'vip', 'target-role', 'Started'],
    ['resource stop vip', 'vip', 'target-role', 'Stopped'],
    ['resource stop a', 'a', 'target-role', 'Stopped'],
    ['resource stop d', 'c', 'target-role', 'Stopped'],
    ['resource manage g', 'g', 'is-managed', 'true'],
    ['resource unmanage c', 'c', 'is-managed', 'false'],
    ['resource maintenance vip', 'vip', 'maintenance', 'true'],
    ['resource maintenance vip off', 'vip', 'maintenance', 'false'],
    ['resource promote p', 'p', 'target-role', 'Promoted'],
    ['resource demote p', 'p', 'target-role', 'Unpromoted'],
    ['resource meta vip set priority 5', 'vip', 'priority', '5'],
    ['resource meta vip set priority=5', 'vip', 'priority', '5'],
    ['resource utilization vip set cpu 2', 'vip', 'cpu', '2'],
    ['resource param vip set ip 10.0.0.2', 'vip', 'ip', '10.0.0.2'],
  ];
  for (const [line, owner, name, value] of cases) {
    const { run, saved, output } = clusterBench(t.testdir());
    t.ok(await run(line), `${line}: ${output()}`);
    t.same(meta(saved(), owner, name), [value], line);
  }
});

t.test('a tag expands to its resources', async (t) => {
  const { run, saved } = clusterBench(t.testdir());
  t.ok(await run('resource stop both'));
  t.same([...meta(saved(), 'vip', 'target-role'), ...meta(saved(), 'c', 'target-role')], ['Stopped', 'Stopped']);
});

t.test('conflicting settings of members need confirmation', async (t) => {
  const asked = clusterBench(t.testdir(), { answers: [true] });
  t.ok(await asked.run('resource start g'));
  t.match(asked.output(), "Do you want to override 'target-role' for child resource b (y/n)?");
  t.same(meta(asked.saved(), 'b', 'target-role'), []);
  t.same(found(asked.saved(), 'meta_attributes', { id: 'b-meta' }), [], 'the empty set is gone');

  const refused = clusterBench(t.testdir());
  t.ok(await refused.run('resource start g'), 'nobody to ask');
  t.same(meta(refused.saved(), 'b', 'target-role'), ['Stopped']);

  const never = clusterBench(t.testdir(), { options: { settings: [['core.manage_children', 'always']] } });
  t.ok(await never.run('resource start g'));
  t.same(meta(never.saved(), 'b', 'target-role'), []);
});

t.test('opposite attributes do not stay together', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir(), { options: { force: true } });
  await run('resource unmanage vip', 'resource maintenance vip');
  t.match(
    output(),
    "INFO: 'maintenance' conflicts with 'is-managed' attribute. Remove 'is-managed' for resource vip (y/N)? Y (--force)",
  );
  t.same(meta(saved(), 'vip', 'is-managed'), []);
  t.same(meta(saved(), 'vip', 'maintenance'), ['true']);
});

t.test('move, ban and clear', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir());
  t.ok(await run('resource move vip beta'));
  t.match(output(), /^INFO: Move constraint created for vip to beta\nINFO: Use `crm resource clear vip`/);
  t.match(found(saved(), 'rsc_location')[0]?.flat, ['id', 'cli-prefer-vip', 'rsc', 'vip', 'role', 'Started']);
  t.ok(await run('resource ban vip beta'));
  t.match(output(), 'WARNING: Creating rsc_location constraint');
  t.equal(found(saved(), 'rsc_location', { id: 'cli-ban-vip-on-beta', score: '-INFINITY' }).length, 1);
  t.ok(await run('resource clear vip'));
  t.match(output(), 'INFO: Removed migration constraints for vip');
  t.same(found(saved(), 'rsc_location'), []);
  t.ok(await run('resource move vip beta PT1H'));
  t.match(found(saved(), 'date_expression')[0]?.get('end'), /^1970-01-01 \d\d:16:40/);
  t.ok(await run('resource clear vip', 'resource ban vip'), 'away from where it runs');
  t.equal(found(saved(), 'rsc_location', { id: 'cli-ban-vip-on-alpha' }).length, 1);
});

t.test('invalid moves are reported', async (t) => {
  const cases: [line: string, message: RegExp][] = [
    ['resource move vip', /^ERROR: resource.move: No target node: Move requires either a target node or 'force'\n/],
    ['resource move vip gamma', /^ERROR: resource.move: Not our node: gamma\n/],
    ['resource move nope beta', /Resource 'nope' not found/],
    ['resource ban g', /active in 0 locations/],
    ['resource clear nope', /Resource 'nope' not found/],
    ['resource stop nope', /^ERROR: Resource not found: nope\n/],
    ['resource promote vip', /^ERROR: vip is not a promotable resource\n/],
    ['resource param vip set ip', /^ERROR: Bad usage: Missing value argument to set, command: 'param vip set ip'\n/],
    ['resource param vip show ip 3', /^ERROR: Bad usage: Too many arguments to show/],
    ['resource restart vip', /needs a running cluster/],
    ['resource start', /Expected <rsc>/],
    ['resource trace g monitor', /No monitor operation configured for a/],
    ['resource trace vip start stop', /usage: trace/],
    ['resource untrace vip start', /Operation start not found in vip/],
    ['resource failcount vip set beta x', /value should be a non-negative integer/],
    ['resource failcount vip show gamma', /Node gamma not in this cluster/],
  ];
  for (const [line, message] of cases) {
    const { run, saved, output } = clusterBench(t.testdir());
    const before = saved();
    t.equal(await run(line), false, line);
    t.match(output(), message, line);
    t.equal(saved(), before, `${line}: the CIB is untouched`);
  }
});

t.test('attributes are shown and deleted', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir());
  t.ok(await run('resource param vip show ip'));
  t.equal(output(), '10.0.0.1\n');
  t.ok(await run('resource param vip delete ip'));
  t.equal(output(), "Deleted 'vip' option: id=vip-params-ip name=ip\n");
  t.same(meta(saved(), 'vip', 'ip'), []);
});

t.test('where resources run', async (t) => {
  const { run, output } = clusterBench(t.testdir());
  t.ok(await run('resource locate vip'));
  t.equal(output(), 'resource vip is running on: alpha\n');
  await run('resource status a');
  t.equal(output(), 'resource a is NOT running\n');
});

t.test('fail counts', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir());
  t.ok(await run('resource failcount vip show alpha'));
  t.equal(output(), 'scope=status  name=fail-count-vip value=3\n');
  t.ok(await run('resource failcount vip set alpha 0'), output());
  t.equal(found(saved(), 'nvpair', { name: 'fail-count-vip#monitor_10000' })[0]?.get('value'), '0');
  t.notOk(await run('resource failcount vip set beta 1'));
  t.match(output(), 'vip has no fail count on beta yet. Should specify operation and interval');
  t.ok(await run('resource failcount vip set beta 0'), 'there is nothing to reset');
});

t.test('a member that keeps its own setting is named', async (t) => {
  const { run, output } = clusterBench(t.testdir());
  t.ok(await run('resource start g'));
  t.match(output(), /^WARNING: target-role of b is overridden by target-role=Stopped in set /);
  t.ok(await run('resource stop g'));
  t.equal(output(), '');
});

t.test('a move or ban is cleared under the name that its resource has now', async (t) => {
  for (const [edit, id] of [
    ['rename vip z', 'z'],
    ['group h vip', 'h'],
  ] as const) {
    const { run, saved, output } = clusterBench(t.testdir(), { options: { force: true } });
    t.ok(await run('resource move vip beta PT1H', 'resource ban vip alpha', `configure ${edit}`), output());
    if (id === 'z') t.notMatch(saved(), /cli-[\w-]*vip/);
    t.ok(await run(`resource clear ${id}`));
    t.same(found(saved(), 'rsc_location'), [], edit);
    output();
    await run(`resource clear ${id}`);
    t.equal(output(), `INFO: ${id} has no migration constraints\n`);
  }
});

t.test('clear names the moves and bans that remain in the same group', async (t) => {
  const { run, output } = clusterBench(t.testdir(), { options: { force: true } });
  t.ok(await run('configure group h vip', 'resource ban vip alpha'), output());
  t.ok(await run('resource clear h beta'));
  t.notMatch(output(), 'still');
  t.ok(await run('resource clear h'));
  t.match(output(), 'WARNING: vip still has a move or ban: use `crm resource clear vip`');
  t.ok(await run('resource clear h alpha'));
  t.match(output(), '`crm resource clear vip alpha`');
  t.ok(await run('resource ban h alpha', 'resource clear vip'));
  t.match(output(), 'WARNING: h still has a move or ban');
  t.ok(await run('resource ban vip alpha', 'resource clear h vip'));
  t.notMatch(output(), 'still');
});

t.test('trace and untrace', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir());
  t.ok(await run('resource trace vip start /traces'));
  t.match(output(), 'INFO: Trace for vip:start is written to /traces/Thing\nINFO: Trace set\n');
  t.same(
    found(saved(), 'nvpair', { name: 'trace_dir' }).map((pair) => pair.get('value')),
    ['/traces'],
  );
  t.ok(await run('resource untrace vip start'));
  t.same(found(saved(), 'op', { name: 'start' }), []);
  t.ok(await run('resource trace vip'));
  t.same(found(saved(), 'nvpair', { name: 'trace_ra' }).length, 2, 'stop and the monitor');
  t.ok(await run('resource untrace vip'));
  t.same(found(saved(), 'nvpair', { name: 'trace_ra' }), []);
  t.equal(found(saved(), 'op').length, 1, 'the monitor was there before');
});

t.test('a member of a promotable clone is also traced when it is demoted', async (t) => {
  const { run, saved } = clusterBench(t.testdir());
  t.ok(await run('resource trace e'));
  const traced = found(saved(), 'nvpair', { name: 'trace_ra' }).map((pair) => pair.parent?.parent?.get('name'));
  t.same(traced.filter((name) => name !== 'monitor').sort(), ['demote', 'stop']);
});

t.test('a resource command does not commit staged edits', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir());
  const before = saved();
  await run('configure', 'property no-quorum-policy=ignore');
  output();
  t.ok(await run('cd ..', 'resource'), 'leaving commits');
  t.not(saved(), before);
});

t.test('a new primitive gets the advised operations, if enabled', async (t) => {
  const directory = t.testdir();
  installAgent(directory);
  const env = { PATH: process.env['PATH'] ?? '' };
  const plain = clusterBench(directory, { env });
  t.ok(await plain.run('configure primitive new Thing params ip=1 op monitor interval=5 timeout=7'), plain.output());
  const [resource] = found(plain.saved(), 'primitive', { id: 'new' });
  t.same(
    [...(resource?.child('operations')?.elements('op') ?? [])].map((op) => op.flat.slice(0, 6)),
    [['name', 'monitor', 'interval', '5s', 'timeout', '7s']],
  );
  const advised = clusterBench(directory, { env, options: { settings: [['core.has_ra_advised_op', 'yes']] } });
  t.ok(await advised.run('configure primitive new Thing params ip=1', 'configure clone cn new'), advised.output());
  t.same(
    found(advised.saved(), 'op')
      .filter((op) => op.id?.startsWith('new-'))
      .map((op) => [op.get('name'), op.get('interval'), op.get('timeout')]),
    [
      ['monitor', '10s', '20s'],
      ['start', '0s', '20s'],
      ['stop', '0s', '30s'],
      ['promote', '0s', '10s'],
      ['demote', '0s', '10s'],
    ],
  );
  t.same(
    [...meta(advised.saved(), 'cn', 'promotable'), ...meta(advised.saved(), 'cn', 'interleave')],
    ['true', 'true'],
  );
});

t.test('a member of a promotable group is also traced when it is demoted', async (t) => {
  const { run, saved } = clusterBench(t.testdir());
  await run('configure', 'clone gs g meta promotable=true', 'commit force', 'cd ..');
  t.ok(await run('resource trace a'));
  const traced = found(saved(), 'nvpair', { name: 'trace_ra' }).map((pair) => pair.parent?.parent?.get('name'));
  t.same(traced.filter((name) => name !== 'monitor').sort(), ['demote', 'stop']);
});

t.test('words that are meant as a lifetime get a line that works', async (t) => {
  for (const [line, works] of [
    ['ban vip alpha until 18:00', 'ban vip alpha 2h'],
    ['ban vip until 18:00', 'ban vip 2h'],
    ['ban vip 18:00', 'ban vip 2h'],
    ["ban 'v*' g beta 2 hours", "ban 'v*' g beta 2h"],
    ['move vip beta for 30min', 'move vip beta 30min'],
    ['move vip until 18:00 force', 'move vip 2h force'],
  ] as const) {
    const { run, output, saved } = clusterBench(t.testdir());
    t.notOk(await run(`resource ${line}`), line);
    const [error] = output().split('\n');
    t.match(error, 'invalid lifetime', line);
    t.match(error, `\`resource ${works}\``, line);
    t.same(found(saved(), 'rsc_location'), [], line);
    t.ok(await run(`resource ${works}`), works);
  }
});

t.test('a terminal shows when a move ends', async (t) => {
  for (const rows of [40, undefined]) {
    const { run, output } = clusterBench(t.testdir(), rows ? { rows } : {});
    t.ok(await run('resource move vip g beta PT1H'));
    t.equal(output().match(/until: 1970-01-01/g)?.length, rows && 1);
  }
});
