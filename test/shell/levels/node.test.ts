import t from 'tap';
import { clusterBench, found } from './cluster.js';

const attribute = (saved: string, name: string) =>
  found(saved, 'nvpair', { name }).map((pair) => [pair.parent?.parent?.id, pair.get('value')]);

t.test('node commands make the expected changes', async (t) => {
  const cases: [line: string, name: string, result: [string, string][]][] = [
    ['node standby alpha', 'standby', [['1', 'on']]],
    [
      'node standby --all',
      'standby',
      [
        ['1', 'on'],
        ['2', 'on'],
      ],
    ],
    ['node standby alpha reboot', 'standby', [['1', 'on']]],
    ['node maintenance beta', 'maintenance', [['2', 'true']]],
    ['node ready beta', 'maintenance', [['2', 'false']]],
    ['node attribute alpha set rack 5', 'rack', [['1', '5']]],
    ['node attribute alpha delete rack', 'rack', []],
    ['node utilization beta set cpu 8', 'cpu', [['2', '8']]],
  ];
  for (const [line, name, result] of cases) {
    const { run, saved, output } = clusterBench(t.testdir());
    t.ok(await run(line), `${line}: ${output()}`);
    t.same(attribute(saved(), name), result, line);
  }
});

t.test('standby honours its lifetime, and online ends it', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir());
  await run('node standby alpha');
  t.equal(output(), 'INFO: standby node alpha\n');
  await run('node standby alpha reboot');
  const [pair, ...others] = found(saved(), 'nvpair', { name: 'standby' });
  t.same(others, [], 'one takes the place of the other');
  t.equal(pair?.parent?.parent?.name, 'transient_attributes');
  await run('node online alpha');
  t.same(found(saved(), 'nvpair', { name: 'standby' }), [], 'no transient value overrides a later standby');
  await run('node standby alpha', 'node online alpha', 'node standby alpha reboot');
  t.same(
    found(saved(), 'nvpair', { name: 'standby' }).map((each) => each.get('value')),
    ['off', 'on'],
    'the configuration, which needs quorum, stays as it is',
  );
});

t.test('node maintenance replaces resource maintenance if the user agrees', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir(), { options: { force: true } });
  await run('resource maintenance vip', 'node maintenance alpha');
  t.match(output(), "INFO: 'maintenance' attribute already exists in vip. Remove it (y/N)? Y (--force)");
  t.same(attribute(saved(), 'maintenance'), [['1', 'true']]);
});

t.test('nodes are shown', async (t) => {
  const { run, output } = clusterBench(t.testdir());
  t.ok(await run('node show'));
  t.equal(output(), 'alpha(1): member\n\track=4\nbeta(2): member(offline)\n');
  t.ok(await run('node show beta'));
  t.equal(output(), 'beta(2): member(offline)\n');
  t.ok(await run('node attribute alpha show rack'));
  t.equal(output(), 'scope=nodes name=rack value=4\n');
  t.ok(await run('node server'));
  t.equal(output(), 'alpha\nbeta\n');
  const json = clusterBench(t.testdir(), { options: { format: 'json' } });
  await json.run('node show beta');
  t.match(JSON.parse(json.output()).result, [{ name: 'beta', online: false }]);
});

t.test('a node that is down can be deleted', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir());
  t.equal(await run('node delete alpha'), false);
  t.match(output(), 'node alpha is still active');
  t.ok(await run('node delete beta'));
  t.same(
    found(saved(), 'node').map((node) => node.get('uname')),
    ['alpha'],
  );
});

t.test('invalid node commands are reported', async (t) => {
  const cases: [line: string, message: RegExp][] = [
    ['node standby gamma', /^ERROR: Node "gamma" is not in the cluster\n/],
    ['node standby --all alpha', /Should either use --all or specific node\(s\)/],
    ['node maintenance gamma', /Node 'gamma' not found in CIB/],
    ['node fence alpha', /needs a running cluster/],
    ['node clearstate alpha', /confirmation required/],
    ['node attribute alpha set rack', /Missing value argument/],
    ['node attribute', /Expected <node>/],
  ];
  for (const [line, message] of cases) {
    const { run, saved, output } = clusterBench(t.testdir());
    const before = saved();
    t.equal(await run(line), false, line);
    t.match(output(), message, line);
    t.equal(saved(), before, `${line}: the CIB is untouched`);
  }
});

t.test('maintenance and ready change several nodes at once, or none', async (t) => {
  const { run, saved, output } = clusterBench(t.testdir());
  for (const [verb, value] of [
    ['maintenance', 'true'],
    ['ready', 'false'],
  ]) {
    const before = saved();
    t.notOk(await run(`node ${verb} alpha gamma`));
    t.match(output(), 'gamma');
    t.equal(saved(), before);
    t.ok(await run(`node ${verb} alpha BETA alpha`), output());
    t.same(attribute(saved(), 'maintenance'), [
      ['1', value],
      ['2', value],
    ]);
  }
  t.match(saved(), ' epoch="7"');
});
