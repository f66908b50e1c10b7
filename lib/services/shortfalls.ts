/**
 * The one rule for an instance that is down: it is excused only if the scheduler runs it in a copy of the CIB in which
 * the excuse is lifted. See docs/design/services.md.
 */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { outermost } from '../../cib/cluster/model/relations.js';
import { lacksQuorum } from '../../cib/cluster/quorum.js';
import { groupBy } from '../../cib/order/lists.js';
import { stampText } from '../../cib/time/text.js';
import { dependencyGraph } from '../scheduler/dependencies/dependencies.js';
import { type Lift, played } from './copy.js';
import { copiesOf, type Demand, demandsMetBy, nameOf, scheduledCount, willRun } from './demands.js';
import { laterTimes } from './later.js';
import { AGENTS } from './obstacles/attributes.js';
import { cleanUp } from './obstacles/edits.js';

/** A demand that the cluster will not meet, even if every action succeeds. */
export interface Shortfall {
  readonly demand: Demand;
  /** The instances that will run. */
  readonly count: number;
  /** Lifting these lets the others run. Without any, nothing excuses them. */
  readonly lifts: readonly Lift[];
  /** They are all requests. */
  readonly isRequested: boolean;
}

type Play = (lifts: readonly Lift[]) => Cluster;

/** Of more lifts, all are named: finding those that matter takes a play for each. */
const MAX_REDUCED_LIFTS = 8;

/**
 * @param requests are lifted first, on their own
 * @param waits are then lifted too, now and at each later time at which a rule has another result
 */
export function shortfallsOf(
  cluster: Cluster,
  demands: readonly Demand[],
  requests: Iterable<Lift>,
  waits: Iterable<Lift>,
): Shortfall[] {
  const doubtful = demands.filter((demand) => !willRun(cluster, demand));
  if (doubtful.length === 0) return [];
  const end = played(cluster, []);
  const short = doubtful.filter((demand) => !willRun(end, demand));
  const kindOf = (demand: Demand): string => {
    if (demand.id !== nameOf(demand)) return 'numbered';
    return demand.isNew ? 'new' : scheduledCount(end, demand) > 0 ? 'partial' : 'lost';
  };
  const own = [...requests];
  const ending = [...waits];
  return [...groupBy(short, kindOf)].flatMap(([kind, same]) => {
    const related = kind === 'partial' && servicesNeededBy(cluster, same);
    const counts = ({ isPartial, isForNew, service }: Lift): boolean =>
      isForNew ? same.every(({ isNew }) => isNew) : !isPartial || (related && (!service || related.has(service)));
    // A wait ends after the cluster has reacted to it, and stickiness can keep a resource where it has gone meanwhile.
    // A spare instance of a unique clone may then replace a stopped one, so only the clone's own demand is judged so.
    const start = kind !== 'numbered' && isReversible(cluster) ? end : cluster;
    const play: Play = (lifts) => played(cluster, lifts, start);
    const excused = excusesOf(cluster, end, play, same, own.filter(counts), ending.filter(counts));
    return same.map((demand) => {
      const lifts = excused.get(demand) ?? [];
      const isRequested = lifts.length > 0 && lifts.every((lift) => own.includes(lift));
      return { demand, count: scheduledCount(end, demand), lifts, isRequested };
    });
  });
}

/** @param end the play of the cluster as it is */
function excusesOf(
  cluster: Cluster,
  end: Cluster,
  play: Play,
  demands: readonly Demand[],
  requests: readonly Lift[],
  waits: readonly Lift[],
): Map<Demand, Lift[]> {
  const excused = new Map<Demand, Lift[]>();
  let open = demands;
  const attempt = (candidates: readonly Lift[], isEligible = (_: Demand): boolean => true): Cluster => {
    const all = [...new Map(candidates.map((lift) => [lift.text, lift])).values()];
    if (all.length === 0 || open.length === 0) return end;
    const lifted = play(all);
    const helped = open.filter((demand) => isEligible(demand) && willRun(lifted, demand));
    const lifts = helped.length > 0 ? reduced(play, all, helped) : all;
    for (const demand of helped) excused.set(demand, lifts);
    open = open.filter((demand) => !excused.has(demand));
    return lifted;
  };
  attempt(requests);
  if (open.length === 0) return excused;
  // What has failed on its other nodes does not wait for one in standby.
  const cleaned = cluster.failedOperations.length > 0 ? played(cluster, [{ apply: cleanUp }]) : end;
  open = open.filter((demand) => !willRun(cleaned, demand));
  const services = servicesNeededBy(cluster, open);
  const lifts = [...waits, ...requests].filter(({ service }) => service === undefined || services.has(service));
  const lifted = attempt(lifts);
  // The real result cannot show yet what an agent that waits too would set.
  const isAgent = (each: Demand): boolean =>
    !each.isPromoted && scheduledCount(end, each) === 0 && !open.some(({ id }) => id === each.id);
  if (open[0]?.isNew && demandsMetBy(lifted).some(isAgent)) {
    const unruled = played(cluster, [AGENTS]);
    attempt([...lifts, AGENTS], (demand) => !willRun(unruled, demand));
  }
  for (const time of open.length > 0 ? laterTimes(cluster, services) : []) {
    const apply: Lift['apply'] = (copy) => {
      copy.time = 1000 * time;
    };
    attempt([...lifts, { text: `a time rule applies (until ${stampText(time)})`, apply }]);
  }
  return excused;
}

/** Without quorum nothing starts again, and a node that is fenced now does not return by any lift. */
const isReversible = (cluster: Cluster): boolean =>
  !lacksQuorum(cluster) && !cluster.nodes.some(({ online, unclean }) => online && unclean);

function reduced(play: Play, all: Lift[], demands: readonly Demand[]): Lift[] {
  let needed = all;
  for (const lift of all.length > MAX_REDUCED_LIFTS ? [] : all) {
    const rest = needed.filter((each) => each !== lift);
    const end = rest.length > 0 && play(rest);
    if (end && demands.every((demand) => willRun(end, demand))) needed = rest;
  }
  return needed;
}

/** Their own services, and the mandatory dependencies. Only a new resource waits for a node that it has not run on. */
function servicesNeededBy(cluster: Cluster, demands: readonly Demand[]): Set<string> {
  const { resources, dependencies } = dependencyGraph(cluster);
  const serviceOf = new Map(resources.map(({ id, service }) => [id, service]));
  const required = dependencies.filter(({ mandatory, kind }) => mandatory && kind !== 'anti-colocation');
  const needs = groupBy(required, ({ dependent }) => serviceOf.get(dependent));
  const providers = demands[0]?.isNew ? cluster.nodes.flatMap(({ remote }) => remote?.container ?? remote ?? []) : [];
  const own = [...demands.flatMap((demand) => copiesOf(cluster, demand)), ...providers];
  const services = new Set(own.map((each) => outermost(each).id));
  for (const service of services)
    for (const { needs: id } of needs.get(service) ?? []) services.add(serviceOf.get(id) ?? id);
  return services;
}
