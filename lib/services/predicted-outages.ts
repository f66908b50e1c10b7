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
import { type Excuse, idleWith } from './cib-copy.js';
import { AGENTS } from './obstacles/attributes.js';
import { cleanUp } from './obstacles/edits.js';
import { copiesOf, nameOf, type Requirement, requirementsMetBy, scheduledCount, willRun } from './requirements.js';
import { laterTimes } from './rule-times.js';

/** A requirement that the cluster will not meet, even if every action succeeds. */
export interface PredictedOutage {
  readonly requirement: Requirement;
  /** The instances that will run. */
  readonly count: number;
  /** Lifting these lets the others run. Without any, nothing excuses them. */
  readonly excuses: readonly Excuse[];
  /** They are all requests. */
  readonly isRequested: boolean;
}

type Play = (excuses: readonly Excuse[]) => Cluster;

/** Of more excuses, all are named: finding those that matter takes a play for each. */
const MAX_REDUCED_EXCUSES = 8;

/**
 * @param requests are lifted first, on their own
 * @param obstacles are then lifted too, now and at each later time at which a rule has another result
 */
export function predictedOutages(
  cluster: Cluster,
  requirements: readonly Requirement[],
  requests: Iterable<Excuse>,
  obstacles: Iterable<Excuse>,
): PredictedOutage[] {
  const doubtful = requirements.filter((requirement) => !willRun(cluster, requirement));
  if (doubtful.length === 0) return [];
  const end = idleWith(cluster, []);
  const short = doubtful.filter((requirement) => !willRun(end, requirement));
  const kindOf = (requirement: Requirement): string => {
    if (requirement.id !== nameOf(requirement)) return 'numbered';
    return requirement.isNew ? 'new' : scheduledCount(end, requirement) > 0 ? 'partial' : 'lost';
  };
  const own = [...requests];
  const ending = [...obstacles];
  return [...groupBy(short, kindOf)].flatMap(([kind, same]) => {
    const related = kind === 'partial' && servicesNeededBy(cluster, same);
    const counts = ({ isPartial, isForNew, service }: Excuse): boolean =>
      isForNew ? same.every(({ isNew }) => isNew) : !isPartial || (related && (!service || related.has(service)));
    // An obstacle ends after the cluster has reacted to it, and stickiness can keep a resource where it went.
    // A spare instance of a unique clone may then replace a stopped one, so that applies only to the clone as a whole.
    const start = kind !== 'numbered' && isReversible(cluster) ? end : cluster;
    const play: Play = (excuses) => idleWith(cluster, excuses, start);
    const excused = excusesOf(cluster, end, play, same, own.filter(counts), ending.filter(counts));
    return same.map((requirement) => {
      const excuses = excused.get(requirement) ?? [];
      const isRequested = excuses.length > 0 && excuses.every((excuse) => own.includes(excuse));
      return { requirement, count: scheduledCount(end, requirement), excuses, isRequested };
    });
  });
}

/** @param end the play of the cluster as it is */
function excusesOf(
  cluster: Cluster,
  end: Cluster,
  play: Play,
  requirements: readonly Requirement[],
  requests: readonly Excuse[],
  obstacles: readonly Excuse[],
): Map<Requirement, Excuse[]> {
  const excused = new Map<Requirement, Excuse[]>();
  let open = requirements;
  const attempt = (candidates: readonly Excuse[], isEligible = (_: Requirement): boolean => true): Cluster => {
    const all = [...new Map(candidates.map((excuse) => [excuse.text, excuse])).values()];
    if (all.length === 0 || open.length === 0) return end;
    const lifted = play(all);
    const helped = open.filter((requirement) => isEligible(requirement) && willRun(lifted, requirement));
    const excuses = helped.length > 0 ? reduced(play, all, helped) : all;
    for (const requirement of helped) excused.set(requirement, excuses);
    open = open.filter((requirement) => !excused.has(requirement));
    return lifted;
  };
  attempt(requests);
  if (open.length === 0) return excused;
  // What has failed on its other nodes does not wait for one in standby.
  const cleaned = cluster.failedOperations.length > 0 ? idleWith(cluster, [{ apply: cleanUp }]) : end;
  open = open.filter((requirement) => !willRun(cleaned, requirement));
  const services = servicesNeededBy(cluster, open);
  const excuses = [...obstacles, ...requests].filter(({ service }) => service === undefined || services.has(service));
  const lifted = attempt(excuses);
  // The real result cannot show yet what an agent that waits too would set.
  const isAgent = (each: Requirement): boolean =>
    !each.isPromoted && scheduledCount(end, each) === 0 && !open.some(({ id }) => id === each.id);
  if (open[0]?.isNew && requirementsMetBy(lifted).some(isAgent)) {
    const unruled = idleWith(cluster, [AGENTS]);
    attempt([...excuses, AGENTS], (requirement) => !willRun(unruled, requirement));
  }
  for (const time of open.length > 0 ? laterTimes(cluster, services) : []) {
    const apply: Excuse['apply'] = (copy) => {
      copy.time = 1000 * time;
    };
    attempt([...excuses, { text: `a time rule applies (until ${stampText(time)})`, apply }]);
  }
  return excused;
}

/** Without quorum nothing starts again, and a node that is fenced now does not return, whatever is lifted. */
const isReversible = (cluster: Cluster): boolean =>
  !lacksQuorum(cluster) && !cluster.nodes.some(({ online, unclean }) => online && unclean);

function reduced(play: Play, all: Excuse[], requirements: readonly Requirement[]): Excuse[] {
  let needed = all;
  for (const excuse of all.length > MAX_REDUCED_EXCUSES ? [] : all) {
    const rest = needed.filter((each) => each !== excuse);
    const end = rest.length > 0 && play(rest);
    if (end && requirements.every((requirement) => willRun(end, requirement))) needed = rest;
  }
  return needed;
}

/** Their own services, and the mandatory dependencies. Only a new resource waits for a node that it has not run on. */
function servicesNeededBy(cluster: Cluster, requirements: readonly Requirement[]): Set<string> {
  const { resources, dependencies } = dependencyGraph(cluster);
  const serviceOf = new Map(resources.map(({ id, service }) => [id, service]));
  const required = dependencies.filter(({ mandatory, kind }) => mandatory && kind !== 'anti-colocation');
  const needs = groupBy(required, ({ dependent }) => serviceOf.get(dependent));
  const providers = requirements[0]?.isNew
    ? cluster.nodes.flatMap(({ remote }) => remote?.container ?? remote ?? [])
    : [];
  const own = [...requirements.flatMap((requirement) => copiesOf(cluster, requirement)), ...providers];
  const services = new Set(own.map((each) => outermost(each).id));
  for (const service of services)
    for (const { needs: id } of needs.get(service) ?? []) services.add(serviceOf.get(id) ?? id);
  return services;
}
