import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { explain } from '../../../../lib/why/explain.js';
import { explanationText } from '../../../../lib/why/text.js';
import { runTyped } from '../../../../shell/terminal/repl.js';
import { meta, primitive } from '../../../harness/cib.js';
import { bench } from '../../../shell/harness.js';
import { cibOf, type Situation } from '../../scheduler/placed.js';

const now = Date.UTC(2026, 0, 1);
const whyIn = (xml: string, node?: string) => explain(schedule(parseXml(xml), { now, explain: true }), 'x', node);
const ban = (id: string, rsc: string, node: string): string =>
  `<rsc_location id="${id}" rsc="${rsc}" node="${node}" score="-INFINITY"/>`;
const userBan = (rsc: string, node: string): string => ban(`cli-ban-${rsc}-on-${node}`, rsc, node);
const stopped = (id: string): string => primitive(id, meta(id, { 'target-role': 'Stopped' }));
const x = primitive('x');
const y = primitive('y');
const STANDBY = { standby: 'on' };
/** The arbiter sorts first, and must never get the resources. */
const NODES = ['arbiter', 'n1', 'n2'];
const NO_DATA = ban('no-data', 'x', 'arbiter');
const X_WITH_Y = '<rsc_colocation id="c" rsc="x" with-rsc="y" score="INFINITY"/>';

const CASES: Readonly<Record<string, readonly [Situation, cause: string, command: string]>> = {
  bans: [
    { resources: x, constraints: NO_DATA + userBan('x', 'n1') + userBan('x', 'n2') },
    'x cannot run on n1: location constraint cli-ban-x-on-n1',
    'crm resource clear x',
  ],
  'a stopped group': [
    { resources: `<group id="g">${meta('g', { 'target-role': 'Stopped' })}${x}${y}</group>`, constraints: NO_DATA },
    'target-role of x is Stopped, as is that of g',
    'crm resource start g',
  ],
  standby: [
    { resources: x, constraints: NO_DATA, attributes: { n1: STANDBY, n2: STANDBY } },
    'x cannot run on n1, n2: in standby',
    'crm node online n1',
  ],
  'stopped nodes': [
    { resources: x, constraints: NO_DATA, nodes: ['arbiter', '!n1', '!n2'] },
    'x cannot run on n1, n2: offline',
    'crm cluster start n1',
  ],
  'bans on the group': [
    { resources: `<group id="g">${y}${x}</group>`, constraints: NO_DATA + userBan('g', 'n1') + userBan('g', 'n2') },
    'y cannot run on n1: location constraint cli-ban-g-on-n1',
    'crm resource clear g',
  ],
  'bans on a dependency': [
    { resources: x + y, constraints: X_WITH_Y + ban('no', 'y', 'arbiter') + userBan('y', 'n1') + userBan('y', 'n2') },
    'x must run with y (colocation c)',
    'crm resource clear y',
  ],
  'two states at once': [
    {
      resources: x,
      constraints: NO_DATA + userBan('x', 'n1') + userBan('x', 'n2'),
      attributes: { n1: STANDBY, n2: STANDBY },
    },
    'x cannot run on n1, n2: in standby',
    'crm resource clear x; crm node online n1',
  ],
  'two stops': [
    { resources: stopped('x') + stopped('y'), constraints: `${NO_DATA}<rsc_order id="o" first="y" then="x"/>` },
    'target-role of y is Stopped',
    'crm resource start x; crm resource start y',
  ],
};

for (const [name, [situation, cause, command]] of Object.entries(CASES)) {
  t.test(`${name}: a temporary state is undone, and no constraint deleted`, async (t) => {
    const explanation = whyIn(cibOf({ nodes: NODES, ...situation }));
    t.ok(explanation.causes.includes(cause), explanation.causes.join('; '));
    t.equal(explanation.remedy?.command, command);
    t.match(explanation.remedy?.result, /would run on n[12]$/);
  });
}

const MEMBERS = Array.from({ length: 12 }, (_, at) => primitive(`m${at}`)).join('');
const LONG = cibOf({
  nodes: Array.from({ length: 16 }, (_, at) => `n${at}`),
  resources: `<group id="g">${stopped('vip')}${MEMBERS}${x}</group>`,
});

t.test('the root cause and the fix come first, however long the details are', async (t) => {
  const lines = explanationText(whyIn(LONG)).split('\n');
  t.same(lines.slice(2, 4), ['Cause:', '  target-role of vip is Stopped']);
  t.ok(lines.slice(0, 12).includes('  crm resource start vip'));
});

t.test('a red node is explained by its attribute', async (t) => {
  const attributes = { n1: { '#health-cpu': 'red', '#health_disk': 'GREEN', '#health-x': '0', '#health-y': '+5' } };
  const xml = cibOf({ nodes: ['n1'], resources: x, attributes, options: { 'node-health-strategy': 'migrate-on-red' } });
  t.match(explanationText(whyIn(xml)), 'node health (migrate-on-red; #health-cpu=red)');
});

t.test('the short answer has the cause and the fix, and points to the details', async (t) => {
  const { run, output } = bench(t.testdir(), { cib: LONG, rows: 24, now });
  await run('resource why x');
  const text = output();
  t.match(text, /target-role of vip is Stopped.*crm resource start vip.*why x --full/s);
  t.ok(text.trimEnd().split('\n').length <= 10, text);
});

t.test('why and describe answer for the staged edits, and say so', async (t) => {
  const { session, run, output } = bench(t.testdir(), {
    cib: cibOf({ resources: x, active: { x: 'n1' } }),
    now,
    answers: [],
  });
  await run('configure', 'set x.meta.target-role Stopped');
  output();
  await runTyped(session, 'why x');
  const text = output();
  t.match(text, /^With the staged edits, x is running, and will be stopped\.\nCause: +target-role of x is Stopped/);
  t.notMatch(text, 'crm resource start', 'that command would not change the staged edits');
  await runTyped(session, 'describe x');
  t.match(output(), /^Staged: .*target-role=Stopped/ms);
});

t.test('describe shows when a ban ends, in crm syntax', async (t) => {
  const { run, output } = bench(t.testdir(), { cib: cibOf({ resources: x, active: { x: 'n1' } }), now });
  await run('resource ban x n2 P400D');
  output();
  await run('describe x');
  t.match(output(), /n2 -INFINITY \(.*until\s+2027-02-0/);
  await run('describe cli-ban-x-on-n2');
  t.match(output(), /^location cli-ban-x-on-n2 x /);
});

t.test('no stop is announced that cannot happen', async (t) => {
  const lost = cibOf({ resources: x, active: { x: 'n1' }, options: { 'fencing-enabled': 'true' } });
  const unclean = lost.replace(/in_ccm="\w+" crmd="\w+"/, 'in_ccm="false" crmd="offline"');
  t.match(
    explanationText(whyIn(unclean)),
    /^x is unreachable: it may still be running; it has to stop, but cannot.*n1, which is unclean/s,
  );
  const unmanaged = primitive('x', meta('x', { 'is-managed': 'false' }));
  const twice = cibOf({ resources: unmanaged, active: { x: 'n1', COPY: 'n2' } }).replaceAll('COPY', 'x');
  for (const node of ['n1', 'n2']) {
    const text = explanationText(whyIn(twice, node));
    t.match(text, new RegExp(`^x is running on ${node}\\.`));
    t.notMatch(text, ', then ');
  }
});

t.test('a clone that follows a primitive is not moved, and its colocation stays', async (t) => {
  const cib = cibOf({
    resources: `<clone id="xs">${x}</clone>${y}`,
    constraints: '<rsc_colocation id="c" rsc="xs" with-rsc="y" score="INFINITY"/>',
    active: { y: 'n1', 'x:0': 'n1' },
  });
  t.equal(whyIn(cib, 'n2').remedy, undefined);
});

t.test('a constraint with a rule is named by its own id, also if it shares the rule', (t) => {
  const rule = '<rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="defined"/></rule>';
  for (const constraints of [
    `<rsc_location id="mine" rsc="x">${rule}</rsc_location>`,
    `<rsc_location id="other" rsc="y">${rule}</rsc_location><rsc_location id="mine" rsc="x"><rule id-ref="r"/></rsc_location>`,
  ]) {
    const text = explanationText(whyIn(cibOf({ resources: x + y, constraints })));
    t.match(text, 'location constraint mine');
    t.notMatch(text, /constraint r\b/);
  }
  t.end();
});
