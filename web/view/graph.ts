/** The constraints as a graph of resources, split into its connected parts. */
import { isFaulty, type ServiceState } from '../../lib/services/states.js';
import type { ClusterView, ConstraintLink } from './view.js';

export interface Vertex {
  /** The ID of a resource, tag or template. Only resources have a state. */
  readonly id: string;
  readonly state: ServiceState | undefined;
  /** Where it runs, then its location and ticket constraints. */
  readonly lines: readonly string[];
}

/** All constraints between two resources. `from`, `label` and `to` form a sentence. */
export interface Edge {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly title: string;
}

export interface Component {
  readonly vertices: readonly Vertex[];
  readonly edges: readonly Edge[];
}

const MAX_NOTES = 2;
const MAX_PLACES = 2;

type GraphInput = Pick<ClusterView, 'resources' | 'constraints'>;

const hasOutage = ({ vertices }: Component): number => Number(vertices.some(({ state }) => state && isFaulty(state)));

/** Components with a resource that is down come first, then the largest. */
export function componentsOf(view: GraphInput): Component[] {
  const vertices = verticesOf(view);
  const edges = edgesOf(view, vertices);
  const neighbours = new Map([...vertices.keys()].map((id): [string, string[]] => [id, []]));
  for (const { from, to } of edges) {
    neighbours.get(from)?.push(to);
    neighbours.get(to)?.push(from);
  }
  const components: Component[] = [];
  const seen = new Set<string>();
  for (const first of vertices.keys()) {
    if (seen.has(first)) continue;
    const ids = new Set([first]);
    for (const id of ids) for (const other of neighbours.get(id) ?? []) ids.add(other);
    for (const id of ids) seen.add(id);
    components.push({
      vertices: [...ids].flatMap((id) => vertices.get(id) ?? []),
      edges: edges.filter(({ from }) => ids.has(from)),
    });
  }
  return components.sort((a, b) => hasOutage(b) - hasOutage(a) || b.vertices.length - a.vertices.length);
}

function verticesOf({ resources, constraints }: GraphInput): Map<string, Vertex> {
  const rows = new Map(resources.flatMap((row) => [row.id, row.child ?? row.id].map((id) => [id, row] as const)));
  const notes = new Map<string, string[]>();
  for (const { resources: named, members, note } of constraints) {
    const ids = members ? [...named.filter((id) => rows.has(id)), ...members] : named;
    for (const id of ids) notes.set(id, [...(notes.get(id) ?? []), ...(note === undefined ? [] : [note])]);
  }
  const vertexOf = (id: string, all: readonly string[]): Vertex => {
    const { state, places = [] } = rows.get(id) ?? {};
    const promoted = places.filter((place) => place.state === 'promoted');
    const nodes = [...new Set((promoted.length > 0 ? promoted : places).map(({ node }) => node))];
    const where =
      nodes.length === 0 ? '' : ` on ${nodes.length > MAX_PLACES ? `${nodes.length} nodes` : nodes.join(', ')}`;
    const what = state === 'running' && promoted.length > 0 ? 'promoted' : state;
    const shown = all.length > MAX_NOTES ? [all[0] as string, `and ${all.length - 1} more`] : all;
    return { id, state, lines: [what ? what + where : 'tag or template', ...shown] };
  };
  return new Map([...notes].map(([id, all]) => [id, vertexOf(id, all)]));
}

function edgesOf({ resources, constraints }: GraphInput, vertices: ReadonlyMap<string, Vertex>): Edge[] {
  const edges = new Map<string, Edge>();
  const add = ({ from, to, label }: ConstraintLink, title: string): void => {
    const key = `${from} ${to}`;
    const known = edges.get(key);
    if (known) edges.set(key, { from, to, label: `${known.label}\n${label}`, title: `${known.title}\n${title}` });
    else edges.set(key, { from, to, label, title });
  };
  for (const { links = [], text } of constraints) {
    for (const { from, to, label } of links) add({ from: to, to: from, label }, text);
  }
  const members = new Map<string, string>();
  for (const { id, parent } of resources) {
    if (parent === undefined || !vertices.has(id)) continue;
    const before = members.get(parent);
    if (vertices.has(parent)) add({ from: id, to: parent, label: 'is a member of' }, `${id} is a member of ${parent}`);
    else if (before)
      add({ from: id, to: before, label: `follows in ${parent}` }, `${before} and ${id} are members of ${parent}`);
    members.set(parent, id);
  }
  return [...edges.values()];
}
