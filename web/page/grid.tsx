import { useMemo, useState } from 'preact/hooks';
import { groupBy } from '../../cib/order/lists.js';
import type { ClusterView, NodeView, ResourceView } from '../view/view.js';
import { linkTo } from './route.js';
import { Row } from './row.js';

interface Props {
  readonly view: ClusterView;
  /** The resource whose panel is open. */
  readonly selected: string | undefined;
}

/** A row for each service, trouble first, and a column for each node. Members are shown on request. */
export function Grid({ view: { nodes, services, resources }, selected }: Props) {
  const [search, setSearch] = useState('');
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(new Set());
  const names = useMemo(() => shortNames(nodes), [nodes.map(({ id }) => id).join(' ')]);
  const byId = new Map(resources.map((each) => [each.id, each]));
  const members = groupBy(resources, ({ parent }) => parent);
  const toggle = (id: string): void =>
    setExpanded((before) => new Set(before.has(id) ? [...before].filter((each) => each !== id) : [...before, id]));
  const shown = (resource: ResourceView): ResourceView[] => {
    const below = search !== '' || expanded.has(resource.id) ? (members.get(resource.id) ?? []).flatMap(shown) : [];
    return below.length > 0 || matchesSearch(resource, search) ? [resource, ...below] : [];
  };
  const rows = services.flatMap((service) => {
    const top = byId.get(service.id);
    return (top ? shown(top) : []).map((resource) => (
      <Row
        key={resource.id}
        resource={resource}
        service={resource === top ? service : undefined}
        names={names}
        isExpanded={members.has(resource.id) && search === '' ? expanded.has(resource.id) : undefined}
        isSelected={resource.id === selected}
        toggle={toggle}
      />
    ));
  });
  return (
    <section class="services" aria-label="Services">
      <header>
        <h2>Services</h2>
        <Filter value={search} change={setSearch} />
        <a class="button new" href="#/new">
          + New resource
        </a>
      </header>
      <div class="scroll">
        <table class="grid">
          <thead>
            <tr>
              <th scope="col">Service</th>
              <th scope="col">State</th>
              {nodes.map((node) => (
                <NodeHead key={node.id} node={node} name={names.get(node.id)} />
              ))}
              <th scope="col">Holds and causes</th>
            </tr>
          </thead>
          <tbody>{rows}</tbody>
        </table>
        {rows.length === 0 && search !== '' && <p class="soft">No resource matches.</p>}
      </div>
    </section>
  );
}

const matchesSearch = ({ id, child = '', agent = '', places }: ResourceView, search: string): boolean =>
  [id, child, agent, ...places.map(({ node }) => node)].some((text) =>
    text.toLowerCase().includes(search.toLowerCase()),
  );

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

interface HeadProps {
  readonly node: NodeView;
  readonly name: string | undefined;
}

const NodeHead = ({ node: { id, state, text, isDc, held }, name }: HeadProps) => (
  <th scope="col" class={`node ${state}`}>
    <a class="name" href={linkTo('node', id)} title={id}>
      {name}
    </a>
    <span class="state">
      {held ? 'held' : text}
      {isDc && (
        <>
          {' · '}
          <abbr title="Designated Controller">DC</abbr>
        </>
      )}
    </span>
  </th>
);

const short = (name: string): string => (/^[\d.]+$/.test(name) ? name : (name.split('.')[0] as string));

/** Node names without their domains, unless that makes them ambiguous. */
function shortNames(nodes: readonly NodeView[]): ReadonlyMap<string, string> {
  const all = nodes.map(({ id }) => id);
  const areUnique = new Set(all.map(short)).size === all.length;
  return new Map(all.map((name) => [name, areUnique ? short(name) : name]));
}
