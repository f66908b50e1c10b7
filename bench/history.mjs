/**
 * The time of `crm history why` on a report of one day: every ten minutes an operator moves a resource, and now and
 * then a node goes into standby. The scheduler's inputs and the logs are simulated. The time that collecting a report
 * from a live cluster takes is not included.
 *
 *   node bench/history.mjs [--resources N] [--keep DIRECTORY] [--incidents]
 *
 * `--incidents` also times `history incidents`, which replays every transition of the day.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const load = (path) => import(at('dist', 'js', `${path}.js`));
const { Element } = await load('cib/xml/element');
const { parseXml } = await load('cib/xml/parse');
const { serializePretty } = await load('cib/xml/serialize');
const { compressed } = await load('lib/os/fs/text');
const { schedule } = await load('lib/scheduler/schedule');
const { SimulatedCluster } = await load('lib/simulation/simulated-cluster');
const { simulateTransition } = await load('lib/simulation/transition');

const GOAL_SECONDS = 2;
const NODES = ['node1', 'node2', 'node3'];
const COMMITS = 144;
const COMMIT_INTERVAL_MS = 600_000;
const STANDBY_EVERY = 24;
const RUNS = 3;

const { values } = parseArgs({
  options: { resources: { type: 'string', default: '300' }, keep: { type: 'string' }, incidents: { type: 'boolean' } },
});
const ids = Array.from({ length: Number(values.resources) }, (_, index) => `r${index}`);
const directory = values.keep ?? mkdtempSync(join(tmpdir(), 'bench-history-'));

function initialCib() {
  const primitive = (id) => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">
    <operations><op id="${id}-monitor" name="monitor" interval="10s"/></operations></primitive>`;
  const pair = (name, value) => `<nvpair id="${name}" name="${name}" value="${value}"/>`;
  const node = (name) => `<node id="${name}" uname="${name}"><instance_attributes id="${name}-attributes">
    <nvpair id="${name}-standby" name="standby" value="off"/></instance_attributes></node>`;
  const state = (name) =>
    `<node_state id="${name}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`;
  return parseXml(`<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
    <configuration>
      <crm_config><cluster_property_set id="options">${pair('fencing-enabled', false)}</cluster_property_set></crm_config>
      <nodes>${NODES.map(node).join('')}</nodes><resources>${ids.map(primitive).join('')}</resources><constraints/>
      <rsc_defaults><meta_attributes id="defaults">${pair('resource-stickiness', 1)}</meta_attributes></rsc_defaults>
    </configuration><status>${NODES.map(state).join('')}</status></cib>`);
}

/** @returns the id of the element that the commit changes */
function commit(cib, number) {
  const configuration = cib.child('configuration');
  const node = NODES[Math.floor(number / STANDBY_EVERY) % NODES.length];
  cib.set('epoch', String(number + 1));
  if (number % STANDBY_EVERY >= STANDBY_EVERY - 2) {
    const pair = configuration.child('nodes').child('node', node).child('instance_attributes').child('nvpair');
    return pair.set('value', pair.get('value') === 'on' ? 'off' : 'on').id;
  }
  const rule = { id: `prefer-${number}`, rsc: ids[number % ids.length], node, score: '100' };
  return configuration.child('constraints').append(new Element('rsc_location', rule)).id;
}

/** Beside the report, `moved.json` lists the resources that were moved, each with the comment of the commit. */
async function writeReport() {
  const cib = initialCib();
  const logs = new Map(NODES.map((node) => [node, []]));
  const log = (node, time, event) =>
    logs.get(node).push({ time: new Date(time).toISOString(), node, program: 'pacemaker-controld', ...event });
  const moved = [];
  console.error(`Simulating ${COMMITS} commits in ${directory} …`);
  for (const node of NODES) mkdirSync(join(directory, node, 'pengine'), { recursive: true });
  for (let number = 0; number <= COMMITS; number++) {
    let now = Date.UTC(2026, 0, 1) + number * COMMIT_INTERVAL_MS;
    const comment = `change ${number}`;
    const input = `pe-input-${number}.bz2`;
    const author = { user: 'root', client: 'crm', comment, changed: number > 0 ? [commit(cib, number)] : [] };
    log('node1', now, { kind: 'configuration', version: `0.${number + 1}.0`, ...author });
    writeFileSync(join(directory, 'node1', 'pengine', input), await compressed(serializePretty(cib), input));
    const key = { transition: number, coordinator: 'term' };
    log('node1', now, { kind: 'transition', ...key, input, actions: 0, reasons: [] });
    const cluster = schedule(cib, { now });
    simulateTransition(cluster, cluster.graph, new SimulatedCluster(cib, now / 1000), [], (step) => {
      if (step.kind !== 'resource') return;
      const { resource, operation: action, node: target, intervalMs: interval } = step;
      const result = action === 'monitor' && interval === 0 ? 'Not running' : 'OK';
      now += 20;
      log(target, now, { kind: 'action', ...key, resource, action, target, interval, result, failed: false, took: 10 });
      if (action === 'stop') moved.push([resource, comment]);
    });
    log('node1', now, { kind: 'transition-end', ...key, actions: 0, outcome: 'complete' });
  }
  for (const [node, events] of logs) {
    const lines = events.map((event) => `${JSON.stringify(event)}\n`);
    // The text log has about five lines for each event.
    const text = events.map(({ time }, index) => `${time} ${node} pacemaker-controld[1]: ${lines[index]}`.repeat(5));
    writeFileSync(join(directory, node, 'events.jsonl'), lines.join(''));
    writeFileSync(join(directory, node, 'ha-log.txt'), text.join(''));
    writeFileSync(join(directory, node, 'cib.xml'), serializePretty(cib));
  }
  writeFileSync(join(directory, 'description.txt'), '');
  writeFileSync(join(directory, 'moved.json'), JSON.stringify(moved));
}

/** The best of some runs: seconds on the clock, and of CPU time. */
function measure(command, expected, count = RUNS) {
  const env = { PATH: `${at('dist', 'bin')}:${process.env.PATH}`, HOME: directory };
  const runs = Array.from({ length: count }, () => {
    const start = performance.now();
    const script = `crm -H ${directory} history ${command}; times`;
    const output = execFileSync('sh', ['-ec', script], { env, encoding: 'utf8' });
    if (!output.includes(expected)) throw new Error(`history ${command} does not name ${expected}:\n${output}`);
    const times = [
      ...output
        .trimEnd()
        .split('\n')
        .at(-1)
        .matchAll(/(\d+)m([\d.]+)s/g),
    ];
    return [(performance.now() - start) / 1000, times.reduce((sum, [, m, s]) => sum + 60 * m + Number(s), 0)];
  });
  return [0, 1]
    .map((column) =>
      Math.min(...runs.map((run) => run[column]))
        .toFixed(2)
        .padStart(6),
    )
    .join(' ');
}

try {
  if (!existsSync(join(directory, 'moved.json'))) await writeReport();
  const moved = JSON.parse(readFileSync(join(directory, 'moved.json'), 'utf8'));
  const lastMoves = [...new Map(moved)];
  console.log(`${ids.length} resources, ${COMMITS} commits, ${moved.length} moves (goal for why: ${GOAL_SECONDS} s)`);
  console.log(' clock    CPU');
  for (const [resource, comment] of [lastMoves[0], moved.at(-1)]) {
    console.log(`${measure(`why ${resource}`, `"${comment}"`)}  history why ${resource}`);
  }
  if (values.incidents) console.log(`${measure('incidents', `"${moved.at(-1)[1]}"`, 1)}  history incidents`);
} finally {
  if (values.keep === undefined) rmSync(directory, { recursive: true, force: true });
}
