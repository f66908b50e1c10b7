/**
 * A law over Pacemaker's scheduler cases. One or two actions are slow, or the probe after a refresh is. The transition
 * that the DC then calculates is compared with the uninterrupted one: no action begins before one that is ordered
 * before it there, and nothing else is interrupted.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { primitivesOf, printableId } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Cib } from '../../../cib/document/cib.js';
import { RECORD_RESTARTS, type RestartRecord } from '../../../cib/document/restarts.js';
import { perform } from '../../../cib/operations/perform.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { inFlight } from '../../../daemon/controller/dc/in-flight.js';
import { readGraph } from '../../../daemon/controller/transition/graph.js';
import { keepsNodeOnline } from '../../../lib/editing/operations/cleanup/cleaner.js';
import { graphXml } from '../../../lib/scheduler/graph/graph-xml.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { SimulatedCluster } from '../../../lib/simulation/simulated-cluster.js';
import { simulateTransition } from '../../../lib/simulation/transition.js';
import { NEEDS_CASES } from '../../harness/repository.js';
import { findSuite } from './cases.js';
import { Precedence, topOf } from './precedence.js';

const DEFAULT_TIME_MS = Date.UTC(2026, 0, 1);
const TIMEOUT_MS = 1_800_000;
const CHANGES = /^(?:start|stop|promote|demote|migrate_to|migrate_from|stonith|do_shutdown)$/;
const MAX_REFRESHES = 3;

const TICKET_IS_LOST = "a replica that has lost its ticket does not wait for the primary's demotion";
const PROBE_OF_PRIMARY = "a replica's stop does not wait for the probe of another instance, which may need a demotion";
const EXCEPTIONS: Readonly<Record<string, string>> = {
  'container-2': 'as after an abort, the stop of the failed resource ends the reason to restart its container',
  'promoted-10': PROBE_OF_PRIMARY,
  'promoted-2': PROBE_OF_PRIMARY,
  'remote-partial-migrate2': 'without stickiness, an unrelated resource is balanced differently',
  'ticket-promoted-14': TICKET_IS_LOST,
  'ticket-promoted-15': TICKET_IS_LOST,
  'ticket-promoted-3': TICKET_IS_LOST,
  'unfence-definition': 'the instances of an ordered clone are numbered anew, so they start in another sequence',
  'whitebox-fail3': PROBE_OF_PRIMARY,
  'unfence-parameters': 'as after an abort, the stop of the device ends the reason to unfence',
};

const suite = findSuite();
const skip = suite === undefined && NEEDS_CASES;
t.setTimeout(TIMEOUT_MS);

const plainId = (resource: Resource | undefined): string => (resource ? printableId(resource) : '');
const nameOf = ({ task, resource, node }: Action): string => `${task} ${plainId(resource)} on ${node?.name}`;
const synapsesOf = ({ graph }: Cluster): Synapse[] => graph?.synapses ?? [];
const actionsOf = (cluster: Cluster): Action[] => synapsesOf(cluster).map(({ action }) => action);
const changesAmong = (actions: Iterable<Action>): Action[] =>
  [...actions].filter(({ pseudo, task }) => !pseudo && CHANGES.test(task));
const interrupts = ({ task, meta }: Action): boolean =>
  /^(?:stop|demote|migrate_to|stonith)$/.test(task) && meta.get('stonith_action') !== 'on';
const namesOf = (actions: Iterable<Action>): string[] => changesAmong(actions).map(nameOf);

const calculate = (cib: Element, now: number): Cluster => schedule(cib, { now, sanitized: true, safeguards: true });

/** The simulation does not record the fencing of a remote or guest node as the DC does. */
const canSimulate = (cluster: Cluster): boolean =>
  !stallOf(cluster) && !actionsOf(cluster).some(({ task, node }) => task === 'stonith' && node?.remote);

/**
 * A shutdown's deadline overrides some orders, so each has just been requested.
 * @returns the time of the case
 */
function withFreshShutdowns(cib: Element): number {
  const now = Number(cib.get('execution-date')) * 1000 || DEFAULT_TIME_MS;
  for (const pair of cib.child('status')?.walk() ?? [])
    if (pair.get('name') === 'shutdown' && Number(pair.get('value')) > 0) pair.set('value', String(now / 1000));
  return now;
}

function after(cluster: Cluster, synapses = synapsesOf(cluster)): Element {
  const simulated = new SimulatedCluster(cluster.cib.clone(), Math.floor(cluster.run.now / 1000));
  simulateTransition(cluster, { synapses }, simulated, [], () => {});
  // A controller gives it the id of its node. Some old cases do not.
  for (const state of simulated.cib.child('status')?.elements('node_state') ?? [])
    state.child('lrm')?.set('id', state.id ?? '');
  return simulated.cib;
}

interface Expected {
  readonly waiting: readonly string[];
  /** The interruptions that the uninterrupted transitions have too. */
  readonly allowed: readonly string[];
}

function faultsAmong(
  begun: readonly Action[],
  { waiting, allowed }: Expected,
  isExcused = (_: Action) => false,
): string[] {
  return changesAmong(begun).flatMap((action) => {
    const name = nameOf(action);
    if (waiting.includes(name) && !isExcused(action)) return `${name} does not wait`;
    return interrupts(action) && !allowed.includes(name) ? `${name} is needless` : [];
  });
}

/** Of each kind, the last action and the one with the most behind it; the latter also with a concurrent one. */
function slowChoices(candidates: readonly Action[], precedence: Precedence): Action[][] {
  const followers = new Map(candidates.map((action) => [action, precedence.withFollowers([action])]));
  const ranked = [...candidates].sort((a, b) => (followers.get(b)?.size ?? 0) - (followers.get(a)?.size ?? 0));
  const firstOfKinds = (actions: readonly Action[]): Action[] =>
    actions.filter((action) => action === actions.find(({ task }) => task === action.task));
  const leading = firstOfKinds(ranked);
  const pairs = leading.flatMap((one) => {
    const other = changesAmong(ranked).find((each) => !followers.get(one)?.has(each) && !followers.get(each)?.has(one));
    return other ? [[one, other]] : [];
  });
  return [...[...new Set([...leading, ...firstOfKinds([...candidates].reverse())])].map((each) => [each]), ...pairs];
}

/** Those that the DC is to record for later, and those that each transition would repeat while the action runs. */
function needlessRestarts(during: Cluster, allowed: readonly string[], later: readonly string[]): string[] {
  const records = actionsOf(during).flatMap(({ meta }): RestartRecord[] =>
    JSON.parse(meta.get(RECORD_RESTARTS) ?? '[]'),
  );
  const recorded = records.map(({ id }) => `stop ${id.replace('-on-', ' on ')}`);
  const begun = namesOf(actionsOf(during));
  const stops = begun.filter((name) => name.startsWith('stop ') && begun.includes(name.replace('stop', 'start')));
  const again = stops.length > 0 ? namesOf(actionsOf(calculate(after(during), during.run.now))) : [];
  return [
    ...recorded.filter((name) => !allowed.includes(name)).map((name) => `${name} is recorded needlessly`),
    ...stops.filter((name) => again.includes(name) && !later.includes(name)).map((name) => `${name} is repeated`),
  ];
}

/** All that does not follow the slow actions has ended. */
async function faultsOfSlowActions(cluster: Cluster, next: Cluster): Promise<string[]> {
  const { now } = cluster.run;
  const synapses = synapsesOf(cluster);
  const precedence = new Precedence(synapses);
  const sent = new Map(readGraph(graphXml(cluster, { synapses })).synapses.map(({ action }) => [action.id, action]));
  const candidates = actionsOf(cluster).filter(
    ({ id, pseudo, task }) => !pseudo && !sent.get(id)?.noWait && task !== 'clear_failcount' && task !== 'lrm_delete',
  );
  const later = namesOf(actionsOf(next));
  const faults: string[] = [];
  for (const slow of slowChoices(candidates, precedence)) {
    const unfinished = precedence.withFollowers(slow);
    const ended = synapses.filter(({ action }) => !unfinished.has(action));
    const cib = new Cib(after(cluster, ended));
    for (const order of slow.flatMap(({ id }) => sent.get(id) ?? []))
      for (const request of inFlight(order, `${order.id}:9999:${order.expected}:term`, now / 1000, () => false))
        await perform(cib, request, { now });
    const during = calculate(cib.root, now);
    const waiting = namesOf(precedence.withDependants(slow)).filter((name) => !later.includes(name));
    const afterChanges = namesOf(precedence.withDependants(slow.filter(({ task }) => task !== 'monitor')));
    // Within a transition, every move waits for every probe. A probe in flight holds only what it can forbid.
    const isUnaffected = (action: Action): boolean =>
      !afterChanges.includes(nameOf(action)) && !slow.some(({ resource }) => resource?.xml === action.resource?.xml);
    const allowed = [...namesOf(unfinished), ...later];
    const found = faultsAmong(actionsOf(during), { waiting, allowed }, isUnaffected);
    found.push(...needlessRestarts(during, allowed, later));
    if (stallOf(during) && !stallOf(calculate(after(cluster, ended), now))) found.push('a stall');
    faults.push(...found.map((fault) => `during ${slow.map(nameOf).join(' and ')}: ${fault}`));
  }
  return faults;
}

function setAttribute(owner: Element | undefined, set: string, name: string, value: string): void {
  const pair = new Element('nvpair', { id: 'refresh-pair', name, value });
  owner?.append(new Element(set, { id: 'refresh', score: 'INFINITY' }, [pair]));
}

const configured = (cib: Element, name: string, id: string | undefined): Element | undefined =>
  [...(cib.child('configuration')?.walk() ?? [])].find((each) => each.name === name && each.id === id);

/** What else happens at the time of a refresh. */
const EVENTS: Readonly<Record<string, (cib: Element, resource: Resource, node: Node) => void>> = {
  'nothing else': () => {},
  maintenance(cib, resource) {
    const { name, id } = topOf(resource).xml;
    setAttribute(configured(cib, name, id), 'meta_attributes', 'maintenance', 'true');
  },
  standby: (cib, _, { id }) => setAttribute(configured(cib, 'node', id), 'instance_attributes', 'standby', 'on'),
};

/** The history of an active resource is erased on its node, and its probe is due or running. */
function faultsOfRefresh(whole: Cluster, primitive: Resource, node: Node): string[] {
  const { now } = whole.run;
  const id = primitive.historyId ?? primitive.id;
  const own = actionsOf(whole).filter(
    (action) => interrupts(action) && plainId(action.resource) === plainId(primitive) && action.node === node,
  );
  const waiting = namesOf(new Precedence(synapsesOf(whole)).withDependants(own));
  const cib = whole.cib.clone();
  const status = cib.child('status');
  status?.child('node_state', node.id)?.child('lrm')?.child('lrm_resources')?.child('lrm_resource', id)?.remove();
  const due = calculate(cib, now);
  const isProbe = (action: Action): boolean =>
    action.task === 'monitor' &&
    action.intervalMs === 0 &&
    nameOf(action) === `monitor ${plainId(primitive)} on ${node.name}`;
  const probes = actionsOf(due).filter(isProbe);
  if (probes.length !== 1) return [];
  const expected = { waiting, allowed: namesOf(actionsOf(whole)) };
  const behindProbe = new Precedence(synapsesOf(due)).withFollowers(probes);
  const early = actionsOf(due).filter((action) => !behindProbe.has(action));
  const atOnce = faultsAmong(early, expected).map((fault) => `${fault} at once`);
  const running = cib.clone();
  const sent = { id: '1:9999:7:term', operation: 'probe', node: node.name, host: node.name, resource: id };
  running.child('status')?.append(new Element('in_flight', sent));
  return [...atOnce, ...faultsAmong(actionsOf(calculate(running, now)), expected)];
}

function faultsOfRefreshes(idle: Cluster): string[] {
  const isOrdered = (resource: Resource): boolean =>
    idle.orderings.some(
      ({ constraint, firstResource: first }) => constraint && first && topOf(first) === topOf(resource),
    );
  const active = primitivesOf(idle).filter((primitive) => {
    const [node, other] = primitive.activeNodes;
    if (node?.kind !== 'cluster' || !node.online || other) return false;
    return !primitive.failed && primitive.managed && !keepsNodeOnline(primitive, node);
  });
  const byService = new Map(active.map((each) => [topOf(each), each]));
  const chosen = [...byService.values()].sort((a, b) => Number(isOrdered(b)) - Number(isOrdered(a)));
  return chosen.slice(0, MAX_REFRESHES).flatMap((primitive) =>
    Object.entries(EVENTS).flatMap(([event, apply]) => {
      const { name } = primitive.activeNodes[0] as Node;
      const cib = idle.cib.clone();
      apply(cib, primitive, primitive.activeNodes[0] as Node);
      const whole = calculate(cib, idle.run.now);
      const faults = faultsOfRefresh(whole, primitive, whole.nodes.find((node) => node.name === name) as Node);
      return faults.map((fault) => `after a refresh of ${plainId(primitive)} on ${name}, with ${event}: ${fault}`);
    }),
  );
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
      const cluster = calculate(root, withFreshShutdowns(root));
      if (!canSimulate(cluster)) continue;
      const next = calculate(after(cluster), cluster.run.now);
      const faults = await faultsOfSlowActions(cluster, next);
      if (changesAmong(actionsOf(next)).length === 0) faults.push(...faultsOfRefreshes(next));
      if (name in EXCEPTIONS) t.not(faults.length, 0, `${name} is still an exception`);
      else t.same(faults, [], name);
    }
  },
);
