/**
 * Finds running instances whose history was erased. After a refresh, a node with `resource-discovery=never` is not
 * probed, so only a scheduler input shows that the cluster no longer tracks an instance there.
 */
import { withoutInstance } from '../../../../cib/cluster/find.js';
import type { Input } from '../../../simulation/causes/difference.js';
import { historiesOf, nodeStatesOf } from '../../../simulation/causes/node-state.js';
import type { ErasedInstance, Evidence, Operation, Transition } from '../evidence.js';
import { isScheduledStop, roleFound } from '../outages.js';
import { Decision, keyOf, requiredKeyOf } from '../replay/decision.js';
import { Transitions } from '../transitions.js';

type Sources = Pick<Evidence, 'facts' | 'inputs' | 'present'>;

/** An instance that was last seen running. */
interface Observation {
  readonly seen: Operation;
  /** The later operations that started or found its resource on another node. */
  readonly elsewhere: Operation[];
}

export async function erasedInstancesIn(sources: Sources): Promise<ErasedInstance[]> {
  const transitions = new Transitions(sources.facts);
  const candidates = new Map<Transition | undefined, Set<Operation>>();
  for (const { seen, elsewhere } of unconfirmed(sources)) {
    for (const transition of elsewhere.map((operation) => transitions.of(operation))) {
      candidates.set(transition, (candidates.get(transition) ?? new Set()).add(seen));
    }
  }
  const erased: ErasedInstance[] = [];
  for (const transition of transitions.all) {
    const earlier = [...(candidates.get(transition) ?? [])].filter(({ at }) => at < transition.at);
    const input = earlier.length > 0 ? await sources.inputs.of(transition) : undefined;
    for (const { resource, target } of input ? unknownTo(input, earlier) : []) {
      erased.push({ kind: 'erased', resource, target, at: transition.at });
    }
  }
  return erased;
}

/** Inputs are expensive to read, so this skips instances that later events show to be still tracked. */
function unconfirmed({ facts, present }: Sources): Observation[] {
  const ended: Observation[] = [];
  /** By resource, then node. */
  const open = new Map<string, Map<string, Observation>>();
  const end = (byNode: Map<string, Observation>, node: string, isConfirmed: boolean): void => {
    const observation = byNode.get(node);
    if (observation && !isConfirmed) ended.push(observation);
    byNode.delete(node);
  };
  for (const fact of facts) {
    if (fact.kind === 'lost' || fact.kind === 'fenced' || fact.kind === 'started') {
      for (const byNode of open.values()) end(byNode, 'target' in fact ? fact.target : fact.node, false);
    }
    if (fact.kind !== 'action' || fact.isIsolated || fact.action === 'notify') continue;
    const byNode = open.get(fact.resource) ?? new Map<string, Observation>();
    open.set(fact.resource, byNode);
    const isFound = roleFound(fact) !== undefined;
    end(byNode, fact.target, isFound || isScheduledStop(fact) || fact.interval > 0);
    if (fact.action === 'start' || (isFound && fact.interval === 0)) {
      for (const { elsewhere } of byNode.values()) elsewhere.push(fact);
    }
    const isRunning = fact.action === 'monitor' ? isFound : !['stop', 'migrate_to'].includes(fact.action);
    if (isRunning) byNode.set(fact.target, { seen: fact, elsewhere: [] });
  }
  for (const [resource, byNode] of open) {
    for (const node of byNode.keys()) end(byNode, node, present?.get(resource)?.roles.has(node) === true);
  }
  return ended;
}

/** The operations whose resource has no history on their node, and is not about to be probed there. */
function unknownTo(input: Input, operations: readonly Operation[]): Operation[] {
  const names = new Map(
    [...nodeStatesOf(input.cib)].map(([node, state]) => {
      return [node, new Set([...historiesOf(state).keys()].flatMap((id) => [id, withoutInstance(id)]))];
    }),
  );
  const erased = operations.filter(({ resource, target }) => names.get(target)?.has(resource) === false);
  const planned = erased.length > 0 ? new Decision(input).planned : undefined;
  return erased.filter(
    ({ resource, target: node }) => !planned?.has(requiredKeyOf(keyOf({ action: 'monitor', resource, node }))),
  );
}
