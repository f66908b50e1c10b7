import { addScores, INFINITY_SCORE } from '../../number/score.js';
import type { Candidate, Node, Probe } from './node.js';
import type { Resource } from './resource.js';
import type { Cause } from './score-trace.js';

export const candidate = (node: Node, score = node.score): Candidate => ({ node, score, count: 0, probe: node.probe });

/** An immutable, interned list of nodes: the same nodes in the same order share one instance. */
class NodeList {
  readonly nodes: readonly Node[];
  /** Index in the list, by node serial. */
  private readonly indexBySerial: (number | undefined)[] = [];
  private readonly extended = new Map<Node, NodeList>();
  private lastAdded: Node | undefined;
  private lastExtended: NodeList | undefined;

  private constructor(nodes: readonly Node[]) {
    this.nodes = nodes;
    for (let i = 0; i < nodes.length; i++) {
      const { serial } = nodes[i] as Node;
      while (this.indexBySerial.length <= serial) this.indexBySerial.push(undefined);
      this.indexBySerial[serial] = i;
    }
  }

  static readonly empty = new NodeList([]);
  /** Single-node lists, held weakly so that they are freed with the node. */
  private static readonly singles = new WeakMap<Node, NodeList>();

  placeOf({ serial }: Node): number | undefined {
    return this.indexBySerial[serial];
  }

  /** The last result of `of`. Most resources pass the cluster's node array, which can grow. */
  private static latest: { readonly nodes: readonly Node[]; readonly list: NodeList } | undefined;

  static of(nodes: readonly Node[]): NodeList {
    const known = NodeList.latest;
    if (known?.nodes === nodes && known.list.nodes.length === nodes.length) return known.list;
    let list = NodeList.empty;
    for (const node of nodes) list = list.with(node);
    NodeList.latest = { nodes, list };
    return list;
  }

  with(node: Node): NodeList {
    // Fast path: the next resource usually adds the same node.
    if (this.lastAdded === node && this.lastExtended) return this.lastExtended;
    const known = this === NodeList.empty ? NodeList.singles : this.extended;
    let extended = known.get(node);
    if (!extended) {
      extended = new NodeList([...this.nodes, node]);
      known.set(node, extended);
    }
    if (this === NodeList.empty) return extended;
    this.lastAdded = node;
    this.lastExtended = extended;
    return extended;
  }

  without(node: Node): NodeList {
    let list = NodeList.empty;
    for (const each of this.nodes) if (each !== node) list = list.with(each);
    return list;
  }
}

/** A resource's allowed nodes in insertion order. Stored as parallel arrays, because there are very many entries. */
export class Candidates {
  private list = NodeList.empty;
  /** Parallel to `nodes`. */
  scores: number[] = [];
  /** Both stay empty while all entries have their default: a count of 0, and the node's probe mode. */
  private counts: number[] = [];
  private probes: Probe[] = [];

  get size(): number {
    return this.list.nodes.length;
  }

  /** Shared by all tables that have the same nodes in the same order. */
  get nodes(): readonly Node[] {
    return this.list.nodes;
  }

  placeOf(node: Node): number | undefined {
    return this.list.placeOf(node);
  }

  has(node: Node): boolean {
    return this.list.placeOf(node) !== undefined;
  }

  /** Undefined if the node is not a candidate. */
  scoreOn(node: Node): number | undefined {
    const index = this.list.placeOf(node);
    return index === undefined ? undefined : this.scores[index];
  }

  get(node: Node): Candidate | undefined {
    const index = this.list.placeOf(node);
    return index === undefined ? undefined : new CandidateView(this, index);
  }

  at(index: number): Candidate {
    return new CandidateView(this, index);
  }

  set(node: Node, { score, count, probe }: Candidate): void {
    let index = this.list.placeOf(node);
    if (index === undefined) {
      index = this.list.nodes.length;
      this.list = this.list.with(node);
    }
    this.scores[index] = score;
    this.setCount(index, count);
    this.setProbe(index, probe);
  }

  /** Adds the missing nodes with their initial scores. */
  addAll(nodes: readonly Node[]): void {
    if (this.size > 0) {
      for (const node of nodes) if (!this.has(node)) this.set(node, candidate(node));
      return;
    }
    this.list = NodeList.of(nodes);
    for (const { score } of nodes) this.scores.push(score);
  }

  delete(node: Node): void {
    const index = this.list.placeOf(node);
    if (index === undefined) return;
    this.list = this.list.without(node);
    for (const column of [this.scores, this.counts, this.probes]) column.splice(index, 1);
  }

  countAt(index: number): number {
    return this.counts[index] ?? 0;
  }

  setCount(index: number, count: number): void {
    if (count === 0 && this.counts.length === 0) return;
    for (let i = this.counts.length; i < this.size; i++) this.counts.push(0);
    this.counts[index] = count;
  }

  probeAt(index: number): Probe {
    return this.probes[index] ?? (this.nodes[index] as Node).probe;
  }

  setProbe(index: number, probe: Probe): void {
    const { nodes } = this;
    if (this.probes.length === 0 && probe === (nodes[index] as Node).probe) return;
    for (let i = this.probes.length; i < nodes.length; i++) this.probes.push((nodes[i] as Node).probe);
    this.probes[index] = probe;
  }

  values(): Candidate[] {
    return this.scores.map((_, index) => new CandidateView(this, index));
  }

  copy(): Candidates {
    const copy = new Candidates();
    copy.list = this.list;
    copy.scores = this.scores.slice();
    copy.counts = this.counts.slice();
    copy.probes = this.probes.slice();
    return copy;
  }
}

/** A live view of one entry of `Candidates`. */
class CandidateView implements Candidate {
  constructor(
    private readonly list: Candidates,
    private readonly index: number,
  ) {}
  get node(): Node {
    return this.list.nodes[this.index] as Node;
  }
  get score(): number {
    return this.list.scores[this.index] as number;
  }
  set score(score: number) {
    this.list.scores[this.index] = score;
  }
  get count(): number {
    return this.list.countAt(this.index);
  }
  set count(count: number) {
    this.list.setCount(this.index, count);
  }
  get probe(): Probe {
    return this.list.probeAt(this.index);
  }
  set probe(probe: Probe) {
    this.list.setProbe(this.index, probe);
  }
}

/** All nodes as candidates with one score. */
export function candidatesWith(nodes: readonly Node[], score: number): Candidates {
  const candidates = new Candidates();
  for (const node of nodes) candidates.set(node, candidate(node, score));
  return candidates;
}

/** Adds a node score to a resource and its descendants, and adds the node as a candidate if necessary. */
export function prefer(resource: Resource, node: Node, score: number, cause: Cause): void {
  for (const child of resource.children) prefer(child, node, score, cause);
  resource.cluster.scoreTrace?.add(resource, node, score, cause);
  const { candidates } = resource;
  const index = candidates.placeOf(node);
  if (index !== undefined) candidates.scores[index] = addScores(candidates.scores[index] as number, score);
  else {
    resource.cluster.scoreTrace?.add(resource, node, node.score, { source: 'node' });
    candidates.set(node, candidate(node, addScores(node.score, score)));
  }
}

/** Bans a resource and its descendants from all nodes. */
export function forbidEverywhere(resource: Resource, cause: Cause): void {
  for (const node of resource.cluster.nodes) prefer(resource, node, -INFINITY_SCORE, cause);
  resource.assigned = undefined;
}
