/** Collects the evidence in a report of ours, of crmsh or of Pacemaker's `crm_report`. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isGuest } from '../../../../cib/cluster/model/relations.js';
import { unpack } from '../../../../cib/cluster/unpack.js';
import { CibError } from '../../../../cib/result/error.js';
import { upgradeConfigured } from '../../../../cib/upgrade/configured.js';
import type { Element } from '../../../../cib/xml/element.js';
import { parseDocument } from '../../../../cib/xml/parse.js';
import { parseDocument as parseCorosync, sectionsAt, valuesAt } from '../../../../daemon/corosync/document.js';
import { readText } from '../../../../daemon/host/fs/text.js';
import type { EventRecord } from '../../../../daemon/host/logging/events.js';
import { totemSettings } from '../../../../daemon/membership/totem/settings.js';
import { clockErrors } from '../../history/clocks.js';
import type { Report } from '../../history/report.js';
import { type Decision, type Evidence, type Fact, type NodeHost, ofKind, type Transition } from '../evidence.js';
import { survivorsView } from '../membership.js';
import { outagesIn } from '../outages.js';
import { Transitions } from '../transitions.js';
import { recordedOperations } from './cib-history.js';
import { decisionOf, type SavedInput } from './decision.js';
import { primitivesIn } from './dependencies.js';
import { pacemakerEvents } from './pacemaker-log.js';

/** The latest inputs whose operation history is read where a node's log is missing. */
const MAX_HISTORIES = 100;
/** The nodes log the same fencing result within this time. */
const SAME_RESULT_MS = 5000;

export interface Reading {
  readonly evidence: Evidence;
  /** How far each node's clock is ahead, in milliseconds. */
  readonly clocks: ReadonlyMap<string, number>;
}

export async function readEvidence(report: Report): Promise<Reading> {
  const { logged, clocks } = loggedFacts(report);
  const seen = survivorsView(logged);
  const transitions = new Transitions(seen);
  const inputs = new SavedInputs(report, transitions.all);
  const current = await readCib(firstFile(report, 'cib.xml.live') ?? firstFile(report, 'cib.xml'));
  const first = await inputs.first();
  const { nodes, ...resources } = inventory([first?.cib, current?.cib]);
  const withLog = new Set(logged.map(({ node }) => node));
  // Nodes that had nothing to log are in the report all the same.
  const quiet = report.logs.map(({ node }) => node);
  const nodesWithoutLog = nodes.filter((node) => !withLog.has(node) && !quiet.includes(node));
  const recent = nodesWithoutLog.length > 0 ? transitions.all.slice(-MAX_HISTORIES) : [];
  const histories = [first, current];
  for (const transition of recent) histories.push(await inputs.of(transition));
  const recorded = unlogged(histories, seen, nodesWithoutLog);
  const facts = [...recorded, ...seen].sort((a, b) => a.at - b.at);
  const decisions = new Map<Transition, Decision>();
  for (const transition of transitions.explaining(outagesIn({ facts, ...resources }))) {
    const input = await inputs.of(transition);
    const previous = transitions.before(transition);
    const earlier = (previous ?? seen[0] ?? transition).at;
    if (input) decisions.set(transition, decisionOf(input, previous && (await inputs.of(previous))?.cib, earlier));
  }
  return { evidence: { facts, decisions, nodesWithoutLog, detectionMs: detectionMs(report), ...resources }, clocks };
}

/** Event logs, and text logs for the nodes and times that have none. */
function loggedFacts({ events, logs, year }: Report): { logged: Fact[]; clocks: Reading['clocks'] } {
  const isUncovered = ({ node, time }: EventRecord): boolean => {
    const begin = events.get(node)?.[0]?.time;
    return begin === undefined || Date.parse(time) < Date.parse(begin) - 1000;
  };
  const parsed = pacemakerEvents(logs, new Date(year, 11, 31)).filter(isUncovered);
  const own = [...events].flatMap(([node, records]) => records.map((record) => ({ ...record, node })));
  const all = [...parsed, ...own].map((event) => ({ node: event.node, at: Date.parse(event.time), event }));
  const clocks = clockErrors(all);
  const facts = all.map(({ node, at, event }): Fact => ({ ...event, at: Math.round(at - (clocks.get(node) ?? 0)) }));
  const fencedAt = new Map<string, number>();
  const logged = facts
    .sort((a, b) => a.at - b.at)
    .filter((fact) => {
      if (fact.kind !== 'fenced') return true;
      const key = `${fact.id} ${fact.succeeded}`;
      if (fact.at - (fencedAt.get(key) ?? 0) < SAME_RESULT_MS) return false;
      fencedAt.set(key, fact.at);
      return true;
    });
  return { logged, clocks };
}

/** The operations in CIBs that no log has: from before the logs, or on a node without one. */
function unlogged(
  inputs: readonly (SavedInput | undefined)[],
  logged: readonly Fact[],
  nodesWithoutLog: readonly string[],
): Fact[] {
  const lost = new Set([...ofKind(logged, 'lost'), ...ofKind(logged, 'fenced')].map(({ target }) => target));
  const keyOf = ({ resource, action, target, coordinator, transition, interval, failed }: Fact & { kind: 'action' }) =>
    [resource, action, target, coordinator, transition, interval, failed].join(' ');
  const known = new Set(ofKind(logged, 'action').map(keyOf));
  const begin = logged[0]?.at ?? Number.POSITIVE_INFINITY;
  const operations = inputs.flatMap((input) => (input ? recordedOperations(input.cib, (node) => lost.has(node)) : []));
  return operations.filter((operation) => {
    const isUnlogged = operation.at < begin ? !operation.failed : nodesWithoutLog.includes(operation.node);
    return isUnlogged && !known.has(keyOf(operation)) && known.add(keyOf(operation));
  });
}

function inventory(cibs: readonly (Element | undefined)[]) {
  const [nodes, fenceDevices, hosts] = [new Set<string>(), new Set<string>(), new Map<string, NodeHost>()];
  for (const cib of cibs.filter((each) => each !== undefined)) {
    const cluster = unpack(cib, { now: 0, validateOnly: true });
    for (const { id, fenceDevice } of cluster.resources.flatMap(primitivesIn)) {
      if (fenceDevice) fenceDevices.add(id.replace(/:\d+$/, ''));
    }
    for (const node of cluster.nodes) {
      const host = isGuest(node) ? node.remote.launcher : node.remote;
      if (host) hosts.set(node.name, { resource: host.id, isGuest: isGuest(node) });
      else nodes.add(node.name);
    }
  }
  return { nodes: [...nodes], fenceDevices, hosts };
}

const firstFile = ({ directory, nodes }: Report, name: string): string | undefined =>
  [...nodes.map((node) => join(directory, node, name)), join(directory, name)].find((file) => existsSync(file));

/** Undefined if it is missing or unreadable: the analysis then reports the gap. */
async function readCib(file: string | undefined, now = 0): Promise<SavedInput | undefined> {
  if (file === undefined || !existsSync(file)) return undefined;
  try {
    const text = await readText(file);
    const { root: cib } = await upgradeConfigured(parseDocument(text));
    if (!cib.child('configuration')) return undefined;
    return { cib, now: 1000 * Number(cib.get('execution-date')) || now, sanitized: text.includes('value="****') };
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
}

class SavedInputs {
  private readonly read = new Map<Transition, Promise<SavedInput | undefined>>();

  constructor(
    private readonly report: Report,
    private readonly transitions: readonly Transition[],
  ) {}

  of(transition: Transition): Promise<SavedInput | undefined> {
    const file = join(this.report.directory, basename(transition.node), 'pengine', basename(transition.input));
    const input =
      this.read.get(transition) ?? readCib(this.isOverwritten(transition) ? undefined : file, transition.at);
    this.read.set(transition, input);
    return input;
  }

  async first(): Promise<SavedInput | undefined> {
    for (const transition of this.transitions) {
      const input = await this.of(transition);
      if (input) return input;
    }
    return undefined;
  }

  /** A series of inputs wraps around. Consecutive transitions share a file only if their inputs are equal. */
  private isOverwritten(transition: Transition): boolean {
    const later = this.transitions.filter(({ node, at }) => node === transition.node && at > transition.at);
    const next = later.findIndex(({ input }) => input !== transition.input);
    return next >= 0 && later.slice(next).some(({ input }) => input === transition.input);
  }
}

/** Corosync declares the token lost, then waits for consensus. The embedded engine takes no longer. */
function detectionMs(report: Report): number | undefined {
  const file = firstFile(report, 'corosync.conf');
  if (file === undefined) return undefined;
  try {
    const document = parseCorosync(readFileSync(file, 'utf8'), file);
    const [token, consensus, tokenCoefficient] = ['token', 'consensus', 'token_coefficient'].map((name) =>
      Number(valuesAt(document, `totem.${name}`).at(-1)),
    );
    const settings = totemSettings(sectionsAt(document, ['nodelist', 'node']).length, {
      ...(token ? { token } : {}),
      ...(consensus ? { consensus } : {}),
      ...(tokenCoefficient !== undefined && tokenCoefficient >= 0 ? { tokenCoefficient } : {}),
    });
    return settings.token + settings.consensus;
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
}
