import { readdirSync, readFileSync } from 'node:fs';
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { auditInParallel } from '../../../../lib/health/parallel-audit.js';
import { survey } from '../../../../lib/health/survey.js';
import { type TimedBaseline, timedBaselineOf } from '../../../../lib/health/timed-baseline.js';
import { audit } from '../../../../lib/prediction/audit.js';
import { primitive } from '../../../harness/cib.js';
import { MAIN } from '../../../harness/crm.js';
import { cibOf } from '../../../lib/scheduler/placed.js';

// Workers run the script of their caller.
const [, script = ''] = process.argv;
t.beforeEach(() => {
  process.argv[1] = MAIN;
});
t.afterEach(() => {
  process.argv[1] = script;
});

const SELECTION = { nodes: true, isolation: true, resources: true };
const NODES = ['n1', 'n2', 'n3'];
const IDS = Array.from({ length: 24 }, (_, at) => `r${at}`);
const DEADLINE_MS = 120_000;

function baselineOf(): TimedBaseline {
  const xml = cibOf({
    options: { 'fencing-enabled': 'true', 'have-watchdog': 'true', 'stonith-watchdog-timeout': '10s' },
    nodes: NODES,
    resources: IDS.map((id) => primitive(id)).join(''),
    active: Object.fromEntries(IDS.map((id, at) => [id, NODES[at % NODES.length] as string])),
  });
  const durations = [{ subject: 'r0', action: 'start', intervalMs: 0, node: 'n1', ms: 7000, at: 1 }];
  return timedBaselineOf(survey(parseXml(xml), [{ node: 'n1', durations, gaps: [] }], Date.UTC(2026, 0, 1)), undefined);
}

const reference = baselineOf();
const EXPECTED = JSON.stringify(audit(reference.start, { ...SELECTION, timing: reference.timing }));

function statOf(pid: string): string[] {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ');
  } catch {
    return [];
  }
}

const children = (): { pid: number; hasExited: boolean; niceness: number }[] =>
  readdirSync('/proc').flatMap((pid) => {
    const stat = /^\d+$/.test(pid) ? statOf(pid) : [];
    return Number(stat[1]) === process.pid
      ? { pid: Number(pid), hasExited: stat[0] === 'Z', niceness: Number(stat[16]) }
      : [];
  });

/** Runs the audit with two workers, and calls `atStart` before the caller takes its first task. */
function auditWith(baseline: TimedBaseline, atStart: (workers: () => ReturnType<typeof children>) => void): string {
  const earlier = new Set(children().map(({ pid }) => pid));
  const counts: number[] = [];
  const onProgress = (done: number): void => {
    counts.push(done);
    if (done === 0) atStart(() => children().filter(({ pid }) => !earlier.has(pid)));
  };
  const consequences = auditInParallel(baseline, SELECTION, onProgress, 2);
  t.equal(counts.at(-1), consequences.length, 'the progress counts each failure once');
  return JSON.stringify(consequences);
}

t.test('workers of the lowest priority find the same consequences', async (t) => {
  const baseline = baselineOf();
  let ownLookups = 0;
  const timing = { ...baseline.timing, operationMs: () => ++ownLookups };
  const found = auditWith({ ...baseline, timing }, (workers) => {
    const deadline = Date.now() + DEADLINE_MS;
    while (workers().some(({ hasExited }) => !hasExited) && Date.now() < deadline)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
    t.same(
      workers().map(({ niceness }) => niceness),
      [19, 19],
    );
  });
  t.equal(found, EXPECTED);
  t.match(found, '"recovery":7', 'with the facts of the node');
  t.equal(ownLookups, 0, 'the caller has failed no node itself');
});

for (const signal of ['SIGKILL', 'SIGSTOP'])
  t.test(`the caller finishes alone if its workers get ${signal}`, async (t) => {
    const found = auditWith(baselineOf(), (workers) => {
      t.equal(workers().length, 2);
      for (const { pid } of workers()) process.kill(pid, signal);
    });
    t.equal(found, EXPECTED);
  });

t.test('the caller needs no directory for temporary files', async (t) => {
  const { TMPDIR = '/tmp' } = process.env;
  process.env['TMPDIR'] = '/nonexistent';
  t.teardown(() => {
    process.env['TMPDIR'] = TMPDIR;
  });
  t.equal(
    auditWith(baselineOf(), (workers) => t.same(workers(), [])),
    EXPECTED,
  );
});
