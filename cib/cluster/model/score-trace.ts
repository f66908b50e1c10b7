import { INFINITY_SCORE } from '../../number/score.js';
import { groupBy } from '../../order/lists.js';
import type { Element } from '../../xml/element.js';
import type { Node } from './node.js';
import type { Resource } from './resource.js';

/** The origin of a score contribution. */
export type Source =
  | 'location'
  | 'health'
  | 'stickiness'
  | 'failure'
  | 'lock'
  /** A live migration from a fenced node, which can still complete. */
  | 'migration'
  /** The node has missed a change of a secret. */
  | 'secret'
  | 'unmanaged'
  | 'multiple'
  | 'removed'
  | 'discovery'
  | 'ticket'
  /** A colocation in which this resource is the dependent. */
  | 'colocation'
  /** The preferences of a resource that is colocated with this one. */
  | 'dependent'
  | 'role'
  | 'promotion'
  | 'utilization'
  | 'remote'
  | 'container'
  | 'limit'
  | 'node';

/** The failure behind a ban, which may be of another node, or of another part of a clone. */
export interface FailureOrigin {
  readonly resource: Resource;
  readonly node: Node;
  /** The history entry. Absent if the fail count causes the ban. */
  readonly xml?: Element;
}

export interface Cause {
  readonly source: Source;
  /** The id of the constraint, ticket or attribute. */
  readonly id?: string | undefined;
  /** If `id` is that of a location rule: the id of its constraint. */
  readonly constraint?: string | undefined;
  /** The other resource of a colocation. */
  readonly other?: string | undefined;
  readonly failure?: FailureOrigin;
  /** Details that are available only at the time the score is applied. */
  readonly detail?: string | undefined;
}

/** One term of a resource's placement or promotion score on a node. */
export interface Contribution extends Cause {
  readonly resource: Resource;
  readonly node: Node;
  readonly to: 'placement' | 'promotion';
  readonly score: number;
}

type Scores = ReadonlyMap<Node, number>;

/** Records the origin of scores, for `RunOptions.explain`. */
export class ScoreTrace {
  private entries: Contribution[] = [];
  private index: ReadonlyMap<Resource, readonly Contribution[]> | undefined;

  add(resource: Resource, node: Node, score: number, cause: Cause, to: Contribution['to'] = 'placement'): void {
    if (score !== 0) this.entries.push({ resource, node, to, score, ...cause });
  }

  /** Adds a contribution for a resource and its descendants. */
  addWithin(resource: Resource, node: Node, score: number, cause: Cause): void {
    for (const child of resource.children) this.addWithin(child, node, score, cause);
    this.add(resource, node, score, cause);
  }

  forbidEverywhere(resource: Resource, cause: Cause): void {
    for (const node of resource.cluster.nodes) this.addWithin(resource, node, -INFINITY_SCORE, cause);
  }

  /** Scores of a resource before something changes them, for `addChanges`. */
  scoresOf = ({ candidates }: Resource): Scores =>
    new Map(candidates.nodes.map((node, i): [Node, number] => [node, candidates.scores[i] as number]));

  addChanges(resource: Resource, before: Scores, cause: Cause, to: Contribution['to'] = 'placement'): void {
    for (const { node, score } of resource.candidates.values()) {
      const previous = before.get(node) ?? 0;
      if (score !== previous)
        this.add(resource, node, Math.abs(score) >= INFINITY_SCORE ? score : score - previous, cause, to);
    }
  }

  get position(): number {
    return this.entries.length;
  }

  /** Discards these resources' entries after `position`, when a trial assignment is reverted. */
  rewind(position: number, resources: ReadonlySet<Resource>): void {
    const kept = this.entries.slice(position).filter(({ resource }) => !resources.has(resource));
    this.entries = [...this.entries.slice(0, position), ...kept];
  }

  /** Discards a resource's entries, when its scores are reset. */
  forget(resource: Resource): void {
    this.rewind(0, new Set([resource]));
  }

  /** A resource's contributions, in order, once the run has ended. */
  of(resource: Resource): readonly Contribution[] {
    this.index ??= groupBy(this.entries, (entry) => entry.resource);
    return this.index.get(resource) ?? [];
  }
}
