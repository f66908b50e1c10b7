import { writeFileSync } from 'node:fs';
import t from 'tap';
import { complete } from '../../../shell/complete/complete.js';
import { parseRuleTime } from '../../../shell/levels/rule-time.js';
import { withScriptLevel } from '../../../shell/terminal/script-alias.js';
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
    'Held by:    ban:n2\n',
  ],
  ['describe --at sat site', 'target-role=Stopped (own, rule days)', 'Rules at:   2024-01-06 00:00', 'stop:site'],
  ['describe db', 'other (optional order soft)', 'Also stops: web, report\n', 'Held by:    stop\n'],
  ['describe vip', 'Also stops: site, report\n'],
  ['describe other', 'paris (ticket geo)'],
  ['describe N2', 'node n2\nState:      online\n', 'vip -INFINITY (cli-ban-vip-on-n2)'],
  ['describe wbe', 'did you mean web?'],
  ['describe web --at soon', 'Expected a time'],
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
  await check(`configure apply ${directory}/db.crm db --plan`);
  await run('cib new draft');
  await check(`configure apply ${directory}/db.crm db --plan`);
  await run('configure', 'set db.meta.target-role Started');
  await check('plan');
  await run('commit');
  await check('cib plan draft');
});

t.test('an incomplete time lies ahead', async (t) => {
  for (const [text, day, hour] of [
    ['22:00', 1, 22],
    ['2am', 2, 2],
    ['Saturday 02:00', 6, 2],
    ['mon 9:00', 8, 9],
    ['today 9:00', 1, 9],
    ['tomorrow', 2, 0],
    ['+2h', 1, 14],
    ['2024-01-31T18:00', 31, 18],
  ] as const)
    t.equal(parseRuleTime(text, new Date(now)), new Date(2024, 0, day, hour).getTime(), text);
  for (const text of ['', '2h', '25:00', 'month', '2024-02-30'])
    t.equal(parseRuleTime(text, new Date(now)), undefined, text);
});
