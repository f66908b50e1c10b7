import t, { type Test } from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { routeOf } from '../../../../shell/terminal/route.js';
import type { Bench } from '../../harness.js';
import { clusterBench, installAgent } from '../cluster.js';

async function configuring(t: Test, setup: string): Promise<Bench> {
  const directory = t.testdir();
  installAgent(directory);
  const on = clusterBench(directory, {
    options: {
      force: true,
      settings: [
        ['core.ignore_missing_metadata', 'yes'],
        ['core.safe_operations', 'no'],
      ],
    },
  });
  for (const line of ['configure', ...setup.split('; ')]) t.ok(await on.run(line), `${line}: ${on.output()}`);
  return on;
}

async function statements({ run, output }: Bench): Promise<string[]> {
  await run('show');
  return output()
    .replace(/ \\\n\s+/g, ' ')
    .split('\n');
}

const guard = (id: string): string =>
  `+location ${id}-unfinished ${id} resource-discovery=never rule -inf: defined #uname`;
const H = ['+primitive h-a Thing', '+primitive h-b Thing', '+group h h-a h-b', guard('h')];
const NO_G = ['-primitive a Thing', '-primitive b Thing meta target-role=Stopped', '-group g a b'];
const DEVICES = 'primitive f1 stonith:fence_x; primitive f2 stonith:fence_x';
const LEVELS = `${DEVICES}; fencing_topology alpha: f1`;

/** A command without changes must fail. */
const EDITS: readonly (readonly [setup: string, line: string, changes: readonly string[], prints?: RegExp])[] = [
  ['order g-late Mandatory: vip g', 'copy g h', [...H, '+order h-late Mandatory: vip h']],
  ['order o Mandatory: g vip; location cli-prefer-g g inf: beta', 'copy g h', H, /o is not copied/],
  ['order o Mandatory: vip g c', 'copy g h', [...H, '+order h-o Mandatory: vip h'], /leaves out c/],
  ['colocation o inf: ( g vip ) c', 'copy g h', [...H, '+colocation h-o inf: h c']],
  ['tag t g vip; order o Mandatory: c t', 'copy g h', [...H, '+order h-o Mandatory: c h'], /not added to t/],
  ['location l /^g/ 5: beta; location all /./ 1: beta', 'copy g h', [...H, '+location h-l h 5: beta']],
  ['location l g 5: beta; tag h-l vip', 'copy g h', [...H, '+location h-l-0 h 5: beta']],
  ['rename c d-clone', 'copy d-clone x-clone', ['+primitive x Thing', '+clone x-clone x', guard('x-clone')]],
  [
    'set d.params.speed lrm://',
    'copy d x',
    ['+primitive x Thing params speed="lrm://"', guard('x')],
    /cibsecret.* x speed/,
  ],
  ['set a.meta.remote-node a-vm', 'copy a x', ['+primitive x Thing meta remote-node=x-vm', guard('x')]],
  [
    'location l a resource-discovery=exclusive 1: beta',
    'copy a x',
    ['+primitive x Thing meta is-managed=false', '+location x-l x resource-discovery=exclusive 1: beta', guard('x')],
  ],
  [
    'primitive g-db Thing; order g-after-g-db g-db g',
    'copy g h',
    [...H, '+order h-after-g-db g-db h'],
    /links shared with the original: g-db \(in h-after-g-db\)/,
  ],
  [
    'primitive g-db Thing; order g-after-g-db g-db g',
    'rename -r g h',
    ['-group g a b', '+group h a b', '-order g-after-g-db g-db g', '+order h-after-g-db g-db h'],
  ],
  [
    'primitive f-beta stonith:fence_x params pcmk_host_list=beta',
    'copy f-beta f-alpha f-alpha.params.pcmk_host_list=alpha',
    ['+primitive f-alpha stonith:fence_x params pcmk_host_list=alpha', guard('f-alpha')],
    /^(?!.*shared with)/s,
  ],
  [
    'primitive f-beta stonith:fence_x params pcmk_host_list=beta; location f-beta-not-on-beta f-beta -inf: beta',
    'copy f-beta f-alpha',
    [
      '+primitive f-alpha stonith:fence_x params pcmk_host_list=beta',
      '+location f-alpha-not-on-beta f-alpha -inf: beta',
      guard('f-alpha'),
    ],
    /WARNING: f-alpha still has the target of f-beta: f-alpha.params.pcmk_host_list=beta.*node beta \(in f-alpha, f-alpha-not/s,
  ],
  [
    'rsc_template t Thing params speed=5; primitive w @t params password=MadeUp1',
    'copy w x',
    ['+primitive x @t params password="******"', guard('x')],
    /values shared with w: x.params.password=\*+, x.params.speed=5\n.*original: t \(in x\)/s,
  ],
  [
    'primitive far ocf:pacemaker:remote; location l vip -inf: far',
    'copy far x',
    ['+primitive x ocf:pacemaker:remote', guard('x')],
    /name the node far, but not its copy: l/,
  ],
  ['order g-after-d d g', 'copy g h d x', [...H, '+primitive x Thing', guard('x'), '+order h-after-x x h']],
  [
    'order o d vip g c',
    'copy g h d x',
    [...H, '+primitive x Thing', guard('x'), '+order h-o x h', '+order h-o-0 vip h'],
    /leaves out c\n/,
  ],
  [
    'order o Mandatory: vip g c',
    'copy g h d x',
    [...H, '+primitive x Thing', guard('x'), '+order h-o Mandatory: vip h'],
    /leaves out c\n/,
  ],
  ['', 'copy g h a x', [], /cannot copy a twice/],
  ['', 'copy g h d h', [], /h is already in use/],
  ['tag h-a vip', 'copy g h', [], /h-a is already in use/],
  ['', 'copy g h h-a.nonsense=1', [], /not found/],
  ['', 'copy vip x vip.ip=1', [], /starts with one of x/],
  ['', 'copy both x', [], /both is a tag.*name one of vip, c/],
  ['order o Mandatory: vip g', 'delete -r g a', [...NO_G, '-order o Mandatory: vip g']],
  ['clone k g; tag t k', 'delete --recursive t', [...NO_G, '-clone k g', '-tag t k']],
  ['', 'delete g', ['-group g a b']],
  ['', 'delete -r a* b*[!h] [b]', NO_G],
  [
    'rsc_template g-base Thing; order g-chain vip g c p',
    'delete -r g*',
    [...NO_G, '-order g-chain vip g c p', '+order g-chain vip c p'],
  ],
  ['tag t vip', 'delete t g*', ['-tag t vip'], /needs --recursive/],
  ['copy g h', 'delete h', [], /h-unfinished/],
  ['copy g h', 'modgroup h remove h-a', [], /h-unfinished/],
  ['copy g h', 'modgroup h add vip', [], /h-unfinished/],
  ['copy a x', 'group k vip x', [], /x is an unfinished copy/],
  ['copy g h', 'filter "sed s/h-a//" h', [], /h-unfinished/],
  ['copy g h', 'filter "sed s/h-a/vip/" h', [], /h-unfinished/],
  ['copy g h', 'delete h-b', ['-primitive h-b Thing', '-group h h-a h-b', '+group h h-a']],
  ['copy g h', 'delete -r h', H.map((line) => line.replace('+', '-'))],
  ['copy a x', 'rename -r x y', ['-primitive x Thing', guard('x').replace('+', '-'), '+primitive y Thing', guard('y')]],
  ['order o g ( vip c )', 'delete -r g*', [...NO_G, '-order o g ( vip c )']],
  ['colocation o inf: ( vip c ) g', 'delete -r [gab]', [...NO_G, '-colocation o inf: ( vip c ) g']],
  [
    'order o Serialize: g ( vip c )',
    'delete -r g',
    [...NO_G, '-order o Serialize: g ( vip c )', '+order o Serialize: ( vip c )'],
  ],
  ['copy a x', 'modgroup g add x', [], /x-unfinished/],
  ['location l g 5: beta', 'copy a x', ['+primitive x Thing', guard('x')], /constraints of g are not copied: l/],
  ['tag t g; order o c t; order own vip g', 'filter "sed /^order/d" related:g', ['-order own vip g']],
  ['', 'modgroup both add g before c', ['-tag both vip c', '+tag both vip g c']],
  ['', 'modgroup g add b before a', ['-group g a b', '+group g b a']],
  ['modgroup g add vip', 'modgroup g add a after b', ['-group g a b vip', '+group g b a vip']],
  ['', 'modgroup g add a after a', [], /relative to itself/],
  ['', 'modgroup g add a', [], /`after` or `before`/],
  ['group h vip', 'modgroup h add a', [], /`modgroup g remove a`/],
  ['group h vip', 'modgroup g add vip', [], /`delete h`/],
  ['order o vip c p g', 'modgroup o add vip after p', ['-order o vip c p g', '+order o c p vip g']],
  ['order o ( vip c ) g', 'modgroup o add g after c', [], /already a member/],
  ['', 'modgroup both remove c', ['-tag both vip c', '+tag both vip']],
  ['tag t g', 'modgroup t remove g', [], /delete t/],
  ['order o ( vip c ) g', 'modgroup o add p after c', ['-order o ( vip c ) g', '+order o ( vip c p ) g']],
  ['order o ( vip c ) g', 'modgroup o add p', [], /several sets/],
  ['order o vip c p g', 'modgroup o remove c', ['-order o vip c p g', '+order o vip p g']],
  [DEVICES, 'modgroup fencing_topology add alpha f1,f2', ['+fencing_topology alpha: f1,f2']],
  [
    LEVELS,
    'modgroup fencing_topology add alpha: f2 before f1',
    ['-fencing_topology alpha: f1', '+fencing_topology alpha: f2 f1'],
  ],
  [LEVELS, 'modgroup fencing_topology remove alpha: f1', ['-fencing_topology alpha: f1']],
  [
    `${LEVELS} f2`,
    'modgroup fencing_topology remove alpha: f1',
    ['-fencing_topology alpha: f1 f2', '+fencing_topology alpha: f2'],
  ],
  ['order o g both', 'modgroup both remove c', ['-tag both vip c', '+tag both vip'], /c is no longer constrained by o/],
  ['order o vip g', 'modgroup o add c after vip', ['-order o vip g', '+order o vip c g']],
  ['order o vip:stop g', 'modgroup o add c', ['-order o vip:stop g', '+order o vip:stop g:stop c:stop']],
  ['order o both g', 'modgroup o add p', [], /edit o/],
  ['order o p:promote g:start', 'modgroup o add c', [], /edit o/],
  [
    'primitive w-ip Thing; primitive www Thing; group w w-ip www; order w-late vip w; order w-not vip g',
    'rename --recursive w z',
    [
      '-primitive w-ip Thing',
      '-group w w-ip www',
      '-order w-late vip w',
      '+primitive z-ip Thing',
      '+group z z-ip www',
      '+order z-late vip z',
    ],
  ],
  [
    'location cli-prefer-g g inf: beta',
    'rename -r g h',
    ['-group g a b', '+group h a b', '-location cli-prefer-g g inf: beta', '+location cli-prefer-h h inf: beta'],
  ],
  ['order g-o vip g; order h-o vip c', 'rename g h -r', [], /h-o: id is already in use/],
  [LEVELS, 'modgroup fencing_topology add alpha: vip', [], /not a fence device/],
  [LEVELS, 'modgroup fencing_topology add gamma: f1', [], /invalid target/],
];

for (const [setup, line, changes, prints = /^/] of EDITS) {
  t.test(`${setup}: ${line}`, async (t) => {
    const on = await configuring(t, `${setup}; commit`);
    const before = await statements(on);
    t.equal(await on.run(line), changes.length > 0);
    t.match(on.output(), prints);
    t.ok(await on.run('commit'), on.output());
    const after = await statements(on);
    const only = (mark: string, these: string[], others: string[]): string[] =>
      these.flatMap((each) => (others.includes(each) ? [] : mark + each));
    t.same([...only('-', before, after), ...only('+', after, before)].sort(), changes.toSorted());
  });
}

for (const id of ['vip', 'g', 'p', 'box']) {
  t.test(`a copy of ${id} is neither probed nor started until it is released`, async (t) => {
    const bundle = 'primitive in Thing; bundle box docker image=i network ip-range-start=10.1.1.1 primitive in';
    const { run, saved } = await configuring(t, `${bundle}; property stonith-enabled=false; copy ${id} new; commit`);
    const tasks = (): string[] =>
      [...schedule(parseXml(saved()), { now: 1_000_000 }).actions]
        .filter(
          ({ resource, node, optional, runnable }) => resource?.id.startsWith('new') && node && runnable && !optional,
        )
        .map(({ task }) => task);
    t.same(tasks(), []);
    t.ok(await run('delete new-unfinished', 'commit'));
    t.match(tasks().join(), /start/);
  });
}

for (const word of ['g', 't', 'tag:t', 'g*']) {
  t.test(`${word} selects the members of g`, async (t) => {
    const { run, output } = await configuring(t, 'tag t g; location g-home g 1: beta; up');
    for (const [line, prints] of [
      [`configure set ${word} stop.timeout 90s`, /2 of 2 objects changed/],
      [`configure show flat ${word}`, /a.stop.timeout 90s.*b.stop.timeout 90s/s],
      [`configure default-timeouts ${word}`, /^/],
      [`get resources ${word}`, /^a\t.*\nb\t.*\n$/],
      [`expect ${word} stopped`, /^$/],
      [`resource locate ${word}`, /g is NOT running/],
      [`resource stop ${word}`, /^/],
    ] as const) {
      t.ok(await run(line), line);
      t.match(output(), prints, line);
    }
    t.notOk(await run('expect both started'), 'only one resource of the tag runs');
  });
}

t.test('the prompt routes get and copy', async (t) => {
  const { session } = await configuring(t, '');
  t.equal((await routeOf(session, 'get failures')).depth, 1);
  t.equal((await routeOf(session, 'get stonith-enabled')).depth, 2);
  t.equal((await routeOf(session.fork(), 'copy /etc/hosts')).inferred, undefined, 'it acts on hosts');
});

t.test('a staged copy is protected, also after its release is undone', async (t) => {
  const { run } = await configuring(t, 'tag t vip; copy a x');
  t.notOk(await run('group k vip x'));
  t.ok(await run('delete x-unfinished', 'group k vip x', 'undo', 'undo'));
  t.notOk(await run('group k vip x'));
});

/** The commands that a message recommends. */
const adviceIn = (text: string): string[] => text.split('`').filter((_, at) => at % 2 === 1);

t.test('deleting a device keeps the indexes of later levels, and says how to renumber them', async (t) => {
  const on = await configuring(t, `${LEVELS} f2 beta: f2; commit`);
  await on.run('delete f1', 'commit');
  t.match(on.saved(), /index="2"/);
  t.ok(await on.run(...adviceIn(on.output()), 'commit'), on.output());
  t.ok((await statements(on)).includes('fencing_topology f2'));
});

t.test("unset says how to get the template's value back", async (t) => {
  const template = 'rsc_template base Thing op monitor interval=15s timeout=30s';
  const on = await configuring(t, `${template}; primitive x @base; set x.monitor.timeout 77s; commit`);
  await on.run('unset x.monitor.timeout');
  const warning = on.output();
  t.match(warning, /WARNING: .*template base/);
  t.ok(await on.run(...adviceIn(warning)), on.output());
  t.ok((await statements(on)).includes('primitive x @base'));
});

t.test('a diff shows the pattern that a rename rewrote', async (t) => {
  const { run, output } = await configuring(t, 'location l /^(g|c)$/ 5: beta; order o vip g; commit; rename g h');
  await run('diff');
  t.same(output().match(/^~ \w+ \w+/gm), ['~ group h', '~ location l']);
});
