import t from 'tap';
import { reportDryRun } from '../../../shell/dry-run/report.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf } from '../../lib/scheduler/placed.js';
import { bench } from '../harness.js';

const directory = t.testdir();
const now = Date.UTC(2026, 0, 1);
const order = (first: string, then: string, more = '') =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}" ${more}/>`;

const PLAIN = ['web', 'cache', 'app', 'ip', 'mail'].map((id) => primitive(id)).join('');
const ON_PACEMAKER = cibOf({
  nodes: ['n1'],
  resources: `<group id="g">${primitive('fs')}${primitive('db')}</group>${PLAIN}
    <clone id="queues">${meta('queues', { promotable: 'true' })}${primitive('queue')}</clone>`,
  constraints:
    order('g', 'web') +
    order('web', 'cache') +
    order('ip', 'mail') +
    order('queues', 'app', 'first-action="promote" then-action="start"'),
  active: { fs: 'n1', db: 'n1', web: 'n1', cache: 'n1', app: 'n1', ip: 'n1', mail: 'n1', queue: 'n1 promoted' },
  transient: { n1: { 'master-queue': '1', 'fail-count-db#monitor_1000': '1' } },
}).replace(
  '<lrm_rsc_op id="db_last_0"',
  `<lrm_rsc_op id="db_last_failure_0" operation_key="db_monitor_1000" operation="monitor" call-id="1" rc-code="7"
    op-status="0" interval="1000" transition-key="1:0:0:x" transition-magic="0:7;1:0:0:x"/>$&`,
);
const ON_METRONOME = ON_PACEMAKER.replace('<node_state ', '$&dc-term="x" ');

async function plan(cib: string, line: string): Promise<string> {
  const { run, session, result, output } = bench(directory, { cib, now, options: { dryRun: true } });
  await run(line);
  await reportDryRun(session, result());
  await session.close();
  return output();
}

const actionsIn = (text: string): string[] =>
  [...text.matchAll(/^ {2}\* (\w+) +(\S+)/gm)].map(([, what, id]) => `${what} ${id}`).sort();

t.test('the plan of a cleanup or refresh has the restarts that precede the results of the probes', async (t) => {
  for (const [line, ...restarted] of [
    ['resource refresh db', 'cache', 'web'],
    ['resource cleanup db', 'cache', 'web'],
    ['resource refresh queues', 'app'],
    ['resource refresh ip'],
    ['resource cleanup queues'],
  ] as const) {
    const expected = restarted.map((id) => `Restart ${id}`);
    t.same(actionsIn(await plan(ON_PACEMAKER, line)), expected, `${line}, on Pacemaker`);
    t.same(actionsIn(await plan(ON_METRONOME, line)), [], line);
  }
  t.match(
    await plan(ON_PACEMAKER, 'resource cleanup db'),
    'web on n1 (the history of db is missing until the probes end)',
  );
});

t.test('--no-interrupt refuses such a restart', async (t) => {
  const passes = (cib: string) =>
    bench(directory, { cib, now, options: { noInterrupt: true } }).run('resource refresh db');
  t.notOk(await passes(ON_PACEMAKER));
  t.ok(await passes(ON_METRONOME));
});

t.test('a resource that an earlier refresh has found running is still planned as running', async (t) => {
  const probed = ON_METRONOME.replace(
    '<lrm_rsc_op id="ip_last_0"',
    `<lrm_rsc_op id="ip_last_failure_0" operation_key="ip_monitor_0" operation="monitor" call-id="99" rc-code="0"
      op-status="0" interval="0" transition-key="1:0:7:x" transition-magic="0:0;1:0:7:x"/>$&`,
  );
  t.same(actionsIn(await plan(probed, 'resource refresh ip')), []);
});
