/** Simulates the loss of each node: which resources come back, how soon, and what keeps the others down. */

import { bundleOf, cloneOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import { outagesIn } from '../../../cib/cluster/placement/services.js';
import { Element } from '../../../cib/xml/element.js';
import { audit } from '../../prediction/audit.js';
import { downtimeText } from '../../prediction/downtime-text.js';
import { baseline, type Prediction } from '../../prediction/engine/predict.js';
import { infrastructureOf } from '../../prediction/infrastructure.js';
import { canFence, fencingPlan } from '../../protection/fencing-plan.js';
import { crm } from '../../protection/fixes.js';
import { schedule } from '../../scheduler/schedule.js';
import { Copy } from '../../services/cib-copy.js';
import { finding, type HealthFinding } from '../codes.js';
import { configuredId, type Survey } from '../survey.js';
import { timingOf } from '../timing.js';
import { type Leftover, leftoversIn } from './leftovers.js';
import { checkServices } from './services.js';

/** Testing whether an obstacle causes an outage costs one prediction for each lost node. */
const MAX_OBSTACLES_TESTED = 16;

const baselineOf = (survey: Survey, cluster = survey.cluster): Prediction =>
  baseline(cluster, infrastructureOf(cluster, survey.votes, survey));

export function* checkFailover(surveyed: Survey): Iterable<HealthFinding> {
  const survey = withDrillFailures(surveyed);
  const { cluster, membership } = survey;
  const obstacles = leftoversIn(cluster);
  yield* obstacles.map((each) => each.finding);
  const start = baselineOf(survey);
  // The drill's own findings explain what cannot start.
  yield* checkServices(surveyed.cluster, survey === surveyed ? start : baselineOf(surveyed));
  for (const consequence of audit(start, { timing: timingOf(survey), nodes: true, resources: false })) {
    const { node } = consequence.failure;
    const losesQuorum = membership?.essential.includes(node) && cluster.options.noQuorumPolicy !== 'ignore';
    const isUnfenceable = consequence.unfenced.includes(node) && !canFence(fencingPlan(survey, node));
    // The quorum and fencing checks already report these cases.
    if (losesQuorum || isUnfenceable) continue;
    const { unwritable = [], ...scheduled } = consequence;
    for (const resource of unwritable) {
      const text = `if this node fails, ${resource} has no primary that can commit: too few usable standbys remain`;
      yield finding('no-failover', text, { node, resource, inspect: crm('describe', resource) });
    }
    const outages = outagesIn(scheduled);
    if (consequence.losesQuorum && !membership && cluster.options.noQuorumPolicy !== 'ignore')
      yield* outages.map((resource) => lostWithQuorum(survey, node, resource));
    else if (outages.length > 0) yield* explainOutages(survey, node, outages, obstacles);
    for (const downtime of consequence.downtime) {
      const { resource } = downtime;
      yield finding('downtime', `if this node fails, ${downtimeText(downtime)}`, { node, resource, downtime });
    }
  }
}

/** Without Corosync's facts the votes may be assumed, so this is only a warning, unlike `quorum-at-risk`. */
function lostWithQuorum({ votes }: Survey, node: string, resource: string): HealthFinding {
  const cause = `the cluster loses quorum${votes ? '' : ' (assuming one vote per node)'}`;
  return finding('no-failover', `if this node fails, ${cause}, and no other node can take over ${resource}`, {
    node,
    resource,
    nodes: [node],
    inspect: crm('corosync', 'status', 'quorum'),
  });
}

function* explainOutages(
  survey: Survey,
  node: string,
  outages: readonly string[],
  obstacles: readonly Leftover[],
): Iterable<HealthFinding> {
  const recoveredWithout = (lifted: readonly Leftover[]): string[] => {
    const remaining = lifted.length === 0 ? outages : outagesWithout(survey, node, lifted);
    return outages.filter((resource) => !remaining.includes(resource));
  };
  const recovered = recoveredWithout(obstacles);
  if (recovered.length > 0) {
    let causes = obstacles;
    for (const obstacle of obstacles.slice(0, MAX_OBSTACLES_TESTED)) {
      const others = causes.filter((each) => each !== obstacle);
      if (recoveredWithout(others).length === recovered.length) causes = others;
    }
    const names = causes.map(({ name }) => name).join(' and ');
    const fixes = causes.map((each) => each.finding.fix);
    yield finding(
      'recovery-blocked',
      `if this node fails, recovery of ${recovered.join(', ')} is blocked by ${names}`,
      {
        node,
        resources: recovered,
        fix: fixes.includes(undefined) ? undefined : fixes.join(' && '),
      },
    );
  }
  for (const resource of outages.filter((each) => !recovered.includes(each))) {
    yield finding('no-failover', `if this node fails, no other node can take over ${resource}`, {
      node,
      resource,
      inspect: crm('resource', 'why', resource),
    });
  }
}

function outagesWithout(survey: Survey, node: string, lifted: readonly Leftover[]): string[] {
  const { cluster } = survey;
  const copy = new Copy(cluster, cluster);
  for (const each of lifted) each.lift(copy);
  const changed = schedule(copy.cib, { now: cluster.run.now });
  const start = baselineOf(survey, changed);
  // A disabled resource that only maintenance mode keeps running is not recovered by its end.
  const stopped = [...start.placement].flatMap(([id, instances]) => (instances.length === 0 ? id : []));
  return [...stopped, ...audit(start, { nodes: [node], resources: false }).flatMap(outagesIn)];
}

/** The cluster with each resource banned where it failed the drill, as it would be after a failed start. */
function withDrillFailures(survey: Survey): Survey {
  const { cluster, facts } = survey;
  const failures = [...facts.values()].flatMap(({ node, drill = [] }) =>
    drill.filter(({ verdict }) => verdict === 'failed').map(({ resource }) => ({ node, resource })),
  );
  if (failures.length === 0) return survey;
  const cib = cluster.cib.clone();
  const owners = new Map(
    [...primitivesOf(cluster)].map((each) => [configuredId(each), (bundleOf(each) ?? cloneOf(each))?.id]),
  );
  for (const [at, { node, resource }] of failures.entries()) {
    const ban = { id: `drill-failure-${at}`, rsc: owners.get(resource) ?? resource, node, score: '-INFINITY' };
    cib.child('configuration')?.child('constraints')?.append(new Element('rsc_location', ban));
  }
  return { ...survey, cluster: schedule(cib, { now: cluster.run.now }) };
}
