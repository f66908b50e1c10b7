/**
 * Random databases meet a fault, with real servers. Health names their mistakes beforehand, writes resume without an
 * operator, and no acknowledged row is lost. Several cases share a lab.
 */
import { existsSync } from 'node:fs';
import t, { type Test } from 'tap';
import { groupBy } from '../../cib/order/lists.js';
import { CRM } from '../harness/crm.js';
import { pauseBeforeRetry } from '../harness/eventually.js';
import { FIRST_SEED, seedsOr } from '../simulator/seeds.js';
import {
  type Case,
  describeCase,
  drawCase,
  MISTAKES,
  type Mistake,
  NODE_FAULTS,
  PASTS,
  SERVER_FAULTS,
  SETTINGS,
  type Setting,
  WORKLOADS,
} from './postgresql/cases.js';
import { Database } from './postgresql/database.js';
import { Lab, NODES } from './postgresql/lab.js';

const CASES_PER_LAB = 7;
const FIRST_PORT = 6000;
const HEALTH_TIMEOUT_MS = 60_000;

const settingsOf = ({ settings }: Case): Setting[] => settings.map((name) => SETTINGS[name] as Setting);
const mistakesOf = ({ mistakes }: Case) => mistakes.map(([name, nodes]) => ({ ...(MISTAKES[name] as Mistake), nodes }));

async function prepare(drawn: Case, database: Database): Promise<void> {
  await database.create();
  for (const name of drawn.pasts) await PASTS[name]?.(database);
  for (const { statement } of settingsOf(drawn)) if (statement) await database.sql('node1', statement);
  for (const name of drawn.workloads) await WORKLOADS[name]?.(database);
  for (const { file = 'postgresql.conf', lines, nodes } of mistakesOf(drawn))
    await database.lab.each(database.append(file, lines), nodes);
  await database.lab.each(`kill -HUP ${database.postmaster}`);
  await database.startWriting();
  await database.sql('node1', 'SELECT pg_switch_wal()');
  await awaitWarnings(drawn, database);
}

/** A file that does not load hides the node's other mistakes, so one of them is enough for each node. */
async function awaitWarnings(drawn: Case, { lab, clone }: Database): Promise<void> {
  const mistakes = mistakesOf(drawn);
  const expected = [
    ...settingsOf(drawn).map(({ named }) => ({ node: 'node1', patterns: named ? [named] : [] })),
    ...NODES.map((node) => ({
      node,
      patterns: mistakes.flatMap(({ named, nodes }) => (named && nodes.includes(node) ? named : [])),
    })),
  ].filter(({ patterns }) => patterns.length > 0);
  for (const start = performance.now(); expected.length > 0; await pauseBeforeRetry(start, 3000)) {
    const warnings = (await lab.health()).filter(({ state, resource }) => state !== 'ok' && resource === clone);
    const missing = expected.filter(
      ({ node, patterns }) => !warnings.some((each) => each.node === node && patterns.some((p) => p.test(each.text))),
    );
    if (missing.length === 0) return;
    if (performance.now() > start + HEALTH_TIMEOUT_MS)
      throw new Error(`health does not name ${missing.map(({ node, patterns }) => `${patterns} on ${node}`)}`);
  }
}

/** @returns a summary */
async function judge(database: Database): Promise<string> {
  await database.writesResume();
  const { acknowledged, lost } = await database.lostRows();
  if (lost.length > 0) throw new Error(`acknowledged rows are lost: ${lost}`);
  return `${acknowledged.length} rows`;
}

async function runTogether(t: Test, cases: readonly Case[]): Promise<void> {
  const lab = new Lab();
  t.teardown(() => lab.end());
  await lab.start();
  const runs = cases.map((drawn, index) => {
    const lines = settingsOf(drawn).flatMap((setting) => setting.lines);
    return { drawn, database: new Database(lab, `db${drawn.seed}`, FIRST_PORT + index, lines), isFailed: false };
  });
  const forEach = (task: (drawn: Case, database: Database) => Promise<unknown>): Promise<unknown> =>
    Promise.all(
      runs
        .filter(({ isFailed }) => !isFailed)
        .map((run) =>
          task(run.drawn, run.database).catch(async ({ message }: Error) => {
            run.isFailed = true;
            const diagnosis = await run.database.diagnosis();
            t.fail(describeCase(run.drawn), { diagnostic: false });
            t.comment(`${message}\n${diagnosis}`);
            await run.database.stopWriting();
          }),
        ),
    );
  await forEach(prepare);
  await NODE_FAULTS[cases[0]?.fault ?? '']?.(lab);
  await forEach(async (drawn, database) => {
    await SERVER_FAULTS[drawn.fault]?.(database);
    t.pass(`${describeCase(drawn)}: ${await judge(database)}`);
  });
}

const NEEDED = ['/usr/lib/postgresql', CRM[0] === process.execPath ? 'a build' : CRM[0]];
const missing = process.getuid?.() === 0 ? NEEDED.find((file) => !existsSync(file)) : 'root';
const cases = Array.from({ length: seedsOr(20) }, (_, index) => drawCase(FIRST_SEED + index));

for (const [kind, same] of groupBy(cases, ({ fault }) => (fault in NODE_FAULTS ? fault : 'faults of one server'))) {
  const labs = Math.ceil(same.length / CASES_PER_LAB);
  for (const [index, group] of groupBy(same, (drawn) => same.indexOf(drawn) % labs))
    t.test(`${kind}, lab ${index + 1}`, { skip: missing !== undefined && `needs ${missing}` }, (t) =>
      runTogether(t, group),
    );
}
