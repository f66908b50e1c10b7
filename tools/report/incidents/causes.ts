/** Traces an outage back to its first cause. */
import {
  type Decision,
  type Evidence,
  type Fact,
  type FactOf,
  type Operation,
  ofKind,
  type PlannedChange,
  type Transition,
} from './evidence.js';
import { type Cause, timeText } from './incident.js';
import { SAME_MEMBERSHIP_MS } from './membership.js';
import { isOrdered, type Outage } from './outages.js';
import type { Transitions } from './transitions.js';
import { triggerOf } from './trigger.js';

export interface Trace {
  readonly cause: Cause;
  readonly chain: readonly string[];
  readonly gaps: readonly string[];
}

const origin = (cause: Cause): Trace => ({ cause, chain: [], gaps: [] });
const extend = (trace: Trace, ...links: readonly string[]): Trace => ({ ...trace, chain: [...trace.chain, ...links] });
const unknown = (at: number, gap: string): Trace => ({
  cause: { kind: 'unknown', time: timeText(at), text: 'unknown' },
  chain: [],
  gaps: [gap],
});

export const operationText = ({ action, interval, resource, target }: Operation): string =>
  `${action === 'monitor' && interval === 0 ? 'probe' : action} of ${resource} on ${target}`;

export const failureText = (operation: Operation): string =>
  `${operationText(operation)} failed: ${operation.result}${operation.reason ? ` (${operation.reason})` : ''}`;

function failure(operation: Operation): Trace {
  const { at, target: node, resource } = operation;
  return origin({ kind: 'failure', time: timeText(at), text: failureText(operation), node, resource });
}

/** The request to fence a node that was pending at a time. */
export function pendingFencing(facts: readonly Fact[], node: string, time: number): FactOf<'fencing'> | undefined {
  const finished = ofKind(facts, 'fenced').findLast(({ target, at }) => target === node && at < time);
  return ofKind(facts, 'fencing').find(({ target, action, at }) => {
    return target === node && action !== 'on' && at <= time && at > (finished?.at ?? 0);
  });
}

export class Causes {
  private readonly traces = new Map<Outage, Trace>();
  /** The facts other than operations, which are the great majority. */
  private readonly events: readonly Fact[];

  constructor(
    private readonly evidence: Evidence,
    private readonly transitions: Transitions,
    private readonly outages: readonly Outage[],
  ) {
    this.events = evidence.facts.filter(({ kind }) => kind !== 'action');
  }

  of(outage: Outage): Trace {
    const trace = this.traces.get(outage) ?? this.trace(outage);
    this.traces.set(outage, trace);
    return trace;
  }

  private trace(outage: Outage): Trace {
    const { resource, role, node, onset } = outage;
    const place = `${resource} was ${role === 'Promoted' ? 'promoted' : 'running'} on ${node}`;
    if (onset.kind !== 'action') return extend(this.nodeDown(onset), place);
    const host = this.outages.find((other) => other.onset === onset && other.resource === onset.resource);
    if (onset.resource !== resource) return extend(host ? this.of(host) : failure(onset), place);
    if (isOrdered(onset)) return this.ordered(onset, outage.start);
    if (onset.interval > 0) return failure(onset);
    return unknown(onset.at, `A probe found ${resource} stopped on ${node}; the logs do not show when or why`);
  }

  private nodeDown(onset: FactOf<'lost'> | FactOf<'fenced'>): Trace {
    const { target: node, at } = onset;
    const request = pendingFencing(this.events, node, at);
    const client = request?.client ?? (onset.kind === 'fenced' ? onset.client : undefined);
    if (client === undefined) return origin({ kind: 'node-lost', time: timeText(at), text: `${node} was lost`, node });
    const isScheduled = request !== undefined && client.startsWith('pacemaker-controld');
    const transition = isScheduled ? this.transitions.on(request.node, request.at) : undefined;
    const reason = transition && this.evidence.decisions.get(transition)?.fencing.get(node);
    const [, failed] = /^(\S+) failed there/.exec(reason ?? '') ?? [];
    if (failed) return extend(this.failed(failed.replace(/:\d+$/, ''), node, request?.at ?? at), `${node} was fenced`);
    const text = `${node} was fenced${reason ? `: ${reason}` : ` at the request of ${client.replace(/\.\d+$/, '')}`}`;
    return origin({ kind: 'fencing', time: timeText(request?.at ?? at), text, node });
  }

  /** A failed operation is the first cause, unless it was part of the recovery from an earlier one. */
  private failed(resource: string, node: string | undefined, time: number): Trace {
    const operation = ofKind(this.evidence.facts, 'action').findLast((each) => {
      return each.failed && each.resource === resource && (!node || each.target === node) && each.at <= time;
    });
    if (!operation) return unknown(time, `${resource} had failed, but the logs do not have that operation`);
    const outage = this.outages.find((each) => {
      const isOpen = each.start <= operation.at && (each.end?.at ?? time) >= operation.at;
      return each.resource === resource && isOpen && each.start < time && (!each.isPartial || each.node === node);
    });
    if (!outage) return failure(operation);
    return outage.onset === operation && !isOrdered(operation)
      ? this.of(outage)
      : extend(this.of(outage), failureText(operation));
  }

  /** The first transition that planned an operation has its reason; later ones only continue it. */
  private ordered(operation: Operation, start: number): Trace {
    const { resource, target } = operation;
    const run = this.transitions.leadingTo(operation);
    let found: [Transition, Decision, PlannedChange] | undefined;
    for (const transition of run) {
      const decision = this.evidence.decisions.get(transition);
      const change = decision?.changes.find((each) => {
        return each.resource === resource && each.origin === target && each.interrupts;
      });
      if (!decision || !change) break;
      found = [transition, decision, change];
    }
    if (!found) return unknown(start, this.missingDecision(operation, run[0]));
    const [transition, decision, change] = found;
    const { root, links } = rootOf(decision, change);
    return extend(this.ownReason(transition, decision, root, start), ...links);
  }

  private missingDecision(operation: Operation, transition: Transition | undefined): string {
    if (!transition) return `No log has the transition that ordered the ${operationText(operation)}`;
    const input = `Scheduler input ${transition.input} of ${transition.node}`;
    return this.evidence.decisions.has(transition)
      ? `${input} does not reproduce the ${operationText(operation)}`
      : `${input} is missing or unreadable`;
  }

  private ownReason(transition: Transition, decision: Decision, change: PlannedChange, start: number): Trace {
    const facts = this.events;
    const { resource, origin: node = '', reason } = change;
    const time = Math.min(transition.at + SAME_MEMBERSHIP_MS, start);
    switch (reason?.kind) {
      case 'node':
        return this.unclean(resource, node, transition);
      case 'failure':
        return this.failed(resource, change.origin, time);
      case 'shutdown':
        return this.shutdown(node, time);
      case 'quorum':
        return this.quorum(transition);
      default: {
        const previous = this.transitions.before(transition);
        const trigger = triggerOf({ facts, transition, previous, decision, change });
        const loss = trigger.cause.kind === 'unknown' ? this.lossBetween(previous, transition) : undefined;
        if (loss) return extend(this.nodeDown(loss), reason?.text ?? `${resource} was placed anew without that node`);
        return { ...trigger, chain: reason ? [reason.text] : [] };
      }
    }
  }

  /** A node that was lost or fenced between two transitions changes the balance of the others too. */
  private lossBetween(previous: Transition | undefined, transition: Transition): FactOf<'lost'> | undefined {
    const { facts } = this.evidence;
    const isRecent = ({ at }: { readonly at: number }): boolean => at > (previous?.at ?? 0) && at <= transition.at;
    const fenced = ofKind(facts, 'fenced').findLast((fact) => fact.succeeded && fact.action !== 'on' && isRecent(fact));
    return ofKind(facts, 'lost').findLast(
      (fact) => isRecent(fact) || (fact.target === fenced?.target && fact.at <= fenced.at),
    );
  }

  private unclean(resource: string, node: string, transition: Transition): Trace {
    const outages = this.outages.filter((each) => each.resource === resource && each.node === node);
    const outage = outages.find((each) => (each.end?.at ?? Number.POSITIVE_INFINITY) > transition.at);
    if (outage && !isOrdered(outage.onset)) return this.of(outage);
    return unknown(transition.at, `${node} was unclean, but the logs do not show why`);
  }

  private shutdown(node: string, time: number): Trace {
    const request = ofKind(this.events, 'stopping').findLast((fact) => fact.node === node && fact.at <= time);
    return origin({ kind: 'shutdown', time: timeText(request?.at ?? time), text: `${node} was shut down`, node });
  }

  private quorum(transition: Transition): Trace {
    const facts = this.events;
    const lost = ofKind(facts, 'quorum').findLast(({ node, at }) => node === transition.node && at <= transition.at);
    const time = lost?.at ?? transition.at;
    const isNear = ({ at }: { readonly at: number }): boolean => Math.abs(at - time) <= SAME_MEMBERSHIP_MS;
    const [loss, left] = [ofKind(facts, 'lost').findLast(isNear), ofKind(facts, 'left').findLast(isNear)];
    const text = 'the cluster lost quorum';
    if (loss) return extend(this.nodeDown(loss), text);
    if (left) return extend(this.shutdown(left.target, time), text);
    return origin({ kind: 'quorum', time: timeText(time), text });
  }
}

/** The nearest change that has a reason of its own, and the dependencies that lead from it to the given one. */
function rootOf({ changes }: Decision, change: PlannedChange): { root: PlannedChange; links: readonly string[] } {
  const paths = new Map<PlannedChange, readonly string[]>([[change, []]]);
  for (const [next, links] of paths) {
    if (next.reason && next.reason.kind !== 'preference') return { root: next, links };
    for (const { change: index, text } of next.follows) {
      const other = changes[index];
      if (other && !paths.has(other)) paths.set(other, [text, ...links]);
    }
  }
  const [root, links] = [...paths].find(([{ reason }]) => reason) ?? [change, []];
  return { root, links };
}
