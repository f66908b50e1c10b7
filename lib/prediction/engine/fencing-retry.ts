/**
 * After `stonith-max-attempts`, the DC retries fencing only in a new transition, which repairing a device does not
 * trigger. Without that option, only Pacemaker's DC gives up.
 */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { dcVersionOf, hasMetronomeDc } from '../../../cib/document/release.js';
import { clusterOptions } from '../../../cib/view/view.js';
import { faultsAfterRepair } from '../../player/events.js';
import type { Prediction } from './predict.js';
import { predictSides, type SideEvents, type Situation } from './split.js';

const GIVEN_UP = 'the DC has given up fencing until the next event or recheck';

const mayGiveUp = ({ cib }: Cluster): boolean =>
  (dcVersionOf(cib) !== undefined && !hasMetronomeDc(cib)) ||
  /^\d{1,6}$/.test(clusterOptions(cib).usual('fencing-max-attempts') ?? '');

const hasFailCount = ({ cluster, xml }: Primitive): boolean =>
  cluster.nodes.some(
    ({ online, attributes }) =>
      online && [...attributes.keys()].some((name) => name.startsWith(`fail-count-${xml.id}#`)),
  );

/**
 * The alternative predictions in which the DC does not retry fencing after a device is repaired. They are possible if the
 * device has no fail count, because its cleanup then leaves the CIB unchanged.
 */
export function withoutFencingRetry(before: Prediction, sides: readonly SideEvents[]): Situation[] {
  const devices = (sides[0]?.events ?? []).flatMap((event) =>
    event.kind === 'repair' && event.primitive.fenceDevice ? event.primitive : [],
  );
  if (!mayGiveUp(before.cluster) || before.unfenced.length === 0 || devices.length === 0 || devices.some(hasFailCount))
    return [];
  const repaired = (prediction: Prediction): Prediction => ({
    ...prediction,
    facts: { ...prediction.facts, faults: devices.reduce(faultsAfterRepair, prediction.facts.faults) },
  });
  const unchanged = predictSides(
    before,
    sides.map((side) => ({ ...side, events: [] })),
  );
  return unchanged.map(({ sides: [main, ...others], whole, conditions }) => ({
    sides: [repaired(main), ...others.map(repaired)],
    whole: repaired(whole),
    conditions: [GIVEN_UP, ...conditions],
  }));
}
