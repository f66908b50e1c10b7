import { writeFileSync } from 'node:fs';
import t from 'tap';
import { complete } from '../../../shell/complete/complete.js';
import { withScriptLevel } from '../../../shell/terminal/repl.js';
import { meta, nvpairs, pairs, primitive } from '../../harness/cib.js';
import { onlineCib } from '../../harness/stepped-cluster.js';
import { bench } from '../harness.js';

/** A Monday. */
const now = new Date(2024, 0, 1, 12).getTime();

const cib = onlineCib({
  resources: `<template id="base" class="ocf" provider="pacemaker" type="Dummy">
      <operations><op id="check" name="monitor" interval="10s"/></operations></template>
    <group id="web">${meta('web', { priority: 5 })}${primitive('vip')}<primitive id="site" template="base">
      ${pairs('instance_attributes', 'own', { passwd: 'hunter2', fake: 'pg://me:hunter2@db/x' })}
      <meta_attributes id="weekend"><rule id="days" score="0"><date_expression id="when" operation="date_spec">
        <date_spec id="spec" weekdays="6-7"/></date_expression></rule>${nvpairs('weekend', { 'target-role': 'Stopped' })}
      </meta_attributes></primitive></group>
    ${primitive('db', meta('db', { 'target-role': 'Stopped' }))}${primitive('report')}${primitive('other')}`,
  constraints: `<rsc_order id="db-first" first="db" then="apps"/>
    <rsc_order id="soft" kind="Optional" first="db" then="other"/>
    <rsc_colocation id="near" rsc="report" with-rsc="site" score="INFINITY"/>
    <rsc_ticket id="geo" rsc="other" ticket="paris"/>
    <rsc_location id="uplink" rsc="other"><rule id="no-uplink" score="-INFINITY">
      <expression id="ping" attribute="pingd" operation="eq" value="0"/></rule></rsc_location>
    <rsc_location id="any" rsc-pattern="^we" node="n1" score="5"/>
    <rsc_location id="cli-ban-vip-on-n2" rsc="vip" node="n2" score="-INFINITY"/>`,
  defaults: `<tags><tag id="apps"><obj_ref id="web"/></tag></tags>
    <op_defaults>${meta('ops', { timeout: '137s' })}</op_defaults>`,
});

const CASES: readonly (readonly [line: string, ...expected: string[]])[] = [
  [
    'describe site',
    'passwd=******',
    'priority=5 (group web)',
    'target-role unset (own, until rule days applies)',
    'monitor interval=10s (template base) timeout=137s (op_defaults)',
    'n1 5 (any, for web)',
    'Needs:      vip (group web)\n            db (order db-first, for web, via apps)\n',
    'Obstacles:  needs:vip, needs:db, ban:n2\n',
  ],
  ['describe --at sat site', 'target-role=Stopped (own, rule days)', 'Rules at:   2024-01-06 00:00', 'stop:site'],
  ['describe db', 'other (optional order soft)', 'Also stops: web, report\n', 'Obstacles:  stop\n'],
  ['describe vip', 'Also stops: site, report\n'],
  ['describe report', 'Also needs: vip, db\n'],
  ['describe other', 'paris (ticket geo)', 'Locations:  no node matches (no-uplink)\n'],
  ['describe N2', 'node n2\nState:      online\n', 'vip -INFINITY (cli-ban-vip-on-n2)'],
  ['describe base', 'Used by:    site\n'],
  ['describe apps', 'tag apps\n', 'Members:    web\n'],
  ['get services web', 'needs:db,ban:n2'],
  ['describe wbe', 'did you mean web?'],
  ['describe web --at soon', "invalid time 'soon'"],
  ['resource constraints vip', 'cli-ban-vip-on-n2', 'db (order db-first'],
  ['configure show related:web', 'location any'],
  ['configure show related:site', 'rsc_template base'],
  ['configure apply x.crm --at sat', '--at requires --plan'],
  ['configure commit --at sat', 'ERROR'],
];

t.test('descriptions', async (t) => {
  const { run, output, session } = bench(t.testdir(), { cib, now });
  for (const [line, ...expected] of CASES) {
    await run(line);
    const text = output();
    for (const each of expected) t.match(text, each, line);
    if (line.startsWith('describe')) t.notMatch(text, 'hunter2');
  }
  t.match((await complete(session, 'describe n')).candidates, [{ text: 'n1' }, { text: 'n2' }]);
  t.equal(await withScriptLevel(session, 'describe n1', async () => false), 'describe n1');
  t.equal(await withScriptLevel(session, 'describe mailto', async () => true), 'describe mailto');
  t.equal(await withScriptLevel(session, 'describe mailto', async () => false), 'crm script describe mailto');
});

t.test('a plan for another time follows the rules, and has no id', async (t) => {
  const directory = t.testdir();
  const { run, stdout } = bench(directory, { cib, now, options: { format: 'json', force: true } });
  const check = async (line: string): Promise<void> => {
    for (const at of ['', '--at sat']) {
      stdout();
      await run(`${line} ${at}`);
      const { impact, plan_id: id } = JSON.parse(stdout()).result;
      const started = impact.effects.map(({ subject }: { subject: string }) => subject);
      t.same([started.includes('vip'), started.includes('site'), id !== undefined], [true, !at, !at], `${line} ${at}`);
    }
  };
  writeFileSync(`${directory}/db.crm`, 'primitive db ocf:pacemaker:Dummy\n');
  await check(`configure apply ${directory}/db.crm db --plan --end-operations`);
  await run('cib new draft');
  await check(`configure apply ${directory}/db.crm db --plan --end-operations`);
  await run('configure', 'set db.meta.target-role Started');
  await check('plan');
  await run('commit');
  await check('cib plan draft');
});

const afterStart = (id: string, status: number): string =>
  `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="Dummy">
    <lrm_rsc_op id="${id}_last_${status ? 'failure_' : ''}0" operation_key="${id}_start_0" operation="start" call-id="1"
      rc-code="${status}" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"
      transition-key="1:1:0:u" transition-magic="0:${status};1:1:0:u"/>
  </lrm_resource>`;

const nodeState = (node: string, history: string, failed: readonly string[]): string =>
  `<node_state id="${node}" uname="${node}" in_ccm="true" crmd="online" join="member" expected="member">
    <lrm id="${node}"><lrm_resources>${history}${afterStart('bad', 2)}</lrm_resources></lrm>
    <transient_attributes id="${node}"><instance_attributes id="status-${node}">
      ${failed.map((id) => `<nvpair id="${node}-${id}" name="fail-count-${id}#start_0" value="INFINITY"/>`).join('')}
    </instance_attributes></transient_attributes></node_state>`;

t.test('bans by failures, overridden options and fencing levels', async (t) => {
  const cib = onlineCib({
    resources: `<clone id="pings">${primitive('ping')}</clone><group id="g">${primitive('bad')}</group>
      <clone id="single">${meta('single', { 'clone-max': 1 })}${primitive('one')}</clone>
      <bundle id="box"><podman image="i" promoted-max="2"/><network control-port="3122"/>
        ${primitive('boxed', meta('boxed', { 'promoted-max': 1 }))}</bundle>
      <primitive id="power" class="stonith" type="fence_lab"/>`,
    defaults: `<fencing-topology><fencing-level id="l1" target-pattern="^n" index="1" devices="power"/>
      <fencing-level id="l2" target="n2" index="2" devices="power"/></fencing-topology>`,
    status:
      nodeState('n1', afterStart('ping', 0) + afterStart('one', 0), ['bad']) +
      nodeState('n2', '', ['bad', 'ping', 'one']),
  });
  const { run, output } = bench(t.testdir(), { cib, now, rows: 100 });
  for (const [line, expected] of [
    ['get services pings', /degraded.*threshold:n2/],
    ['get services single', /running.*threshold:n2/],
    ['describe boxed', 'promoted-max=2 (scheduler)'],
    ['describe box-podman-0', 'bundle box\n'],
    ['describe n1', 'Fencing:    level 1 for n1: power\n'],
    ['describe n2', 'Fencing:    level 2 for n2: power\n'],
    ['describe power', /level 1 .*\n +level 2 /],
  ] as const) {
    await run(line);
    t.match(output(), expected, line);
  }
  await run('resource why bad');
  t.equal(output().match(/start of bad failed on n1, n2/g)?.length, 1);
});
