import { isProbe } from '../../../cib/cluster/operations/key.js';
import type { AdvisedTimeouts } from '../../../cib/document/advised-timeouts.js';
import type { AgentReference } from '../../../lib/clients/executor/executor.js';
import type { GraphAction } from '../transition/graph.js';
import { readKey } from '../transition/key.js';
import { type AgentTraits, NO_TRAITS, readTimeouts, readTraits } from './traits.js';

/** An action that the DC has ordered, with its transition key. */
export interface Ordered {
  readonly action: GraphAction;
  readonly key: string;
}

/** Operations whose entries carry digests for reloads and secrets. */
const DIGESTED = new Set([
  'start',
  'monitor',
  'promote',
  'demote',
  'reload',
  'reload-agent',
  'migrate_to',
  'migrate_from',
  'notify',
]);
/** Standards whose agents take parameters. */
const WITH_PARAMETERS = new Set(['ocf', 'stonith']);

export const agentName = ({ standard, provider, type }: AgentReference): string =>
  [standard, ...(provider === undefined ? [] : [provider]), type].join(':');

function transitionOf(key: string): string {
  const parts = readKey(key);
  return parts ? `${parts.transition}:${parts.term}` : key;
}

/** The metadata of one node's agents, and the actions that wait for it. All maps are by agent name. */
export class AgentMetadata {
  private readonly traits = new Map<string, AgentTraits>();
  /** The last that could be read: a stop during a package upgrade still needs its time. */
  private readonly advice = new Map<string, AdvisedTimeouts>();
  private readonly waiting = new Map<string, Ordered[]>();
  private readonly requestedIn = new Map<string, string>();

  /** @param request asks the executor for an agent's metadata */
  constructor(private readonly request: (agent: AgentReference) => void) {}

  get isAwaited(): boolean {
    return this.waiting.size > 0;
  }

  /** Undefined if the task's entry does not depend on the agent's metadata. */
  traitsFor(agent: AgentReference, task: string): AgentTraits | undefined {
    return WITH_PARAMETERS.has(agent.standard) && DIGESTED.has(task) ? this.traits.get(agentName(agent)) : undefined;
  }

  adviceOf(agent: AgentReference): AdvisedTimeouts | undefined {
    return this.advice.get(agentName(agent));
  }

  /**
   * Queue the action if it must wait for metadata; `received` returns it later.
   * @returns whether it was queued
   */
  deferIfNeeded(ordered: Ordered, { id, agent }: NonNullable<GraphAction['resource']>): boolean {
    const name = agentName(agent);
    const waiting = this.waiting.get(name);
    // A stop must not overtake the start that was ordered before it.
    const isBehind = waiting?.some(({ action }) => action.resource?.id === id);
    if (!isBehind && this.isCurrent(agent, ordered)) return false;
    this.waiting.set(name, [...(waiting ?? []), ordered]);
    if (waiting) return true;
    this.requestedIn.set(name, transitionOf(ordered.key));
    this.request(agent);
    return true;
  }

  /**
   * An agent may have been updated or installed: its metadata is read again in each transition that starts it, or that
   * probes it while none could be read.
   */
  private isCurrent(agent: AgentReference, { action: { task, interval }, key }: Ordered): boolean {
    if (!DIGESTED.has(task)) return true;
    const name = agentName(agent);
    if (task !== 'start' && (!isProbe(task, interval) || this.advice.has(name))) return this.traits.has(name);
    return !this.waiting.has(name) && this.requestedIn.get(name) === transitionOf(key);
  }

  /** @returns the actions that can begin now */
  received(agent: AgentReference, metadata: string | undefined): readonly Ordered[] {
    const name = agentName(agent);
    const waiting = this.waiting.get(name) ?? [];
    this.traits.set(name, metadata === undefined ? NO_TRAITS : readTraits(metadata));
    const advice = metadata === undefined ? undefined : readTimeouts(metadata);
    if (advice) this.advice.set(name, advice);
    this.waiting.delete(name);
    return waiting;
  }

  /** @returns the actions that were waiting */
  dropWaiting(): Ordered[] {
    const all = [...this.waiting.values()].flat();
    this.waiting.clear();
    return all;
  }
}
