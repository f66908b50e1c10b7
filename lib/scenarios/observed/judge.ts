/** Checks a scenario's expectations against what was observed, in a lab or on the real cluster. */
import type { StandInRecord } from '../../agents/stand-ins/model.js';
import { clusterFailure } from '../cluster-state.js';
import { type Condition, isAboutCluster, type OperationReference, type ScenarioExpectation } from '../scenario.js';
import { catalogOf, type ObservedInstance } from './facts.js';
import { hostNames, isOn, nodesOf, type Scope, select, servicesOf } from './references.js';

type Problem = string | undefined;
type Expectation<Kind> = ScenarioExpectation & { readonly kind: Kind };

const LOSS_TEXTS = { stop: 'was stopped', demote: 'was demoted', crash: 'crashed', 'power-off': 'was lost' };

const placesText = (instances: readonly ObservedInstance[]): string =>
  instances
    .map(({ node, isPromoted }) => (isPromoted ? `${node} (promoted)` : node))
    .sort()
    .join(', ');

function stateText({ facts }: Scope, service: string): string {
  const [active, blocked] = [facts.active, facts.blocked].map((all) => placesText(select(all, service, undefined)));
  const parts = [active && `runs on ${active}`, blocked && `may still be active on ${blocked}`].filter(Boolean);
  return `${service} ${parts.join(', and ') || 'is stopped'}`;
}

/**
 * @param latest the records of the latest event
 * @returns undefined if the expectation holds
 */
export function judge(scope: Scope, expectation: ScenarioExpectation, latest: readonly StandInRecord[]): Problem {
  if (isAboutCluster(expectation))
    return clusterFailure(scope.isDown ? undefined : scope.cluster, expectation, (node) => nodesOf(scope, node))
      ?.message;
  const { activeTwice, fenced } = scope.facts;
  const fencedText = fenced.length === 0 ? 'no node was fenced' : `fenced: ${fenced.join(', ')}`;
  switch (expectation.kind) {
    case 'order':
      return orderProblem(scope, expectation, latest);
    case 'none-twice':
      return activeTwice.length === 0 ? undefined : `active twice: ${activeTwice.join(', ')}`;
    case 'one-fenced':
      return hostNames(scope.cluster).filter((node) => fenced.includes(node)).length === 1 ? undefined : fencedText;
    case 'fenced':
      return nodesOf(scope, expectation.node).every((node) => fenced.includes(node) === expectation.is)
        ? undefined
        : fencedText;
    default:
      return servicesOf(scope, expectation.resource)
        .map((service) => serviceProblem(scope, expectation, service))
        .find(Boolean);
  }
}

function serviceProblem(
  scope: Scope,
  expectation: Expectation<'twice' | 'active' | 'stopped' | 'restarted'>,
  service: string,
): Problem {
  const { facts } = scope;
  const { role } = expectation.resource;
  const state = stateText(scope, service);
  if (expectation.kind === 'twice')
    return facts.activeTwice.includes(service) === expectation.is
      ? undefined
      : `${service} was ${expectation.is ? 'never ' : ''}active twice`;
  if (expectation.kind === 'active') {
    const instances = select(facts.active, service, role);
    if (instances.length === 0) return state;
    // A blocked instance may or may not be active, so a condition has to hold either way.
    const withBlocked = { ...scope, facts: { ...facts, active: [...facts.active, ...facts.blocked] } };
    const possible = select(withBlocked.facts.active, service, role);
    const unmet = expectation.conditions.find(
      (condition) =>
        !isMet(scope, condition, instances) || (condition.kind !== 'with' && !isMet(withBlocked, condition, possible)),
    );
    const others = unmet && 'resource' in unmet ? servicesOf(scope, unmet.resource) : [];
    return unmet && [state, ...others.map((other) => stateText(scope, other))].join('; ');
  }
  const nodes = expectation.node && nodesOf(scope, expectation.node);
  if (nodes && nodes.length > 1)
    return nodes
      .map((name) => serviceProblem(scope, { ...expectation, node: { kind: 'name', name } }, service))
      .find(Boolean);
  const matching = <T extends ObservedInstance>(all: readonly T[]): T[] =>
    select(all, service, role).filter((each) => !nodes || isOn(each, nodes));
  if (expectation.kind === 'stopped')
    return matching([...facts.active, ...facts.blocked]).length === 0 ? undefined : state;
  if (matching(facts.active).length === 0) return state;
  const [loss] = matching(facts.losses).filter(({ cause }) => cause !== 'demote' || role === 'promoted');
  const hasArrived = facts.arrivals.some((each) => each.service === service && isOn(each, nodes ?? []));
  const isRestarted = nodes || role ? loss !== undefined || hasArrived : facts.restarted.includes(service);
  if (isRestarted === expectation.is) return undefined;
  if (!isRestarted) return `${service} was not restarted`;
  return `${service} ${loss ? `${LOSS_TEXTS[loss.cause]} on ${loss.node}` : 'was started again'}; now ${state}`;
}

function isMet(scope: Scope, condition: Condition, instances: readonly ObservedInstance[]): boolean {
  if (condition.kind === 'instances') return instances.length === condition.count;
  if ('node' in condition)
    return nodesOf(scope, condition.node).every(
      (node) => instances.some((each) => isOn(each, [node])) === (condition.kind === 'on'),
    );
  return servicesOf(scope, condition.resource).every((service) => {
    const nodes = select(scope.facts.active, service, condition.resource.role).map(({ node }) => node);
    return nodes.length > 0 && instances.every((each) => isOn(each, nodes) === (condition.kind === 'with'));
  });
}

/**
 * Checks an order expectation. A lab blocks the first operation until all other activity ceases, so if the second began
 * only after the first ended, it must have waited for it.
 */
function orderProblem(
  scope: Scope,
  { first, second }: Expectation<'order'>,
  records: readonly StandInRecord[],
): Problem {
  const { resources } = catalogOf(scope.cluster);
  const runsOf = ({ task, resource }: OperationReference, kind: 'begin' | 'end') =>
    servicesOf(scope, resource).map((service) => ({
      title: `${task} of ${service}`,
      runs: records.flatMap((record, at) =>
        record.kind === kind &&
        (record.kind === 'begin' || record.exit === 0) &&
        record.action === task &&
        resources.get(record.resource)?.service === service
          ? { at, node: record.node }
          : [],
      ),
    }));
  const ends = runsOf(first, 'end');
  const begins = runsOf(second, 'begin');
  const missing = [...ends, ...runsOf(second, 'end')].find(({ runs }) => runs.length === 0);
  if (missing) return `there was no successful ${missing.title}`;
  for (const end of ends) {
    // Compare the last run of the second operation, ignoring earlier attempts such as a restart in place.
    const early = begins.find(({ runs }) => (runs.at(-1)?.at ?? 0) < (end.runs[0]?.at ?? 0));
    if (early) return `the ${early.title} did not wait for the ${end.title}`;
  }
  return undefined;
}
