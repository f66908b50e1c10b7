import { Graph, layout } from '@dagrejs/dagre';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { type Component, componentsOf, type Edge, type Vertex } from '../view/graph.js';
import type { ClusterView } from '../view/view.js';
import { linkTo } from './route.js';

/** Box dimensions in pixels. They do not depend on a resource's state, so a failover keeps the layout. */
const BOX = { minWidth: 150, maxWidth: 260, padding: 10, title: 22, line: 16, character: 8.5 };
/** A graph that is still too wide at this zoom scrolls. */
const MIN_ZOOM = 0.75;
const LABEL = { line: 13, character: 6.2 };

interface Point {
  readonly x: number;
  readonly y: number;
}

interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

interface Layout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly Box[];
  readonly routes: readonly (Point & { readonly points: readonly Point[] })[];
}

/** The resources that constraints name, coloured by state. */
export function ConstraintGraph({ view }: { readonly view: ClusterView }) {
  const components = useMemo(() => componentsOf(view), [view.resources, view.constraints]);
  const frame = useRef<HTMLDivElement>(null);
  const [availableWidth, setAvailableWidth] = useState(Number.POSITIVE_INFINITY);
  useLayoutEffect(() => {
    const measure = (): void => setAvailableWidth(frame.current?.clientWidth ?? Number.POSITIVE_INFINITY);
    measure();
    addEventListener('resize', measure);
    return () => removeEventListener('resize', measure);
  }, [components]);
  if (components.length === 0) return null;
  return (
    <figure class="graph" aria-label="Constraint graph">
      <div class="components" ref={frame}>
        {components.map((component) => (
          <Drawing key={component.vertices[0]?.id} component={component} availableWidth={availableWidth} />
        ))}
      </div>
      <figcaption class="soft">
        <span class="key running">running</span>
        <span class="key busy">changing</span>
        <span class="key failed">failed or unknown</span>
        <span class="key stopped">stopped</span>
        <span class="key off">disabled</span>
        <span>Read each arrow as a sentence, from its tail to its head.</span>
      </figcaption>
    </figure>
  );
}

function sizeOf({ id, lines }: Vertex) {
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
const curveOf = (points: readonly Point[]): string =>
  points
    .map(({ x, y }, index) => {
      const before = points[index - 1];
      const middle = (x + (before?.x ?? 0)) / 2;
      return before ? `C${middle},${before.y} ${middle},${y} ${x},${y}` : `M${x},${y}`;
    })
    .join(' ');

function layOut({ vertices, edges }: Component): Layout {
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
    const [start, end] = [sideOf(graph.node(key(from)), inner[0]), sideOf(graph.node(key(to)), inner.at(-1))];
    return { x, y, points: [start, ...inner, end] };
  });
  return { width, height, boxes: vertices.map(({ id }) => graph.node(key(id))), routes };
}

function Drawing({ component, availableWidth }: { readonly component: Component; readonly availableWidth: number }) {
  const { vertices, edges } = component;
  const shape = JSON.stringify([vertices.map((vertex) => [vertex.id, sizeOf(vertex)]), edges]);
  const { width, height, boxes, routes } = useMemo(() => layOut(component), [shape]);
  const zoom = Math.max(MIN_ZOOM, Math.min(1, (availableWidth - 1) / width));
  return (
    <div class="component">
      <div style={{ width: `${width}px`, height: `${height}px`, zoom }}>
        <svg width={width} height={height} role="img" aria-label={edges.map(({ title }) => title).join('; ')}>
          {edges.map((edge, index) => (
            <Arrow key={`${edge.from} ${edge.to}`} edge={edge} route={routes[index] as Layout['routes'][number]} />
          ))}
        </svg>
        {vertices.map((vertex, index) => (
          <ResourceBox key={vertex.id} vertex={vertex} box={boxes[index] as Box} />
        ))}
      </div>
    </div>
  );
}

function ResourceBox({ vertex: { id, state, lines }, box }: { readonly vertex: Vertex; readonly box: Box }) {
  const { x, y, width, height } = box;
  const style = { left: `${x - width / 2}px`, top: `${y - height / 2}px`, width: `${width}px`, height: `${height}px` };
  return (
    <a class={`vertex ${state ?? 'off'}`} href={linkTo('resource', id)} style={style} title={[id, ...lines].join('\n')}>
      <b>{id}</b>
      {lines.map((line) => (
        <span key={line}>{line}</span>
      ))}
    </a>
  );
}

function Arrow({ edge, route }: { readonly edge: Edge; readonly route: Layout['routes'][number] }) {
  const { points, x, y } = route;
  const [before, tip] = points.slice(-2) as [Point, Point];
  const angle = tip.x < before.x ? 180 : 0;
  const lines = edge.label.split('\n');
  return (
    <g class="edge">
      <title>{edge.title}</title>
      <path class="line" d={curveOf(points)} />
      <path d="M0 0 L-8 -4 L-8 4 Z" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
      {lines.map((line, index) => (
        <text key={line} x={x} y={y + LABEL.line * (index - (lines.length - 1) / 2)}>
          {line}
        </text>
      ))}
    </g>
  );
}
