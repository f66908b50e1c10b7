/** Places the boxes and arrows of a graph of resources. It also runs in the browser. */
import { Graph, layout } from '@dagrejs/dagre';

/** Box dimensions in pixels. They do not depend on a resource's state, so a failover keeps the layout. */
export const BOX = { minWidth: 150, maxWidth: 260, padding: 10, title: 22, line: 16, character: 8.5 };
export const LABEL = { line: 13, character: 6.2 };

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** An arrow, and the centre of its label. */
export interface Route extends Point {
  readonly points: readonly Point[];
}

interface Layout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly Box[];
  readonly routes: readonly Route[];
}

interface Vertex {
  readonly id: string;
  readonly lines: readonly string[];
}

interface Component {
  readonly vertices: readonly Vertex[];
  readonly edges: readonly { readonly from: string; readonly to: string; readonly label: string }[];
}

export function sizeOf({ id, lines }: Vertex): Pick<Box, 'width' | 'height'> {
  const longest = Math.max(id.length, ...lines.slice(1).map(({ length }) => 0.8 * length));
  const width = Math.min(BOX.maxWidth, Math.max(BOX.minWidth, 2 * BOX.padding + BOX.character * longest));
  return { width, height: BOX.title + BOX.line * lines.length + BOX.padding };
}

/** Arrows meet a box at its left or right side, so that they do not cross the boxes above and below it. */
const sideOf = ({ x, y, width }: Box, towards: Point = { x, y }): Point => ({
  x: x + (towards.x < x ? -width : width) / 2,
  y,
});

/** A curve that is horizontal at each point. */
export const curveOf = (points: readonly Point[]): string =>
  points
    .map(({ x, y }, index) => {
      const before = points[index - 1];
      const middle = (x + (before?.x ?? 0)) / 2;
      return before ? `C${middle},${before.y} ${middle},${y} ${x},${y}` : `M${x},${y}`;
    })
    .join(' ');

export function layOut({ vertices, edges }: Component): Layout {
  const graph = new Graph().setGraph({ rankdir: 'LR', nodesep: 14, ranksep: 48, marginx: 3, marginy: 3 });
  // Prefixed, because the library keeps ids as keys of plain objects.
  const key = (id: string): string => `#${id}`;
  for (const vertex of vertices) graph.setNode(key(vertex.id), sizeOf(vertex));
  for (const { from, to, label } of edges) {
    const lines = label.split('\n');
    const width = LABEL.character * Math.max(...lines.map(({ length }) => length));
    graph.setEdge(key(from), key(to), { width, height: LABEL.line * lines.length, labelpos: 'c' });
  }
  layout(graph);
  const { width = 0, height = 0 } = graph.graph();
  const routes = edges.map(({ from, to }) => {
    const { x, y, points } = graph.edge(key(from), key(to));
    const inner: Point[] = points.slice(1, -1);
    const start = sideOf(graph.node(key(from)), inner[0]);
    const end = sideOf(graph.node(key(to)), inner.at(-1));
    return { x, y, points: [start, ...inner, end] };
  });
  return { width, height, boxes: vertices.map(({ id }) => graph.node(key(id))), routes };
}

/** The attributes of an SVG path. */
export function arrowheadOf(points: readonly Point[]): { d: string; transform: string } {
  const [before, tip] = points.slice(-2) as [Point, Point];
  const angle = tip.x < before.x ? 180 : 0;
  return { d: 'M0 0 L-8 -4 L-8 4 Z', transform: `translate(${tip.x} ${tip.y}) rotate(${angle})` };
}
