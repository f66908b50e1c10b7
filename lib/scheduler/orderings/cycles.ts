/**
 * Cycles in the configured orderings. A cycle appears in a transition only when all its actions are scheduled, possibly
 * not until the next failover. This module therefore searches the configuration instead.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isGroup, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { cyclicComponents, shortestPath } from './components.js';
import { isInside } from './order.js';

export interface OrderingCycle {
  /** Names each step of one cycle, with its constraint or group. */
  readonly text: string;
  /** Configured ids of all resources on this cycle and on overlapping cycles. */
  readonly resources: readonly string[];
  readonly constraints: readonly string[];
}

const VERBS: Readonly<Record<string, string>> = {
  start: 'starts',
  promote: 'is promoted',
  demote: 'is demoted',
  stop: 'stops',
};

const idOf = ({ xml, id }: Resource): string => xml.id ?? id;

/** The beginning or the end of a resource's task, or a point that an ordering waits for. */
interface Event {
  readonly resource?: Resource;
  readonly task: string;
}

/** Why one event precedes another, unless both belong to one resource. */
type Reason = { readonly constraint: string } | { readonly group: Resource } | { readonly member: Resource };

class EventGraph {
  readonly events: Event[] = [];
  readonly successors: number[][] = [];
  readonly reasons = new Map<string, Reason>();
  private readonly known = new Map<Resource | Action, Map<string, number>>();

  /** The event at which a task begins; the next number is its end. */
  begin(owner: Resource | Action, task: string): number {
    const tasks = this.known.get(owner) ?? new Map<string, number>();
    this.known.set(owner, tasks);
    if (!tasks.has(task)) {
      const event = 'key' in owner ? { task } : { resource: owner, task };
      tasks.set(task, this.events.push(event, event) - 2);
      this.successors.push([this.events.length - 1], []);
    }
    return tasks.get(task) as number;
  }

  end(owner: Resource | Action, task: string): number {
    return this.begin(owner, task) + 1;
  }

  order(first: number, then: number, reason?: Reason): void {
    this.successors[first]?.push(then);
    if (reason && !this.reasons.has(`${first} ${then}`)) this.reasons.set(`${first} ${then}`, reason);
  }
}

/** @param cluster with its constraints unpacked */
export function orderingCycles(cluster: Cluster): OrderingCycle[] {
  const graph = eventsOf(cluster);
  const cycles = cyclicComponents(graph.successors).map((component) => describe(graph, component));
  // Symmetrical orderings produce the same cycle for starts and for stops; report it once.
  const distinct = new Map(cycles.toReversed().map((cycle) => [cycle.resources.join(), cycle]));
  return [...distinct.values()].reverse();
}

function eventsOf({ orderings }: Cluster): EventGraph {
  const graph = new EventGraph();
  const involved = new Set<Resource>();
  const tasks = new Set<string>();
  for (const { constraint, firstResource, firstAction, firstTask, thenResource, thenAction, thenTask } of orderings) {
    const first = firstResource ?? firstAction;
    const then = thenResource ?? thenAction;
    if (constraint === undefined || !first || !then || (first === then && firstTask === thenTask)) continue;
    if (firstTask.startsWith('migrate') || thenTask.startsWith('migrate')) continue;
    // A resource that is ordered after its own parent waits only for the parent's action to begin.
    const isOwnPart = firstResource && thenResource && isInside(thenResource, firstResource);
    const from = isOwnPart ? graph.begin(first, firstTask) : graph.end(first, firstTask);
    graph.order(from, graph.begin(then, thenTask), { constraint });
    for (let top of [firstResource, thenResource]) {
      while (top?.parent) top = top.parent;
      if (top) involved.add(top);
    }
    for (const task of [firstTask, thenTask]) if (Object.hasOwn(VERBS, task)) tasks.add(task);
  }
  for (const top of involved) for (const resource of within(top)) orderParts(graph, resource, tasks);
  return graph;
}

/** A restart's stop and start are left unordered: orderings that keep two resources apart would close a cycle. */
function orderParts(graph: EventGraph, resource: Resource, tasks: ReadonlySet<string>): void {
  if (tasks.has('promote')) graph.order(graph.end(resource, 'start'), graph.begin(resource, 'promote'));
  if (tasks.has('demote')) graph.order(graph.end(resource, 'demote'), graph.begin(resource, 'stop'));
  for (const task of tasks) {
    const members = task === 'start' || task === 'promote' ? resource.children : resource.children.toReversed();
    for (const [at, member] of members.entries()) {
      graph.order(graph.begin(resource, task), graph.begin(member, task), { member });
      graph.order(graph.end(member, task), graph.end(resource, task), { member });
      const previous = isGroup(resource) && resource.ordered ? members[at - 1] : undefined;
      if (previous) graph.order(graph.end(previous, task), graph.begin(member, task), { group: resource });
    }
  }
}

function describe({ events, successors, reasons }: EventGraph, component: readonly number[]): OrderingCycle {
  const members = new Set(component);
  const edges = component
    .toSorted((a, b) => a - b)
    .flatMap((from) => (successors[from] ?? []).filter((to) => members.has(to)).map((to) => [from, to] as const));
  const constraintOf = ([from, to]: readonly [number, number]): string[] => {
    const reason = reasons.get(`${from} ${to}`);
    return reason && 'constraint' in reason ? [reason.constraint] : [];
  };
  const [first, second] = edges.find((edge) => constraintOf(edge).length > 0) as [number, number];
  const path = [first, ...shortestPath(successors, component, second, first)];
  const steps = path.slice(1).flatMap((to, at) => {
    const from = path[at] as number;
    const reason = reasons.get(`${from} ${to}`);
    return reason ? stepText(events[from] as Event, events[to] as Event, reason) : [];
  });
  const resources = component.flatMap((event) => events[event]?.resource ?? []).map(idOf);
  return {
    text: `ordering cycle: ${[...new Set(steps)].join(', ')}`,
    resources: [...new Set(resources)].sort(),
    constraints: [...new Set(edges.flatMap(constraintOf))],
  };
}

function stepText(first: Event, then: Event, reason: Reason): string {
  if ('member' in reason) return `${idOf(reason.member)} is part of ${idOf(reason.member.parent as Resource)}`;
  const source = 'group' in reason ? `group ${idOf(reason.group)}` : `order ${reason.constraint}`;
  const verb = ({ task }: Event): string => VERBS[task] ?? task;
  const before = first.resource ? `${idOf(first.resource)} ${verb(first)}` : 'that set starts';
  const after = then.resource
    ? `${idOf(then.resource)}${then.task === first.task ? '' : ` ${verb(then)}`}`
    : 'the next set';
  return `${before} before ${after} (${source})`;
}
