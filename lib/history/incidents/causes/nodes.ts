/** Traces node joins, shutdowns, restarts and losses. */
import { type Fact, type FactOf, ofKind, type Transition } from '../evidence.js';
import { SAME_MEMBERSHIP_MS } from '../membership.js';
import type { Restart } from '../restarts.js';
import { origin, type Trace } from './trace.js';

export type Loss = FactOf<'lost'> | FactOf<'fenced'>;

export const lossOf = (node: string, at: number): Trace => origin('node-lost', at, `${node} was lost`, { node });

export const fencingOf = ({ target: node, at, client }: FactOf<'fencing' | 'fenced'>): Trace =>
  origin('fencing', at, `${node} was fenced at the request of ${client.replace(/\.\d+$/, '')}`, { node });

export function restartOf({ started, lastEntry, wasShutDown }: Restart): Trace {
  if (wasShutDown) return origin('shutdown', lastEntry ?? started.at, 'all nodes were shut down');
  const trace = origin('restart', started.at, 'all nodes restarted without a shutdown');
  return { ...trace, gaps: ['The nodes went down at an unknown time after their last log entries'] };
}

export class NodeEvents {
  constructor(private readonly events: readonly Fact[]) {}

  /** The request to shut a node down, unless the node has started since. */
  stopping(node: string, time: number): Fact | undefined {
    const last = this.events.findLast((fact) => {
      return fact.node === node && fact.at < time && (fact.kind === 'stopping' || fact.kind === 'started');
    });
    return last?.kind === 'stopping' ? last : undefined;
  }

  shutdown(node: string, time: number): Trace {
    return origin('shutdown', this.stopping(node, time)?.at ?? time, `${node} was shut down`, { node });
  }

  /** A node's launcher started while the cluster believed that its resources were running. */
  restart({ node, at }: FactOf<'started'>): Trace {
    if (this.stopping(node, at)) return this.shutdown(node, at);
    return origin('restart', at, `${node} restarted without a shutdown`, { node });
  }

  hasStarted(node: string, from: number, to: number): boolean {
    return ofKind(this.events, 'started').some((fact) => fact.node === node && fact.at > from && fact.at <= to);
  }

  join(node: string, time: number): Trace {
    const fact = this.events.findLast((each) => {
      return (
        each.at <= time &&
        (each.kind === 'member' ? each.target === node : each.kind === 'started' && each.node === node)
      );
    });
    return origin('join', fact?.at ?? time, `${node} joined the cluster`, { node });
  }

  /** The first event of a node's latest absence. */
  absence(node: string, time: number): Loss | FactOf<'left'> | undefined {
    const nodeEvents = this.events.filter((fact) => fact.at <= time && 'target' in fact && fact.target === node);
    const isAbsence = (fact: Fact): fact is Loss | FactOf<'left'> =>
      fact.kind === 'lost' ||
      fact.kind === 'left' ||
      (fact.kind === 'fenced' && fact.succeeded && fact.action !== 'on');
    const last = nodeEvents.findLastIndex(isAbsence);
    const arrival = nodeEvents.slice(0, Math.max(0, last)).findLastIndex(({ kind }) => kind === 'member');
    return nodeEvents.slice(arrival + 1).find(isAbsence);
  }

  /** The change of membership with which a DC last gained or lost quorum. */
  quorumChange({ node, at }: Transition): {
    readonly at: number;
    readonly change: FactOf<'member' | 'lost' | 'left'> | undefined;
  } {
    const quorum = ofKind(this.events, 'quorum').findLast((fact) => fact.node === node && fact.at <= at);
    const kinds = quorum?.quorate ? ['member'] : ['lost', 'left'];
    const change = this.events.findLast((fact): fact is FactOf<'member' | 'lost' | 'left'> => {
      return kinds.includes(fact.kind) && quorum !== undefined && Math.abs(fact.at - quorum.at) <= SAME_MEMBERSHIP_MS;
    });
    return { at: quorum?.at ?? at, change };
  }
}
