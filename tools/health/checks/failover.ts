/** Simulates the loss of each node: which resources come back, how soon, and what keeps the others down. */
import { audit, type Consequence, primitivesOf } from '../../../daemon/simulation/audit.js';
import { downtimeText } from '../../../daemon/simulation/downtime.js';
import { finding, type HealthFinding } from '../codes.js';
import { auditOptions } from '../prediction.js';
import { configuredId, type Survey } from '../survey.js';
import { crm } from './fixes.js';
import { type Obstacle, obstaclesIn } from './obstacles.js';

/** Ruling an obstacle out takes two scheduler runs for each lost node. */
const MAX_RULED_OUT = 16;

const outagesOf = ({ down, unpromoted }: Consequence): string[] => [...down, ...unpromoted];

export function* checkFailover(survey: Survey): Iterable<HealthFinding> {
  const { cluster, membership } = survey;
  const obstacles = obstaclesIn(cluster);
  yield* obstacles.map((each) => each.finding);
  // A fence device works whether or not its resource is started.
  const devices = new Set([...primitivesOf(cluster)].filter((each) => each.fenceDevice).map(configuredId));
  for (const consequence of audit(cluster.cib, { ...auditOptions(survey), nodes: true, resources: false })) {
    const { node } = consequence.failure;
    const losesQuorum = membership?.essential.includes(node) && cluster.options.noQuorumPolicy !== 'ignore';
    const outages = outagesOf(consequence).filter((resource) => !devices.has(resource));
    if (outages.length > 0 && !losesQuorum) yield* explainOutages(survey, node, outages, obstacles);
    for (const downtime of consequence.downtime) {
      const { resource } = downtime;
      yield finding('downtime', `if this node fails, ${downtimeText(downtime)}`, { node, resource, downtime });
    }
  }
}

function* explainOutages(
  survey: Survey,
  node: string,
  outages: readonly string[],
  obstacles: readonly Obstacle[],
): Iterable<HealthFinding> {
  const rescuedWithout = (lifted: readonly Obstacle[]): string[] => {
    const remaining = lifted.length === 0 ? outages : outagesWithout(survey, node, lifted);
    return outages.filter((resource) => !remaining.includes(resource));
  };
  const rescued = rescuedWithout(obstacles);
  if (rescued.length > 0) {
    let causes = obstacles;
    for (const obstacle of obstacles.slice(0, MAX_RULED_OUT)) {
      const others = causes.filter((each) => each !== obstacle);
      if (rescuedWithout(others).length === rescued.length) causes = others;
    }
    const names = causes.map(({ name }) => name).join(' and ');
    yield finding('recovery-blocked', `if this node fails, recovery of ${rescued.join(', ')} is blocked by ${names}`, {
      node,
      fix: causes.map((each) => each.finding.fix).join(' && '),
    });
  }
  for (const resource of outages.filter((each) => !rescued.includes(each))) {
    yield finding('no-failover', `if this node fails, no other node can take over ${resource}`, {
      node,
      resource,
      inspect: crm('resource', 'why', resource),
    });
  }
}

function outagesWithout({ cluster, membership }: Survey, node: string, lifted: readonly Obstacle[]): string[] {
  const cib = cluster.cib.clone();
  for (const element of [...cib.walk()]) if (lifted.some((each) => each.matches(element))) element.remove();
  const options = { nodes: [node], resources: false, now: cluster.run.now, essential: membership?.essential };
  return [...audit(cib, options)].flatMap(outagesOf);
}
