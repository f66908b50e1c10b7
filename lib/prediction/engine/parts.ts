/**
 * Predicts a failure by simulating only the parts of the configuration that it touches. The others contribute only to
 * the nodes' load. See docs/design/prediction.md.
 */

import { attributeOf } from '../../../cib/cluster/attribute-agents.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import type { PredictedCib } from '../../../cib/cluster/model/tense.js';
import { type Part, Parts } from '../../../cib/cluster/parts.js';
import { groupBy } from '../../../cib/order/lists.js';
import { type Assignment, assignmentOf, isMobile, isPlacedByLoad, withOmittedLoad } from '../../player/loads.js';
import { nextQuorum } from '../../player/quorum.js';
import { orderingCycles } from '../../scheduler/orderings/cycles.js';
import { type Prediction, predict } from './predict.js';
import { hasPlainNodes, type Risk, riskOf } from './risk.js';

/** Up to this many primitives, the whole cluster is simulated if a failure could rebalance unrelated resources. */
const MAX_REBALANCED = 200;
const NO_REBALANCING =
  'the failure of a resource moves no unrelated one, although some have no stickiness and may be rebalanced';
/** The primitives of a part are mostly adjacent. */
const MAX_KEPT_STARTS = 8;

export const failPermanently = (start: Prediction, primitive: Primitive): Prediction =>
  predict(start, [{ kind: 'crash', primitive, isPermanent: true }]);

export class Shortcuts {
  private readonly parts: Parts;
  private readonly primitives: ReadonlyMap<Part, readonly Primitive[]>;
  private readonly loads: Assignment['loads'];
  private readonly risks: ReadonlyMap<Part, Risk>;
  /** The parts that any change of the nodes or their load can move. */
  private readonly mobile: ReadonlySet<Part>;
  private readonly mayRebalance: boolean;
  private readonly isSmall: boolean;
  private readonly starts = new Map<Part, Prediction>();

  private constructor(private readonly start: Prediction) {
    const all = primitivesOf(start.cluster);
    const assignment = assignmentOf(start);
    this.parts = new Parts(start.cib);
    this.primitives = groupBy(all, ({ xml }) => this.parts.partOf(xml.id));
    this.loads = assignment.loads;
    this.risks = risksOf(start, this.parts, assignment);
    this.mobile = new Set(this.partsWith(isMobile));
    this.mayRebalance = all.some((each) => !each.fenceDevice && isPlacedByLoad(each));
    this.isSmall = all.length <= MAX_REBALANCED;
  }

  /** Undefined if utilization ties all resources together, or if they are not at rest. */
  static of(start: Prediction): Shortcuts | undefined {
    const { options, changes } = start.cluster;
    const isSettled = changes.length === 0 && start.stalled === undefined;
    return options.placementStrategy === 'default' && isSettled ? new Shortcuts(start) : undefined;
  }

  /**
   * The start for the failure of a node. Its prediction holds if `isConfinedTo` that node.
   * @param isAboutOutages it also omits what cannot have one, unless ties matter
   */
  forLoss(node: Node, isAboutOutages = false): Prediction | undefined {
    // The delay depends on the priorities of all resources.
    if (this.start.cluster.options.priorityFencingDelayMs > 0 && !isAboutOutages) return undefined;
    const touched = this.touchedBy(node);
    const hasTies = touched.some((part) => this.risks.get(part) === 'sensitive');
    return this.startWith(
      isAboutOutages && !hasTies ? touched.filter((part) => this.risks.get(part) !== 'safe') : touched,
    );
  }

  /** As `forLoss`. The isolated node has lost all others, but starts only what needs no quorum. */
  forIsolation(node: Node): Prediction | undefined {
    const { cluster, facts } = this.start;
    const { noQuorumPolicy, priorityFencingDelayMs } = cluster.options;
    const isQuorate = nextQuorum({ ...facts.quorum, deviceVote: 'unreachable' }, [node.name]).isQuorate;
    if (isQuorate || noQuorumPolicy === 'ignore' || priorityFencingDelayMs > 0) return undefined;
    return this.startWith([...this.touchedBy(node), ...this.partsWith(({ requires }) => requires === 'nothing')]);
  }

  /** `failPermanently`, whose prediction may omit unaffected resources. Undefined if it needs the whole cluster. */
  failure(primitive: Primitive): Prediction | undefined {
    const part = this.parts.partOf(primitive.xml.id);
    if (part === this.parts.shared || (this.mayRebalance && this.isSmall)) return undefined;
    const restricted = this.scheduled(part);
    const counterpart = primitivesOf(restricted.cluster).find(({ id }) => id === primitive.id);
    const prediction = counterpart && restricted.transitions.length === 0 && failPermanently(restricted, counterpart);
    const isOwn = ({ xml, fenceDevice }: Primitive): boolean => fenceDevice || this.parts.partOf(xml.id) === part;
    return prediction && staysWithin(prediction, isOwn, this.start.cluster) ? prediction : undefined;
  }

  riskOf(id: string): Risk | undefined {
    return this.risks.get(this.parts.partOf(id));
  }

  private partsWith(test: (primitive: Primitive) => boolean): Part[] {
    return [...this.primitives].filter(([, own]) => own.some(test)).map(([part]) => part);
  }

  /** A remote or guest node can go down with any other. */
  private touchedBy({ name }: Node): Part[] {
    const isThere = ({ activeNodes }: Primitive): boolean =>
      activeNodes.some((node) => node.name === name || node.kind !== 'cluster');
    return [this.parts.shared, ...this.mobile, ...this.partsWith(isThere)];
  }

  private startWith(chosen: readonly Part[]): Prediction {
    const { start, parts } = this;
    const included = new Set([parts.shared, ...chosen]);
    return {
      ...start,
      cib: parts.view(included) as PredictedCib,
      run: { ...start.run, beforeAssignment: withOmittedLoad(this.loads) },
      placement: new Map([...start.placement].filter(([id]) => included.has(parts.partOf(id)))),
    };
  }

  private scheduled(part: Part): Prediction {
    const { start, starts } = this;
    const known = starts.get(part);
    if (known) return known;
    const restricted = predict(
      {
        ...start,
        cib: this.parts.view([part]) as PredictedCib,
        run: { ...start.run, beforeAssignment: withOmittedLoad(this.loads) },
        placement: new Map(),
        assumptions: [...start.assumptions, ...(this.mayRebalance ? [NO_REBALANCING] : [])],
      },
      [],
    );
    for (const old of [...starts.keys()].slice(0, 1 - MAX_KEPT_STARTS)) starts.delete(old);
    starts.set(part, restricted);
    return restricted;
  }
}

function risksOf({ facts }: Prediction, parts: Parts, assignment: Assignment): Map<Part, Risk> {
  const { cluster } = assignment;
  const unusual = [
    ...facts.faults.map(({ resource }) => resource),
    ...orderingCycles(cluster).flatMap(({ resources }) => resources),
  ];
  const sensitive = new Set(unusual.map((id) => parts.partOf(id)));
  const isPlain = hasPlainNodes(cluster);
  const services = groupBy(cluster.resources, ({ xml }) => parts.partOf(xml.id));
  return new Map(
    [parts.shared, ...parts.independent].map((part) => [
      part,
      isPlain && !sensitive.has(part) ? riskOf(part, services.get(part) ?? [], assignment) : 'sensitive',
    ]),
  );
}

/** Whether the loss of a node has left quorum, the other cluster nodes and their attributes as they were. */
export function isConfinedTo(lost: Node, prediction: Prediction, before: Cluster): boolean {
  const { cluster, transitions, stalled } = prediction;
  const isKept = (node: Node, at: number): boolean => {
    const old = before.nodes[at] as Node;
    if (node.kind !== 'cluster' || node.name === lost.name) return old.online || !node.online;
    return node.online === old.online && node.standby === old.standby && node.unclean === old.unclean;
  };
  const setsAttribute = transitions.some(({ operations }) =>
    operations.some(({ primitive, node }) => node.name !== lost.name && attributeOf(primitive) !== undefined),
  );
  const isRecovered =
    cluster.quorate && before.quorate && stalled === undefined && !cluster.nodes.some(({ unclean }) => unclean);
  return isRecovered && !setsAttribute && cluster.nodes.every(isKept);
}

/** False if the failure affects a node's state, or a resource that is not its own. */
function staysWithin(
  { transitions, unfenced, cluster }: Prediction,
  isOwn: (primitive: Primitive) => boolean,
  before: Cluster,
): boolean {
  const keepsNodes = ({ nodes }: Cluster): boolean =>
    nodes.every(
      ({ standby, unclean }, at) => standby === before.nodes[at]?.standby && unclean === before.nodes[at].unclean,
    );
  return (
    unfenced.length === 0 &&
    keepsNodes(cluster) &&
    transitions.every(
      (played) =>
        !played.changesNodes &&
        keepsNodes(played.cluster) &&
        played.operations.every(({ primitive }) => isOwn(primitive)),
    )
  );
}
