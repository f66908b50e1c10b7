/**
 * A law over Pacemaker's scheduler cases. One action of a case's transition is slow, and all that does not follow it has
 * ended. The transition that the DC then calculates is compared with the case's own.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import { Cib } from '../../../cib/document/cib.js';
import { perform } from '../../../cib/operations/perform.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { inFlight } from '../../../daemon/controller/dc/in-flight.js';
import { readGraph } from '../../../daemon/controller/transition/graph.js';
import { graphXml } from '../../../lib/scheduler/graph/graph-xml.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { SimulatedCluster } from '../../../lib/simulation/simulated-cluster.js';
import { simulateTransition } from '../../../lib/simulation/transition.js';
import { findSuite } from './cases.js';

const DEFAULT_TIME_MS = Date.UTC(2026, 0, 1);
const TIMEOUT_MS = 900_000;
const CHANGES = /^(?:start|stop|promote|demote|migrate_to|migrate_from|stonith|do_shutdown)$/;
const INTERRUPTS = /^(?:stop|demote|migrate_to|stonith)$/;

const EXCEPTIONS: Readonly<Record<string, string>> = {
  'container-2': 'as after an abort, the stop of the failed resource ends the reason to restart its container',
  'group-dependents': 'the groups between the slow start and its last dependant have migrated, and are active',
  'remote-partial-migrate2': 'without stickiness, an unrelated resource is balanced differently',
  'unfence-parameters': 'as after an abort, the stop of the device ends the reason to unfence',
};

const suite = findSuite();
const skip = suite === undefined && 'needs `npm run scheduler-cases`';
t.setTimeout(TIMEOUT_MS);

const nameOf = ({ task, resource, node }: Action): string =>
  `${task} ${resource?.id.replace(/:\d+$/, '') ?? ''} on ${node?.name}`;
const changesIn = (synapses: readonly Synapse[] = []): Action[] =>
  synapses.map(({ action }) => action).filter(({ pseudo, task }) => !pseudo && CHANGES.test(task));

const calculate = (cib: Element, now: number): Cluster => schedule(cib, { now, sanitized: true, safeguards: true });

function after(cluster: Cluster, synapses: Synapse[]): Element {
  const simulated = new SimulatedCluster(cluster.cib.clone(), Math.floor(cluster.run.now / 1000));
  simulateTransition(cluster, { synapses }, simulated, [], () => {});
  // A controller gives it the id of its node. Some old cases do not.
  for (const state of simulated.cib.child('status')?.elements('node_state') ?? [])
    state.child('lrm')?.set('id', state.id ?? '');
  return simulated.cib;
}

function withFollowers(synapses: readonly Synapse[], first: Action): Set<Action> {
  const found = new Set([first]);
  for (const each of found) for (const { action, inputs } of synapses) if (inputs.includes(each)) found.add(action);
  return found;
}

async function faultsOf(cluster: Cluster, synapses: Synapse[]): Promise<string[]> {
  const { now } = cluster.run;
  const sent = readGraph(graphXml(cluster, { synapses })).synapses.map(({ action }) => action);
  const next = changesIn(calculate(after(cluster, synapses), now).graph?.synapses).map(nameOf);
  // The last action of each kind, which has the most behind it.
  const kinds = new Map(synapses.filter(({ action }) => !action.pseudo).map(({ action }) => [action.task, action]));
  const faults: string[] = [];
  for (const slow of kinds.values()) {
    const order = sent.find(({ id }) => id === slow.id);
    if (!order || order.noWait || slow.task === 'clear_failcount' || slow.task === 'lrm_delete') continue;
    const unfinished = withFollowers(synapses, slow);
    const ended = synapses.filter(({ action }) => !unfinished.has(action));
    const cib = new Cib(after(cluster, ended));
    for (const request of inFlight(order, `${slow.id}:9999:${order.expected}:term`, now / 1000, () => false))
      await perform(cib, request, { now });
    const during = calculate(cib.root, now);
    const following = changesIn(synapses.filter(({ action }) => unfinished.has(action))).map(nameOf);
    const report = (what: string) => faults.push(`during ${nameOf(slow)}: ${what}`);
    if (stallOf(during) && !stallOf(calculate(after(cluster, ended), now))) report('a stall');
    for (const action of changesIn(during.graph?.synapses)) {
      const name = nameOf(action);
      // Within a transition, every move waits for every probe. A probe in flight holds only what it can forbid.
      const isUnaffected = slow.task === 'monitor' && action.resource?.xml.id !== slow.resource?.xml.id;
      if (next.includes(name) || (isUnaffected && following.includes(name))) continue;
      if (following.includes(name)) report(`${name} does not wait`);
      else if (INTERRUPTS.test(action.task)) report(`${name} is needless`);
    }
  }
  return faults;
}

t.test(
  'what follows a slow action waits, and nothing else is interrupted',
  { timeout: TIMEOUT_MS, skip },
  async (t) => {
    if (!suite) return;
    for (const name of suite.names) {
      await setImmediate();
      const file = join(suite.folder, 'xml', `${name}.xml`);
      const { root } = await upgradeConfigured(parseXml(readFileSync(file, 'utf8')), {});
      const cluster = calculate(root, Number(root.get('execution-date')) * 1000 || DEFAULT_TIME_MS);
      const synapses = cluster.graph?.synapses ?? [];
      // The simulation does not record the fencing of a remote or guest node as the DC does.
      if (stallOf(cluster) || synapses.some(({ action }) => action.task === 'stonith' && action.node?.remote)) continue;
      const faults = await faultsOf(cluster, synapses);
      if (name in EXCEPTIONS) t.not(faults.length, 0, `${name} is still an exception`);
      else t.same(faults, [], name);
    }
  },
);
