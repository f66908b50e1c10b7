/** A directed graph as adjacency lists. Vertices are numbered from 0. */
export type Digraph = readonly (readonly number[])[];

/** The strongly connected components that contain a cycle (Tarjan's algorithm, without recursion). */
export function cyclicComponents(graph: Digraph): number[][] {
  const found: number[][] = [];
  const index = new Int32Array(graph.length).fill(-1);
  const low = new Int32Array(graph.length);
  const nextEdge = new Int32Array(graph.length);
  const isOpen = new Uint8Array(graph.length);
  const open: number[] = [];
  let visited = 0;
  for (const root of graph.keys()) {
    const path = index[root] === -1 ? [root] : [];
    for (let vertex = path.at(-1); vertex !== undefined; vertex = path.at(-1)) {
      if (index[vertex] === -1) {
        index[vertex] = visited;
        low[vertex] = visited++;
        isOpen[vertex] = 1;
        open.push(vertex);
      }
      const next = graph[vertex]?.[nextEdge[vertex] as number];
      if (next !== undefined && index[next] === -1) path.push(next);
      else if (next !== undefined) {
        if (isOpen[next]) low[vertex] = Math.min(low[vertex] as number, low[next] as number);
        nextEdge[vertex] = (nextEdge[vertex] as number) + 1;
      } else if (low[path.pop() as number] === index[vertex]) {
        const component = open.splice(open.lastIndexOf(vertex));
        for (const member of component) isOpen[member] = 0;
        if (component.length > 1 || graph[vertex]?.includes(vertex)) found.push(component);
      }
    }
  }
  return found;
}

/** A shortest path within a component, with both ends. */
export function shortestPath(graph: Digraph, component: readonly number[], from: number, to: number): number[] {
  const members = new Set(component);
  const previous = new Map<number, number | undefined>([[from, undefined]]);
  for (const vertex of previous.keys()) {
    for (const next of graph[vertex] ?? []) if (members.has(next) && !previous.has(next)) previous.set(next, vertex);
  }
  const path: number[] = [];
  for (let vertex: number | undefined = to; vertex !== undefined; vertex = previous.get(vertex)) path.push(vertex);
  return path.reverse();
}
