/**
 * Random databases meet a fault, with real servers. Health names their mistakes beforehand. If it has promised a
 * failover, writes resume without an operator, within the predicted time plus MARGIN seconds. Otherwise they resume
 * after a repair. No acknowledged row is lost. Several cases share a lab.
 */
import t, { type Test } from 'tap';
import { groupBy } from '../../cib/order/lists.js';
import { pauseBeforeRetry } from '../harness/eventually.js';
import { FIRST_SEED, seedsOr } from '../simulator/seeds.js';
import {
  type Case,
  describeCase,
  drawCase,
  HANDICAPS,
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
import { Lab, NODES, REQUIREMENTS } from './postgresql/lab.js';

const CASES_PER_LAB = Number(process.env['CASES_PER_LAB'] ?? 7);
/** A frozen server is noticed only after 20 s, and the databases of a lab recover at the same time. */
const MARGIN_SECONDS = Number(process.env['MARGIN'] ?? 60);
const FIRST_PORT = 6000;
const HEALTH_TIMEOUT_MS = 60_000;

const nowSeconds = (): number => Math.floor(Date.now() / 1000);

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
  // A change of the members needs the standbys that remain.
  const handicaps = drawn.handicaps.toSorted(([a], [b]) => Number(b === 'excluded') - Number(a === 'excluded'));
  for (const [name, node] of handicaps) await HANDICAPS[name]?.impose(database, node);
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

interface Forecast {
  /** The downtime after the loss of node1, if health has promised a failover. */
  readonly seconds: number | undefined;
  readonly warnings: string;
}

async function forecastOf({ handicaps }: Case, { lab, id, clone }: Database): Promise<Forecast> {
  // Only so that the test cannot pass by promising nothing.
  const mustPromise = handicaps.length < 2 && handicaps.every(([name]) => name === 'never-promoted');
  for (const start = performance.now(); ; await pauseBeforeRetry(start, 3000)) {
    const own = (await lab.health()).filter(({ resource }) => resource === id || resource === clone);
    const seconds = own.find(({ code, node }) => code === 'downtime' && node === 'node1')?.downtime?.seconds;
    const warnings = own.flatMap(({ state, text }) => (state === 'ok' ? [] : text)).join('\n');
    if (seconds !== undefined || !mustPromise) return { seconds, warnings };
    if (performance.now() > start + HEALTH_TIMEOUT_MS) throw new Error(`health promises no failover:\n${warnings}`);
  }
}

/** @returns a summary */
async function judge({ drawn, database, forecast, faultAt }: Run): Promise<string> {
  const downtime = (await database.writesResume()).at - faultAt;
  // Health predicts the loss of one node.
  const promised = drawn.fault === 'blackout' ? undefined : forecast?.seconds;
  if (promised !== undefined && downtime > promised + MARGIN_SECONDS)
    throw new Error(`writes resumed after ${downtime} s, but health had predicted ${promised} s`);
  const { acknowledged, lost } = await database.lostRows();
  if (lost.length > 0) throw new Error(`acknowledged rows are lost: ${lost}`);
  for (const [query, named] of settingsOf(drawn).flatMap(({ kept }) => (kept ? [kept] : [])))
    if (promised !== undefined && !named.test(forecast?.warnings ?? ''))
      await database.lab.until('client', database.psql([query]), /^t$/m);
  return `${acknowledged.length} rows, down for ${downtime} s, promised: ${promised ?? 'nothing'}`;
}

interface Run {
  readonly drawn: Case;
  readonly database: Database;
  forecast?: Forecast;
  /** Seconds since 1970. */
  faultAt: number;
  isFailed?: boolean;
}

async function runTogether(t: Test, cases: readonly Case[]): Promise<void> {
  const lab = new Lab();
  t.teardown(() => lab.end());
  await lab.start();
  const runs = cases.map((drawn, index): Run => {
    const lines = settingsOf(drawn).flatMap((setting) => setting.lines);
    return { drawn, database: new Database(lab, `db${drawn.seed}`, FIRST_PORT + index, lines), faultAt: 0 };
  });
  const forEach = (task: (run: Run) => Promise<unknown>, chosen = runs): Promise<unknown> =>
    Promise.all(
      chosen
        .filter(({ isFailed }) => !isFailed)
        .map((run) =>
          task(run).catch(async ({ message }: Error) => {
            run.isFailed = true;
            const diagnosis = await run.database.diagnosis();
            t.fail(describeCase(run.drawn), { diagnostic: false });
            t.comment(`${message}\n${diagnosis}`);
            await run.database.stopWriting();
          }),
        ),
    );
  const pass = async (run: Run) => t.pass(`${describeCase(run.drawn)}: ${await judge(run)}`);
  await forEach(({ drawn, database }) => prepare(drawn, database));
  await forEach(async (run) => (run.forecast = await forecastOf(run.drawn, run.database)));
  const promised = runs.filter(({ forecast }) => forecast?.seconds !== undefined);
  const nodeFault = NODE_FAULTS[cases[0]?.fault ?? ''];
  if (nodeFault)
    await forEach(async ({ drawn, database }) => drawn.behind && database.leaveBehind(drawn.behind), promised);
  const beganAt = nowSeconds();
  await nodeFault?.(lab);
  await forEach(async (run) => {
    await SERVER_FAULTS[run.drawn.fault]?.(run.database);
    // A change of the CIB first waits for those of the other cases.
    run.faultAt = nodeFault ? beganAt : nowSeconds();
    if ((await run.database.serversBefore(beganAt)) > 1) throw new Error('the primary changed before the fault');
    if (promised.includes(run)) await pass(run);
  });
  const others = runs.filter((run) => !promised.includes(run) && !run.isFailed);
  if (nodeFault && others.length > 0) await lab.reviveFirstNode();
  await forEach(async (run) => {
    for (const [name, node] of run.drawn.handicaps) await HANDICAPS[name]?.lift(run.database, node);
    await pass(run);
  }, others);
}

const cases = Array.from({ length: seedsOr(20) }, (_, index) => drawCase(FIRST_SEED + index));

for (const [kind, same] of groupBy(cases, ({ fault }) => (fault in NODE_FAULTS ? fault : 'faults of one server'))) {
  const labs = Math.ceil(same.length / CASES_PER_LAB);
  for (const [index, group] of groupBy(same, (drawn) => same.indexOf(drawn) % labs))
    t.test(`${kind}, lab ${index + 1}`, { ...REQUIREMENTS }, (t) => runTogether(t, group));
}
