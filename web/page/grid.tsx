import { useMemo, useState } from 'preact/hooks';
import type { ClusterView, NodeView, Place, ResourceView } from '../view/view.js';
import { shortNames } from './names.js';
import { linkTo } from './route.js';

/** With more resources than this, healthy groups and clones start collapsed. */
const COLLAPSE_THRESHOLD = 20;

/** Resource placement: a row for each resource, a column for each node. */
export function Grid({ view: { nodes, resources } }: { readonly view: ClusterView }) {
  const [search, setSearch] = useState('');
  /** The rows that the user has collapsed or expanded. */
  const [folds, setFolds] = useState<ReadonlyMap<string, boolean>>(new Map());
  const names = useMemo(() => shortNames(nodes), [nodes]);
  const isLarge = resources.length > COLLAPSE_THRESHOLD;
  const parents = new Set(resources.map(({ parent }) => parent));
  const isFolded = ({ id, state }: ResourceView): boolean =>
    folds.get(id) ?? (isLarge && (state === 'running' || state === 'off'));
  const folded = new Set<string | undefined>();
  const visibleRows = resources.filter((resource) => {
    if (search !== '') return matchesSearch(resource, search);
    if (folded.has(resource.parent) || isFolded(resource)) folded.add(resource.id);
    return !folded.has(resource.parent);
  });
  const fold = (resource: ResourceView) => () => setFolds(new Map(folds).set(resource.id, !isFolded(resource)));
  return (
    <div class="scroll">
      <table class="grid">
        <thead>
          <tr>
            <th class="corner">
              <a class="button new" href="#/new">
                + New resource
              </a>
              {isLarge && <Filter value={search} change={setSearch} />}
            </th>
            {nodes.map((node) => (
              <NodeHead key={node.id} node={node} name={names.get(node.id)} />
            ))}
          </tr>
        </thead>
        <tbody>
          {visibleRows.map((resource) => (
            <Row
              key={resource.id}
              resource={resource}
              names={names}
              folding={
                parents.has(resource.id) &&
                search === '' && <FoldButton isFolded={isFolded(resource)} id={resource.id} change={fold(resource)} />
              }
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}

const matchesSearch = ({ id, agent = '', places }: ResourceView, search: string): boolean =>
  [id, agent, ...places.map(({ node }) => node)].some((text) => text.toLowerCase().includes(search.toLowerCase()));

interface FilterProps {
  readonly value: string;
  change(value: string): void;
}

/** The `/` key focuses it. */
const Filter = ({ value, change }: FilterProps) => (
  <input
    type="search"
    class="filter"
    value={value}
    onInput={(event) => change(event.currentTarget.value)}
    placeholder="Name, agent or node"
    aria-label="Filter resources by name, agent or node"
  />
);

interface FoldProps {
  readonly isFolded: boolean;
  readonly id: string;
  change(): void;
}

const FoldButton = ({ isFolded, id, change }: FoldProps) => (
  <button type="button" class="fold" aria-expanded={!isFolded} aria-label={`Members of ${id}`} onClick={change}>
    {isFolded ? '▸' : '▾'}
  </button>
);

interface HeadProps {
  readonly node: NodeView;
  readonly name: string | undefined;
}

const NodeHead = ({ node: { id, state, text, isDc }, name }: HeadProps) => (
  <th scope="col" class={`node ${state}`}>
    <a class="name" href={linkTo('node', id)} title={id}>
      {name}
    </a>
    <span class="state">
      {text}
      {isDc && (
        <>
          {' · '}
          <abbr title="Designated Controller">DC</abbr>
        </>
      )}
    </span>
  </th>
);

interface RowProps {
  readonly resource: ResourceView;
  readonly names: ReadonlyMap<string, string>;
  readonly folding: preact.ComponentChildren;
}

function Row({ resource, names, folding }: RowProps) {
  const { id, depth, agent, kind, state, places, flags, excluded = [] } = resource;
  const placeByNode = new Map(places.map((place) => [place.node, place]));
  return (
    <tr class={`resource ${state} depth${Math.min(depth, 3)}`}>
      <th scope="row">
        <a class="name" href={linkTo('resource', id)}>
          {id}
        </a>
        {folding}
        <span class="about">{[agent ?? kind, ...flags].join(', ')}</span>
      </th>
      {places.length === 0 ? (
        <td class="nowhere" colSpan={names.size}>
          {state === 'off' ? 'Disabled' : 'Stopped'}
          {excluded.length > 0 && ` (migration-threshold reached on ${excluded.join(', ')})`}
        </td>
      ) : (
        [...names].map(([node, name]) => (
          <Cell
            key={node}
            name={name}
            place={placeByNode.get(node) ?? (excluded.includes(node) ? EXCLUDED : undefined)}
          />
        ))
      )}
    </tr>
  );
}

const EXCLUDED = { state: 'excluded', text: 'Banned by failures' } as const;

const Cell = ({ name, place }: { readonly name: string; readonly place: Place | typeof EXCLUDED | undefined }) => (
  <td class={place ? '' : 'empty'}>
    {place && (
      <span class={`place ${place.state}`} data-node={name}>
        {place.text}
      </span>
    )}
  </td>
);
