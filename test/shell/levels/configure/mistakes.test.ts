import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runScript } from '../../../../shell/batch.js';
import type { BenchOptions } from '../../harness.js';
import { CLUSTER, clusterBench, installAgent } from '../cluster.js';

const directory = t.testdir();
installAgent(directory);
const SETTINGS = [
  ['path.cache', directory],
  ['core.safe_operations', 'no'],
] as const;
const WITH_AGENTS = { options: { settings: SETTINGS } } as const;

/** In `configure`, as at the prompt. */
async function atPrompt(options: BenchOptions = {}) {
  const on = clusterBench(directory, { ...WITH_AGENTS, ...options });
  on.session.prompter = async () => 'n';
  await on.run('configure');
  return on;
}

const REFUSED: [line: string, error: string][] = [
  ['primitive x Thnig', 'ocf:heartbeat:Thnig: no such resource agent (did you mean ocf:heartbeat:Thing?)'],
  ['primitive x ocf:hartbeat:thing', 'ocf:hartbeat:thing: no such resource agent (did you mean ocf:heartbeat:Thing?)'],
  ['primitive x lsb:thong', 'lsb:thong: no such resource agent'],
  ['primitive x Unheard0f', 'ocf:heartbeat:Unheard0f: no such resource agent'],
  ['primitive x Thing ipp=1', 'x: parameter "ipp" is not known (did you mean ip?)'],
  ['primitive x Thing parms ip=1', 'x: parameter "parms" is not known (did you mean params?)'],
  [
    'primitive x Thing priority=1',
    'x: parameter "priority" is not known (it is a meta attribute: put it after `meta`)',
  ],
  ['primitive x Thing op monitr', "x: Action 'monitr' not found in Resource Agent meta-data (did you mean monitor?)"],
  ['primitive x Thing op monitor timout=30', "x: unknown option 'timout' of monitor (did you mean timeout?)"],
  [
    'primitive x Thing op monitor interval=5s role=Started op monitor interval=5s role=Stopped',
    'x: interval in monitor must be unique (use a different one for each monitor, even if their roles differ)',
  ],
  ['primitive x Thing meta is-manged=no', "x: unknown attribute 'is-manged' (did you mean is-managed?)"],
  ['primitive x Thing meta target-role=Stoped', "x: invalid value 'Stoped' for target-role (did you mean Stopped?)"],
  ['monitor a 5x', 'a: interval of monitor is not a valid duration: 5x (expected a time such as 30s, 5min or 1h)'],
  ['set vip.monitor.enabled ture', "vip: invalid value 'ture' for enabled of monitor: expected one of true, false"],
  ['property batch-limt=1', "cib-bootstrap-options: unknown attribute 'batch-limt' (did you mean batch-limit?)"],
  ['property enable-acl=ture', "cib-bootstrap-options: invalid value 'ture' for enable-acl (did you mean true?)"],
  [
    'property stonith-enabled=false default-resource-stickiness=100',
    'cib-bootstrap-options: default-resource-stickiness=100 is retired; use `rsc_defaults resource-stickiness=100`',
  ],
];

t.test('a statement with a mistake is not staged, unless it is redone', async (t) => {
  for (const [line, error] of REFUSED) {
    const { run, output, session } = await atPrompt();
    t.equal(await run(line), false, line);
    t.equal(output(), `ERROR: ${error}\nINFO: the line was not staged; \`redo\` stages it anyway\n`);
    t.equal(session.openWorkspace?.isChanged, false);
    t.ok(await run('redo'));
    t.equal(session.openWorkspace?.steps, 1);
  }
});

const STAGED: [line: string, printed: string][] = [
  ['primitive x @later', 'WARNING: later: no such resource template\n'],
  ['tag t later', 'WARNING: t: object later does not exist\n'],
  ['location l vip 10: bta', 'WARNING: l: referenced node bta does not exist (did you mean beta?)\n'],
  ['primitive x Thing', 'WARNING: x: required parameter "ip" not defined\n'],
  ['property my-own=1', "WARNING: cib-bootstrap-options: unknown attribute 'my-own'\n"],
  ['primitive x Thing ip=2 meta target-role=Master op monitor OCF_CHECK_LEVEL=10', ''],
  ['node 3: standby', ''],
  // It lacks a required parameter, but did so before.
  ['monitor a 10s', ''],
];

t.test('an incomplete statement is staged if a later line can complete it', async (t) => {
  for (const [line, printed] of STAGED) {
    const { run, output, session } = await atPrompt();
    t.same([await run(line), output(), session.openWorkspace?.steps], [true, printed, 1], line);
  }
});

t.test('a score without its colon', async (t) => {
  const { run, output } = await atPrompt();
  const lines: [line: string, meant: string][] = [
    ['location l vip 100 alpha', '100:'],
    ['location l vip -inf:alpha', '-inf: alpha'],
    ['location l vip rule 50 #uname eq alpha', '50:'],
    ['colocation k inf vip g', 'inf:'],
    ['order o 0 vip g', '0:'],
  ];
  for (const [line, meant] of lines) t.match([await run(line), output()], [false, `(did you mean '${meant}'?)`], line);
  t.ok(await run('location l vip rule 50 eq alpha'), 'an attribute may be named so');
});

t.test('a retired property gets one line', async (t) => {
  const old = clusterBench(directory, WITH_AGENTS);
  t.equal(await old.run('configure property stonith-enabled=false default-action-timeout=60'), false);
  t.same(old.output().match(/.*(timeout|stonith).*/g), [
    'ERROR: cib-bootstrap-options: default-action-timeout=60 is retired; use `op_defaults timeout=60`',
  ]);
  const { run, output } = await atPrompt({ cib: CLUSTER.replace('pacemaker-3.9', 'pacemaker-4.0') });
  t.ok(await run('property crmd-transition-delay=5s'));
  t.equal(output(), 'WARNING: crmd-transition-delay=5s is retired; using transition-delay=5s\n');
  t.equal(await run('property no_quorum_policy=stop'), false);
  t.match(output(), 'it is retired; use `property no-quorum-policy=stop`');
});

t.test('a script is warned at the line, and its commit decides', async (t) => {
  const script = async (...lines: string[]) => {
    const on = clusterBench(directory, WITH_AGENTS);
    writeFileSync(join(directory, 'script'), ['configure', 'property stonith-enabled=false', ...lines].join('\n'));
    return [await runScript(on.session, join(directory, 'script')), on.output()];
  };
  t.match(await script('primitive x Thing ip=2 sped=1', 'commit force'), [0, /^WARNING: 3: x: parameter "sped"/]);
  t.match(await script('primitive x Thing ip=2 sped=1', 'commit'), [1, /\nERROR: 4: x: .*did you mean speed/]);
  t.same(await script('primitive x @t', 'tag all y', 'rsc_template t Thing ip=2', 'primitive y Thing ip=3'), [0, '']);
  t.match(await script('status'), [1, 'No such command at this level']);
});

t.test('a warning about many objects is printed once', async (t) => {
  const monitors = ['a', 'b', 'd'].map((id) => `monitor ${id} 10s:20s`);
  const { run, output } = await atPrompt();
  await run(...monitors);
  output();
  await run('xpath set //op timeout=5s');
  t.match(output(), /^4 matches\nWARNING: a, b, d, vip: specified timeout 5s for monitor [^\n]*\n$/);
  await run('commit force');
  t.equal(output().match(/specified timeout/g)?.length, 1, 'also by the commit');
});

t.test('a former property name gets a warning where the new one works', async (t) => {
  const printed = async (version: string, ...lines: string[]): Promise<string> => {
    const { run, output } = clusterBench(directory);
    await run(`configure property dc-version=${version} stonith-enabled=false`);
    output();
    t.ok(await run(...lines));
    return output();
  };
  t.equal(
    await printed('3.0.2-x', 'configure property stonith-timeout=90s'),
    'WARNING: property stonith-timeout is deprecated: use fencing-timeout instead\n',
  );
  t.equal(await printed('2.1.5-x', 'configure property stonith-timeout=90s'), '');
  t.equal(await printed('3.0.2-x', 'configure set stonith-enabled no', 'configure set fencing-timeout 9s'), '');
});

t.test('a remote connection in a group gets a warning', async (t) => {
  const { run, output } = clusterBench(directory);
  await run('configure', 'property stonith-enabled=false', 'primitive far ocf:pacemaker:remote');
  t.ok(await run('group h vip far', 'commit'));
  t.match(output(), 'WARNING: h: the remote connection far should not be in a group');
});

t.test('verify lists the primitives without a monitor', async (t) => {
  const { run, output } = clusterBench(t.testdir());
  t.ok(await run('configure', 'property stonith-enabled=false', 'monitor a 10s', 'verify'));
  t.match(output(), /^INFO: b, d, e have no monitor, .*`crm configure monitor b 30s` \[resource-unmonitored\]$/m);
});

t.test('a terminal gets a diff from `show changed`, and before the question at exit', async (t) => {
  const diff = '~ primitive vip\n    - params ip=10.0.0.1\n    + params ip=2\n';
  const { run, output } = clusterBench(directory, { rows: 24, answers: [false] });
  await run('configure', 'set vip.ip 2', 'show changed');
  t.equal(output(), diff);
  await run('up');
  t.match(output(), `${diff}There are changes pending`);
  const piped = clusterBench(directory);
  await piped.run('configure', 'set vip.ip 2', 'show changed');
  t.match(piped.output(), /^primitive vip Thing/);
});
