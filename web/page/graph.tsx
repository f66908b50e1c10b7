import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { arrowheadOf, type Box, curveOf, LABEL, layOut, type Route, sizeOf } from '../../lib/status/graph-layout.js';
import { type Component, componentsOf, type Edge, type Vertex } from '../view/graph.js';
import type { ClusterView } from '../view/view.js';
import { linkTo } from './route.js';

/** A graph that is still too wide at this zoom scrolls. */
const MIN_ZOOM = 0.75;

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
        <span class="key changing">changing</span>
        <span class="key failed">failed or unknown</span>
        <span class="key down">down or degraded</span>
        <span class="key stopped">stopped</span>
        <span>Read each arrow as a sentence, from its tail to its head.</span>
      </figcaption>
    </figure>
  );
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
            <Arrow key={`${edge.from} ${edge.to}`} edge={edge} route={routes[index] as Route} />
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
    <a
      class={`vertex ${state ?? 'stopped'}`}
      href={linkTo('resource', id)}
      style={style}
      title={[id, ...lines].join('\n')}
    >
      <b>{id}</b>
      {lines.map((line) => (
        <span key={line}>{line}</span>
      ))}
    </a>
  );
}

function Arrow({ edge, route }: { readonly edge: Edge; readonly route: Route }) {
  const { points, x, y } = route;
  const lines = edge.label.split('\n');
  return (
    <g class="edge">
      <title>{edge.title}</title>
      <path class="line" d={curveOf(points)} />
      <path {...arrowheadOf(points)} />
      {lines.map((line, index) => (
        <text key={line} x={x} y={y + LABEL.line * (index - (lines.length - 1) / 2)}>
          {line}
        </text>
      ))}
    </g>
  );
}
