import { withoutInstance } from '../../../../cib/cluster/find.js';
import { note } from '../../../../cib/cluster/log.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { primitivesIn, topResource, within } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { parseScore } from '../../../../cib/number/score.js';
import { nodeAttribute } from '../../assignment/attribute.js';

export interface PromotionScore {
  readonly score: number;
  /** Whether the agent has set a score. */
  readonly known: boolean;
}

const NONE: PromotionScore = { score: 0, known: false };

/**
 * The promotion score that an agent has set for an instance, by node. A group's score is the sum of its members'
 * scores.
 */
export function promotionScores(instance: Resource): (node: Node) => PromotionScore {
  if (instance.children.length === 0) {
    const names = attributeNames(instance);
    return (node) => ownScore(instance, node, names);
  }
  const members = instance.children.map(promotionScores);
  return (node) => {
    const scores = members.map((scoreOn) => scoreOn(node));
    return { score: scores.reduce((sum, { score }) => sum + score, 0), known: scores.some(({ known }) => known) };
  };
}

/** Whether an agent has set a score for any instance, on any node. */
export const hasAgentScore = (clone: Resource): boolean =>
  primitivesIn([clone]).some((instance) =>
    clone.cluster.nodes.some((node) => scoreText(instance, node, attributeNames(instance)) !== undefined),
  );

function ownScore(instance: Resource, node: Node, names: readonly string[]): PromotionScore {
  const text = scoreText(instance, node, names);
  if (text === undefined || !applies(instance, node)) return NONE;
  const score = parseScore(text, instance.cluster.options.healthScores);
  if (score === undefined) {
    const because = `'${text}' is not a valid score: Bad input value provided`;
    const problem = `Using 0 as promotion score for ${instance.id} on ${node.name} because ${because}`;
    note(instance.cluster, 'warning', 'promotion_score', problem);
  }
  return { score: score ?? 0, known: true };
}

/** The node attributes that may hold an instance's score, in order of precedence. */
function attributeNames({ historyId, id, unique }: Resource): string[] {
  const names = [historyId ?? id];
  const name = withoutInstance(id);
  if (!unique && name !== id && name !== historyId) names.push(name);
  return names.map((each) => `master-${each}`);
}

function scoreText({ meta, unassigned }: Resource, node: Node, names: readonly string[]): string | undefined {
  for (const name of names) {
    // Only guest nodes can use their host's attributes.
    const target = node.kind !== 'cluster' ? meta.get('container-attribute-target') : undefined;
    const value = nodeAttribute(node, name, target, unassigned ? 'current' : 'assigned');
    if (value !== undefined) return value;
  }
  return undefined;
}

/** A node's promotion score applies if the instance is active or was probed there. */
function applies(instance: Resource, node: Node): boolean {
  const allowed = instance.candidates.scoreOn(node);
  if (allowed === undefined || allowed < 0) return false;
  if (!instance.unique) {
    const id = withoutInstance(instance.id);
    const copies = copiesInInstances(topResource(instance), id);
    const active = copies.find(({ activeNodes }) => activeNodes.includes(node));
    if (active === instance) return true;
    if (!active && copies.some(({ probed }) => probed.has(node))) return true;
  }
  if (instance.activeNodes.length === 0 && instance.probed.size === 0) return true;
  return instance.probed.has(node) || instance.activeNodes.includes(node);
}

/** The copy of a primitive in each instance of a clone. */
function copiesInInstances(clone: Resource, id: string): Resource[] {
  return clone.children.flatMap((child) => {
    for (const each of within(child)) if (each.id === id || each.xml.id === id) return [each];
    return [];
  });
}
