import type { Candidates } from '../../../../cib/cluster/model/candidates.js';
import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { groupOf, isClone } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { addScores, INFINITY_SCORE } from '../../../../cib/number/score.js';
import { type ColocatedScoreOptions, kindOf } from '../../kinds/kind.js';
import { type AttributeClasses, attributeClass, attributeClasses } from '../attribute.js';
import { candidatesFor } from '../kept.js';
import { addLocationScores } from '../location.js';
import { isUp } from '../nodes.js';
import { anyAvailable, commitScores, type ScoreTable, tableOf, UNUSABLE } from '../score-table.js';
import { commonEffect } from './common-effect.js';
import { colocationsOf, colocationsWithThis, influences } from './lists.js';
import { Walk } from './walk.js';

type WalkOptions = Omit<ColocatedScoreOptions, 'walk'>;

/** Pacemaker uses C floats, and their rounding is visible in scores. */
const { fround } = Math;

export const factorOf = ({ score }: Colocation): number => fround(fround(score) / INFINITY_SCORE);

/** Adds the scores of a resource and its colocated resources to a table, or to a new one if none is given. */
export function addColocatedScores(
  source: Resource,
  target: Resource | undefined,
  table: ScoreTable | undefined,
  colocation: Colocation | undefined,
  factor: number,
  options: ColocatedScoreOptions,
): ScoreTable | undefined {
  // Colocations may form a cycle.
  if (source.updatingCandidates) return table;
  source.updatingCandidates = true;
  const work = table ?? tableOf(source.cluster, source.candidates);
  const before = work.scores;
  const goal = table ? target : source;
  const { nonNegative = false } = options;
  if (table && colocation) {
    const additions = additionsTo(work, source, goal ?? source, colocation, factor);
    if (work.effect) work.effect.add(additions);
    else addMatching(work, additions, nonNegative);
  }
  const isUsable = work.effect !== undefined || anyAvailable(work);
  if (isUsable) followColocations(source, goal, work, factor, options.active ? options : { ...options, active: true });
  source.updatingCandidates = false;
  if (!isUsable && options.active) {
    work.scores = before;
    return table;
  }
  if (nonNegative && work.scores.includes(UNUSABLE)) {
    work.scores = work.scores.map((score) => (score === UNUSABLE ? 1 : score));
  }
  return work;
}

function followColocations(
  source: Resource,
  target: Resource | undefined,
  work: ScoreTable,
  factor: number,
  options: ColocatedScoreOptions,
): void {
  for (const next of options.thisWith ? colocationsOf(source) : colocationsWithThis(source)) {
    if (options.walk.cuts(factor)) return;
    if (!options.thisWith && !influences(next)) continue;
    const other = options.thisWith ? next.primary : next.dependent;
    const attenuated = fround(fround(factor * fround(next.score)) / INFINITY_SCORE);
    if (options.walk.takes(next, other, attenuated))
      kindOf(other).addScores(other, target, work, next, attenuated, options);
  }
}

/** Adds a colocation's scores to the table, node by node. */
function addMatching(work: ScoreTable, additions: readonly number[], onlyPositive: boolean): void {
  const { scores } = work;
  const sums: number[] = [];
  for (let i = 0; i < scores.length; i++) {
    const before = scores[i] as number;
    let sum = before;
    if (before !== UNUSABLE) {
      sum = addScores(additions[i] as number, before);
      if (onlyPositive && sum < 0) {
        // A positive score that would turn negative is marked unusable; zero stays zero.
        if (before > 0) sum = UNUSABLE;
        else if (before === 0) sum = 0;
      }
    }
    sums.push(sum);
  }
  work.scores = sums;
}

/** The score that a colocation adds to each node, from the source's preferences. */
function additionsTo(
  { nodes, up, effect }: ScoreTable,
  source: Resource,
  target: Resource,
  colocation: Colocation,
  factor: number,
): readonly number[] {
  const classes = attributeClasses(source.cluster, colocation.attribute);
  const preferred = candidatesFor(source, target, preferences(source, colocation));
  const scores = classes.single
    ? scoresFor(nodes, preferred)
    : bestOfClasses(nodes, target, classes, bestByClass(source, preferred, classes));
  if (!classes.single) effect?.differ();
  effect?.noteSource(source);
  const additions: number[] = [];
  let doubleNegative: boolean | undefined;
  for (let i = 0; i < nodes.length; i++) {
    const score = classes.single && !up[i] ? -INFINITY_SCORE : (scores[i] as number);
    if (factor === 1) additions.push(score);
    else if (factor >= 0 || score >= 0) additions.push(weigh(score, factor));
    else {
      // A negative factor and score give a positive result only if the dependent has a single allowed node.
      doubleNegative ??= influences(colocation) && isAllowedOnOne(colocation.dependent);
      const counts = doubleNegative && colocation.primary.stickiness < -score;
      additions.push(counts ? weigh(score, factor) : 0);
    }
  }
  return additions;
}

/** Scales and rounds a score. A nonzero score never rounds to zero. */
function weigh(score: number, factor: number): number {
  const exact = fround(factor * score);
  const rounded = Math.trunc(exact < 0 ? exact - 0.5 : exact + 0.5);
  return rounded === 0 && score !== 0 ? Math.sign(factor) : rounded;
}

/** Nodes that are not candidates score -INFINITY. */
function scoresFor(nodes: readonly Node[], candidates: Candidates): readonly number[] {
  if (candidates.nodes === nodes) return candidates.scores;
  return nodes.map((node) => candidates.scoreOn(node) ?? -INFINITY_SCORE);
}

/** For each node, the best score in its attribute class. */
const bestOfClasses = (nodes: readonly Node[], resource: Resource, classes: AttributeClasses, best: Int32Array) =>
  nodes.map((node) => best[attributeClass(node, classes, resource)] as number);

/** Best score of a source among the nodes of each class that are up. */
function bestByClass(source: Resource, { nodes, scores }: Candidates, classes: AttributeClasses): Int32Array {
  const best = new Int32Array(classes.count).fill(-INFINITY_SCORE);
  for (let i = 0; i < nodes.length; i++) {
    const node = nodes[i] as Node;
    const score = scores[i] as number;
    if (score <= -INFINITY_SCORE || !isUp(node)) continue;
    const number = attributeClass(node, classes, source);
    if (score > (best[number] as number)) best[number] = score;
  }
  return best;
}

/** An explicitly colocated group member, other than the first, also uses the group's location scores. */
function preferences(source: Resource, colocation: Colocation): Candidates {
  if (source !== colocation.dependent || !colocation.explicit) return source.candidates;
  const group = groupOf(source);
  if (!group || source === group.children[0]) return source.candidates;
  const own = source.candidates;
  source.candidates = own.copy();
  for (const location of group.locations) addLocationScores(source, location);
  const preferred = source.candidates;
  source.candidates = own;
  return preferred;
}

function isAllowedOnOne({ candidates }: Resource): boolean {
  let count = 0;
  for (const score of candidates.scores) if (score >= 0) count++;
  return count === 1;
}

/** Adds a dependent's preferences to its primary's scores. */
export function addDependent(colocation: Colocation, primary: Resource): void {
  const { dependent } = colocation;
  if (!influences(colocation)) return;
  const options = { active: true, nonNegative: isClone(primary) };
  addTo(primary, dependent, colocation, options);
}

/** Add another resource's scores to those of a resource. */
export function addTo(resource: Resource, other: Resource, colocation: Colocation, options: WalkOptions): void {
  const table = tableOf(resource.cluster, resource.candidates);
  const unchanged = table.scores;
  addToTable(table, resource, other, colocation, options);
  if (table.scores === unchanged) return;
  const { scoreTrace } = resource.cluster;
  const before = scoreTrace?.scoresOf(resource);
  commitScores(resource.candidates, table);
  if (before) scoreTrace?.addChanges(resource, before, { source: 'dependent', id: colocation.id, other: other.id });
}

/** Like `addTo`, for a score table. Clone instances use their clone's cached effect. */
export function addToTable(
  table: ScoreTable,
  resource: Resource,
  other: Resource,
  colocation: Colocation,
  options: WalkOptions,
): void {
  const { addScores } = kindOf(other);
  const factor = factorOf(colocation);
  const effect = commonEffect(resource, colocation, (effect) => {
    const record = { ...tableOf(resource.cluster, resource.candidates), effect };
    addScores(other, resource, record, colocation, factor, { active: true, walk: new Walk(resource) });
  });
  const sums = effect?.addedTo(table);
  if (sums) table.scores = sums;
  else addScores(other, resource, table, colocation, factor, { ...options, walk: new Walk(resource) });
}
