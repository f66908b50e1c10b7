/** Counts what survives a garbage collection. Unlike the heap's size, the counts do not depend on the JIT compiler. */
import { json } from 'node:stream/consumers';
import { getHeapSnapshot } from 'node:v8';

interface HeapSnapshot {
  readonly snapshot: {
    readonly meta: Readonly<
      Record<'node_fields' | 'edge_fields', string[]> & Record<'node_types' | 'edge_types', [string[]]>
    >;
  };
  readonly nodes: readonly number[];
  readonly edges: readonly number[];
  readonly strings: readonly string[];
}

export interface LiveHeap {
  /** Objects by their class, and functions and strings. */
  readonly counts: Readonly<Record<string, number>>;
  /** Of all but compiled code. This also shows a growing buffer or list of numbers. */
  readonly bytes: number;
}

/** The files of a simulated disk are no daemon's memory. */
const SIMULATED_DISK = 'Disk';

export async function liveHeap(): Promise<LiveHeap> {
  const graph = new HeapGraph((await json(getHeapSnapshot())) as HeapSnapshot);
  const counts = new Map<string, number>();
  let bytes = 0;
  const reached = new Set([0]);
  for (const node of reached) {
    const { type, name, size } = graph.describe(node);
    if (type === 'code' || (type === 'object' && name === SIMULATED_DISK)) continue;
    bytes += size;
    const kind = type === 'object' ? name : /closure|string/.exec(type)?.[0];
    if (kind !== undefined) counts.set(kind, (counts.get(kind) ?? 0) + 1);
    // The roots include V8's table of strings, which also has the literals of compiled code.
    for (const next of graph.retainedBy(node))
      if (type !== 'synthetic' || graph.describe(next).type !== 'string') reached.add(next);
  }
  return { counts: Object.fromEntries(counts), bytes };
}

/** Nodes are numbered from the root, 0. */
class HeapGraph {
  private readonly meta: HeapSnapshot['snapshot']['meta'];
  private readonly firstEdges = [0];

  constructor(private readonly heap: HeapSnapshot) {
    this.meta = heap.snapshot.meta;
    for (let node = 0, edges = 0; node * this.meta.node_fields.length < heap.nodes.length; node++) {
      edges += this.nodeField(node, 'edge_count');
      this.firstEdges.push(edges);
    }
  }

  describe(node: number): { type: string; name: string; size: number } {
    return {
      type: this.meta.node_types[0][this.nodeField(node, 'type')] as string,
      name: this.heap.strings[this.nodeField(node, 'name')] as string,
      size: this.nodeField(node, 'self_size'),
    };
  }

  *retainedBy(node: number): Iterable<number> {
    const { meta, firstEdges } = this;
    for (let edge = firstEdges[node] as number; edge < (firstEdges[node + 1] as number); edge++)
      if (meta.edge_types[0][this.edgeField(edge, 'type')] !== 'weak')
        yield this.edgeField(edge, 'to_node') / meta.node_fields.length;
  }

  private nodeField(node: number, name: string): number {
    const fields = this.meta.node_fields;
    return this.heap.nodes[node * fields.length + fields.indexOf(name)] as number;
  }

  private edgeField(edge: number, name: string): number {
    const fields = this.meta.edge_fields;
    return this.heap.edges[edge * fields.length + fields.indexOf(name)] as number;
  }
}
