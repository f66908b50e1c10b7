/** The outages, restarts, fencing and double runs of one event, as predicted and as a lab's stand-ins recorded them. */
import { bundleOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import { configuredIdOf, servesClients } from '../../../cib/cluster/placement/services.js';
import { doubleRunsIn } from '../../../lib/prediction/engine/double-runs.js';
import type { Prediction } from '../../../lib/prediction/engine/predict.js';
import type { Facts } from '../../../lib/scenarios/observed/facts.js';
import { restarts } from '../../../lib/scenarios/restarts.js';

interface Account {
  readonly active: readonly { readonly service: string; readonly node: string; readonly isPromoted: boolean }[];
  readonly restarted: readonly string[];
  readonly activeTwice: readonly string[];
  readonly fenced: readonly string[];
}

const accountOf = (prediction: Prediction): Account => ({
  active: [...prediction.placement].flatMap(([service, instances]) => instances.map((each) => ({ ...each, service }))),
  restarted: [...prediction.placement.keys()].filter((service) => restarts(prediction, service)),
  activeTwice: [...doubleRunsIn(prediction.before), ...doubleRunsIn(prediction.placement), ...prediction.twice].map(
    ({ resource }) => resource,
  ),
  fenced: prediction.fenced,
});

export function compare(prediction: Prediction, facts: Facts) {
  const cluster = prediction.cluster;
  const services = [
    ...new Set(
      primitivesOf(cluster).flatMap((each) => (!each.removed && servesClients(each) && configuredIdOf(each)) || []),
    ),
  ];
  const containers = cluster.nodes.flatMap(({ name, remote }) => (remote && bundleOf(remote) ? name : []));
  const harmsOf = ({ active, restarted, activeTwice, fenced }: Account): string[] => [
    ...services.flatMap((id) => {
      const own = active.filter(({ service }) => service === id);
      // An outage includes the lesser harms.
      return [
        own.length === 0 ? `outage of ${id}` : [],
        own.some(({ isPromoted }) => isPromoted) ? [] : `outage of ${id}:Promoted`,
        prediction.before.get(id)?.length && (own.length === 0 || restarted.includes(id)) ? `restart of ${id}` : [],
        activeTwice.includes(id) ? `double run of ${id}` : [],
      ].flat();
    }),
    ...fenced.filter((node) => !containers.includes(node)).map((node) => `fencing of ${node}`),
  ];
  const placesOf = ({ active }: Account): string =>
    active
      .filter(({ service }) => prediction.placement.has(service))
      .map(({ service, node, isPromoted }) => `${service}@${node}${isPromoted ? '*' : ''}`)
      .sort()
      .join(' ');
  const predicted = harmsOf(accountOf(prediction));
  const real = harmsOf(facts);
  return {
    missed: real.filter((each) => !predicted.includes(each)),
    falseAlarms: predicted.filter((each) => !real.includes(each)),
    predicted: placesOf(accountOf(prediction)),
    real: placesOf(facts),
  };
}
