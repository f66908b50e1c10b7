import t from 'tap';
import { serialize } from '../../../../cib/xml/serialize.js';
import { complete } from '../../../../shell/complete/complete.js';
import type { Bench } from '../../harness.js';
import { clusterBench, found, installAgent } from '../cluster.js';

const directory = t.testdir();
installAgent(directory);

const TEMPLATE = ['rsc_template t Thing ip=1 op monitor interval=10s timeout=20s', 'primitive u @t'];
const MONITORS = ['monitor e 10s', 'monitor e:Promoted 9s'];
const LOCATION = ['location l vip 100: alpha'];
const RULE = ['primitive r Thing params 2: rule #uname eq alpha speed=1 params 1: speed=2'];
const REMOTE = ['primitive far ocf:pacemaker:remote'];

async function configure(setup: readonly string[] = []): Promise<Bench> {
  const on = clusterBench(directory);
  if (!(await on.run('configure', ...setup))) throw new Error(on.output());
  on.output();
  return on;
}

async function flat({ run, stdout }: Bench): Promise<string[]> {
  await run('show flat');
  return stdout().trimEnd().split('\n');
}

/** The lines that a command removes from `show flat` and adds to it, and what it prints. */
const CHANGES: [setup: readonly string[], line: string, changes: string[], printed?: string][] = [
  [[], 'set vip.params.ip 2', ['-vip.params.ip 10.0.0.1', '+vip.params.ip 2']],
  [[], 'set vip.ip=a=b', ['-vip.params.ip 10.0.0.1', '+vip.params.ip "a=b"']],
  [
    MONITORS,
    'set e vip monitor.timeout 5',
    ['-vip.monitor.timeout 20s', '+e.monitor.10s.timeout 5', '+e.monitor.9s.timeout 5', '+vip.monitor.timeout 5'],
    '2 of 2 objects changed\n',
  ],
  [
    MONITORS,
    'set e vip monitor.9s.timeout 5',
    ['+e.monitor.9s.timeout 5'],
    'WARNING: vip is left out: its operations of that name do not fit monitor.9s.timeout\n1 of 2 objects changed\n',
  ],
  [
    [],
    'set type:group target-role Started',
    ['+g.meta.target-role Started'],
    'WARNING: target-role of b is overridden by target-role=Stopped in set b-meta\n1 of 1 object changed\n',
  ],
  [[], 'set vip.speed a=b', ['+vip.params.speed "a=b"']],
  [[], 'set vip speed ""', ['+vip.params.speed ""'], '1 of 1 object changed\n'],
  [[], 'set vip.params.a.b 1', ['+vip.params.a.b 1']],
  [[], 'set g.failure-timeout 10min', ['+g.meta.failure-timeout 10min']],
  [[], 'set c.clone-max 1', ['+c.meta.clone-max 1']],
  [[], 'set vip.utilization.cpu 2', ['+vip.utilization.cpu 2']],
  [[], 'set vip.description "a b"', ['+vip.@description "a b"']],
  [
    [],
    'set g.target-role Started',
    ['-b.meta.target-role Stopped', '+b.meta.target-role Started'],
    'INFO: g has no target-role; changed that of its member b\n',
  ],
  [[], 'set vip.monitor.enabled no', ['+vip.monitor.enabled false']],
  [[], 'set vip.monitor.OCF_CHECK_LEVEL 10', ['+vip.monitor.params.OCF_CHECK_LEVEL 10']],
  [
    [],
    'set a.start.timeout=60s a.start.on-fail=block',
    ['+a.start.interval 0s', '+a.start.timeout 60s', '+a.start.on-fail block'],
  ],
  [[], 'set a.monitor.interval=5s a.monitor.timeout=9s', ['+a.monitor.interval 5s', '+a.monitor.timeout 9s']],
  [
    [],
    'set a.monitor.timeout 9s',
    ['+a.monitor.interval 10s', '+a.monitor.timeout 9s'],
    'INFO: added a monitor with interval 10s to a\n',
  ],
  [MONITORS, 'set e.monitor.9.timeout 5s', ['+e.monitor.9s.timeout 5s']],
  [MONITORS, 'set e.monitor.promoted.timeout 5s', ['+e.monitor.9s.timeout 5s']],
  [[], 'unset vip.monitor.timeout', ['-vip.monitor.timeout 20s']],
  [[], 'unset vip.monitor', ['-vip.monitor.interval 10s', '-vip.monitor.timeout 20s']],
  [[], 'unset vip.ip b.meta.target-role', ['-b.meta.target-role Stopped', '-vip.params.ip 10.0.0.1']],
  [[], 'unset vip.params.ipp', [], 'WARNING: vip.params.ipp is not set (did you mean vip.params.ip?)\n'],
  [LOCATION, 'set l.score -inf', ['-l.score 100', '+l.score -INFINITY']],
  [['location l vip rule 5: defined rack'], 'set l.score 6', ['-l.l-rule.score 5', '+l.l-rule.score 6']],
  [['order o vip g'], 'set o.kind optional', ['+o.kind Optional']],
  [[], 'set beta.rack 5', ['+beta.attributes.rack 5']],
  [[], 'set BETA.standby on', ['+beta.attributes.standby on']],
  [[], 'set alpha.utilization.cpu 4', ['+alpha.utilization.cpu 4']],
  [REMOTE, 'set far.attributes.rack 1', ['+node:far.@type remote', '+node:far.attributes.rack 1']],
  [[], 'set stonith-enabled false', ['+property.stonith-enabled false']],
  [['property stonith-enabled=false'], 'unset fencing-enabled', ['-property.stonith-enabled false']],
  [[], 'set rsc_defaults.resource-stickiness 1', ['+rsc_defaults.resource-stickiness 1']],
  [[], 'set op_defaults.timeout=1min', ['+op_defaults.timeout 1min']],
  [TEMPLATE, 'set u.ip 2', ['+u.params.ip 2']],
  [TEMPLATE, 'set u.monitor.timeout 5s', ['+u.monitor.interval 10s', '+u.monitor.timeout 5s']],
  [
    ['primitive s Thing params @vip-params-ip'],
    'unset vip.ip',
    ['-vip.params.ip 10.0.0.1', '+s.params.ip 10.0.0.1'],
    'INFO: s now has its own copy of vip-params-ip\n',
  ],
  [
    RULE,
    'set r.params.speed 3',
    ['-r.params.speed 2', '+r.params.speed 3'],
    'WARNING: speed of r is overridden by speed in set r-instance_attributes whenever its rule applies\n',
  ],
  [['primitive vip.2 Thing'], 'set vip.2.ip 2', ['+vip.2.params.ip 2']],
  [['primitive s Thing password=old'], 'set s.password ******', []],
  [[], 'set tag:both meta.priority 5', ['+vip.meta.priority 5', '+c.meta.priority 5'], '2 of 2 objects changed\n'],
  [[], 'set type:clone promotable=true', ['+c.meta.promotable true'], '1 of 2 objects changed\n'],
  [[], 'unset type:primitive meta.target-role', ['-b.meta.target-role Stopped'], '1 of 5 objects changed\n'],
  [
    [],
    "set //group/primitive[@id = 'a' or @id='b'] params.speed 5",
    ['+a.params.speed 5', '+b.params.speed 5'],
    '2 of 2 objects changed\n',
  ],
  [
    MONITORS,
    "set //op[@interval='10s'] on-fail block",
    ['+e.monitor.10s.on-fail block', '+vip.monitor.on-fail block'],
    '2 of 2 objects changed\n',
  ],
  [
    [],
    "xpath add //primitive[@id='vip']/operations <op name='stop' interval=\"0\"/>",
    ['+vip.stop.interval 0'],
    '1 match\n',
  ],
  [
    [],
    `xpath add //clone/primitive "<utilization><nvpair name='cpu' value='1'/></utilization>"`,
    ['+d.utilization.cpu 1', '+e.utilization.cpu 1'],
    '2 matches\n',
  ],
];

t.test('a command changes the values that it names, and can be undone', async (t) => {
  for (const [setup, line, changes, printed = ''] of CHANGES) {
    const on = await configure(setup);
    const before = await flat(on);
    t.same([await on.run(line), on.output()], [true, printed], line);
    const after = await flat(on);
    const only = (mark: string, lines: string[], others: string[]) =>
      lines.flatMap((each) => (others.includes(each) ? [] : mark + each));
    t.same([...only('-', before, after), ...only('+', after, before)].sort(), [...changes].sort(), line);
    if (changes.length === 0) continue;
    await on.run('undo');
    on.output();
    t.same(await flat(on), before, `undo ${line}`);
    t.ok(await on.run('redo', 'commit force'), `commit ${line}`);
  }
});

const REFUSED: [setup: readonly string[], line: string, error: string][] = [
  [[], 'set vip.foo 1', 'name its set: `set vip.params.foo 1` or `set vip.meta.foo 1`'],
  [[], 'set vip.password abc', '`set vip.params.password VALUE`'],
  [[], 'set vip.timeout 9s', 'did you mean `set vip.monitor.timeout 9s`?'],
  [[], 'set vip.sped 1', 'did you mean `set vip.params.speed 1`?'],
  [[], 'set vip.parms.ip 1', 'did you mean `set vip.params.ip 1`?'],
  [[], 'set vip.strat.timeout 1', 'did you mean start.NAME?'],
  [[], 'set vip.type x', 'did you mean `set vip.@type x`?'],
  [[], 'set g.speed 1', 'did you mean `set a.params.speed 1` or `set b.params.speed 1`?'],
  [[], 'set target-role Stopped', 'for all resources use `set rsc_defaults.target-role Stopped`'],
  [[], 'set stonith-enable false', 'did you mean `set property.stonith-enabled false`?'],
  [[], 'set vip.ip', 'Expected a value after vip.ip'],
  [[], 'set vip.ip a b', 'quote a value that has spaces'],
  [[], 'set vip.monitor 5s', 'add an option, such as .timeout'],
  [[], 'set vip.monitor.5x.timeout 1', "invalid interval '5x'"],
  [MONITORS, 'set e.monitor.timeout 5s', 'use `set e.monitor.10s.timeout 5s` or `set e.monitor.9s.timeout 5s`'],
  [RULE, 'set r.speed 3', 'use `set r.params.speed 3` or `set r.r-instance_attributes.speed 3`'],
  [[], 'set vip.params.password ******', 'placeholder of a hidden value'],
  [LOCATION, 'set l.scor 1', 'did you mean `set l.score 1`?'],
  [LOCATION, 'set related:vip meta.priority 1', 'Invalid path: "both.meta.priority"'],
  [[], 'set type:bundle meta.priority 1', 'type:bundle selects no object'],
  [[], 'set //nvpair value 1', 'use `xpath set`'],
  [[], 'unset vip.monitor.interval', '`unset vip.monitor` removes the operation'],
  [[], 'unset vip.ip --dyr', 'Unknown option --dyr'],
  [TEMPLATE, 'unset u.ip', 'u.params.ip comes from t'],
  [TEMPLATE, 'unset u.monitor', 'u.monitor comes from t'],
  [[], "xpath add //primitive <op name='stop' interval='0'/>", "vip: invalid element 'op'"],
  [[], "xpath add //operations <op name='stop'/>", 'vip: interval of stop is missing'],
  [[], "xpath add //primitive <utilization id='u'/>", 'the id u is already used'],
];

t.test('an error gives the next step, and changes nothing', async (t) => {
  for (const [setup, line, error] of REFUSED) {
    const on = await configure(setup);
    const before = await flat(on);
    t.match([await on.run(line), on.output()], [false, error], line);
    t.same(await flat(on), before, line);
  }
});

t.test('a new property goes into the main set', async (t) => {
  const { run, saved } = await configure(['property agent-state: position=1', 'set batch-limit 5']);
  await run('commit force');
  t.equal(found(saved(), 'nvpair', { name: 'batch-limit' })[0]?.parent?.id, 'cib-bootstrap-options');
});

t.test('show flat', async (t) => {
  const { run, output, session } = await configure(['primitive s Thing password=x ip="a \\"b"']);
  await run('show flat s');
  t.match(output(), /^s\.params\.password "\*{6}"\ns\.params\.ip "a \\"b"\n/m);
  await run('primitive flat Thing op monitor interval=5s', 'show flat');
  t.equal(output(), 'primitive flat Thing \\\n\top monitor interval=5s\n', 'an object of that name');
  const json = clusterBench(directory, { options: { format: 'json' } });
  await json.run('configure show flat alpha');
  t.same(JSON.parse(json.stdout()).result, {
    values: [{ path: 'alpha.attributes.rack', value: '4', id: '1', kind: 'node' }],
  });
  t.ok(session.openWorkspace?.find('flat'));
});

const OFFERS: [line: string, offered: string[]][] = [
  ['set vi', ['vip.']],
  ['set vip.pa', ['vip.params.']],
  ['set vip.i', ['vip.ip: = 10.0.0.1']],
  ['set vip.params.', ['vip.params.ip: = 10.0.0.1', 'vip.params.speed: Speed']],
  ['set vip.sp', ['vip.speed: Speed']],
  ['set vip.start.t', ['vip.start.timeout: operation timeout']],
  ['set vip.start.timeout ', ['20s: advised']],
  ['set vip.meta.is-managed ', ['false', 'true: default']],
  ['set vip.is-managed=t', ['vip.is-managed=true: default']],
  ['set l.node ', ['alpha', 'beta']],
  ['set no-quorum-policy fr', ['freeze']],
  ['set type:primitive params.s', ['params.speed: Speed']],
  ['unset vip.params.', ['vip.params.ip: = 10.0.0.1']],
];

t.test('Tab offers the names that are set, those that could be, and values', async (t) => {
  const { session } = await configure(LOCATION);
  for (const [line, offered] of OFFERS) {
    const { candidates } = await complete(session, line);
    t.same(
      candidates.map(({ text, about, open }) => (about && !open ? `${text}: ${about}` : text)),
      offered,
      line,
    );
  }
});

t.test('a line of show flat restores its value, also with line breaks and backslashes', async (t) => {
  const { run, stdout, session } = await configure();
  const stored = async () =>
    found(serialize((await session.workspace()).cib), 'nvpair', { name: 'speed' })[0]?.get('value');
  for (const value of ['a\nb', 'it\'s\r\n\\n "x" \\x27\\', 'C:\\new', "$'a\\nb'"]) {
    await run(`set vip.params.speed "${value.replace(/["\\]/g, '\\$&')}"`, 'show flat vip');
    const line =
      stdout()
        .split('\n')
        .find((each) => each.startsWith('vip.params.speed ')) ?? '';
    for (const words of [line, line.replace(' ', '='), `//primitive[@id='vip'] ${line.slice('vip.'.length)}`]) {
      t.ok(await run('unset vip.params.speed', `set ${words}`));
      t.equal(await stored(), value, words);
    }
  }
});
