import { Boxes, CircleCheck, Plus, Search } from 'lucide-preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { groupBy } from '../../cib/order/lists.js';
import { isSettled } from '../../lib/services/states.js';
import { keptInPlace } from '../view/row-order.js';
import type { ClusterView, NodeView, ResourceView } from '../view/view.js';
import { Empty } from './card.js';
import { useMay } from './rights.js';
import { linkTo } from './route.js';
import { Row } from './row.js';
import { Tags } from './tags.js';

interface Props {
  readonly view: ClusterView;
  /** The resource whose panel is open. */
  readonly selected: string | undefined;
}

/** A row for each service, which keeps its place, and a column for each node. Members are shown on request. */
export function Grid({ view: { nodes, services, resources }, selected }: Props) {
  const may = useMay();
  const [search, setSearch] = useState('');
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(new Set());
  const [onlyAffected, setOnlyAffected] = useState(false);
  const order = useRef<readonly string[]>([]);
  const ordered = keptInPlace(order.current, services);
  order.current = ordered.map(({ id }) => id);
  const affected = ordered.filter(({ state }) => !isSettled(state));
  const names = useMemo(() => shortNames(nodes), [nodes.map(({ id }) => id).join(' ')]);
  const byId = new Map(resources.map((each) => [each.id, each]));
  const members = groupBy(resources, ({ parent }) => parent);
  const toggle = (id: string): void =>
    setExpanded((before) => new Set(before.has(id) ? [...before].filter((each) => each !== id) : [...before, id]));
  const shown = (resource: ResourceView): ResourceView[] => {
    const below = search !== '' || expanded.has(resource.id) ? (members.get(resource.id) ?? []).flatMap(shown) : [];
    return below.length > 0 || matchesSearch(resource, search) ? [resource, ...below] : [];
  };
  const tags = tagsMatching(resources, search);
  const rows = (onlyAffected ? affected : ordered).flatMap((service) => {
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
    <section class="card services" aria-label="Services">
      <header>
        <h2>Services</h2>
        <div class="segments">
          <Segment label="All" count={services.length} isOn={!onlyAffected} choose={() => setOnlyAffected(false)} />
          <Segment label="Affected" count={affected.length} isOn={onlyAffected} choose={() => setOnlyAffected(true)} />
        </div>
        <Filter value={search} change={setSearch} />
        {(may('create') || may('add-member')) && (
          <a class="button primary" href="#/new">
            <Plus />
            <span>New resource</span>
          </a>
        )}
      </header>
      {tags.length > 0 && <Tags tags={tags} resources={resources} />}
      <div class="scroll">
        <table class="grid">
          <thead>
            <tr>
              <th scope="col">Service</th>
              <th scope="col">State</th>
              {nodes.map((node) => (
                <NodeHead key={node.id} node={node} name={names.get(node.id)} />
              ))}
              <th scope="col">Obstacles and causes</th>
            </tr>
          </thead>
          <tbody>{rows}</tbody>
        </table>
        {rows.length === 0 && <NoRows hasServices={services.length > 0} search={search} />}
      </div>
    </section>
  );
}

const NodeHead = ({ node: { id, state }, name }: { readonly node: NodeView; readonly name: string | undefined }) => (
  <th scope="col" class={`column ${state}`}>
    <a href={linkTo('node', id)} title={id}>
      {name}
    </a>
  </th>
);

function NoRows({ hasServices, search }: { readonly hasServices: boolean; readonly search: string }) {
  if (search !== '') return <Empty icon={Search} title="No resource matches" />;
  if (hasServices) return <Empty icon={CircleCheck} title="Every service is running or disabled" />;
  return (
    <Empty icon={Boxes} title="No services yet">
      <p>A service is a resource, a group, a clone or a bundle that the cluster keeps running.</p>
    </Empty>
  );
}

interface SegmentProps {
  readonly label: string;
  readonly count: number;
  readonly isOn: boolean;
  choose(): void;
}

const Segment = ({ label, count, isOn, choose }: SegmentProps) => (
  <button type="button" class={count > 0 ? 'some' : ''} aria-pressed={isOn} onClick={choose}>
    {label} <span class="count">{count}</span>
  </button>
);

const contains = (text: string, search: string): boolean => text.toLowerCase().includes(search.toLowerCase());

const tagsMatching = (resources: readonly ResourceView[], search: string): string[] =>
  search === '' ? [] : [...new Set(resources.flatMap(({ tags = [] }) => tags))].filter((tag) => contains(tag, search));

function matchesSearch(resource: ResourceView, search: string): boolean {
  const { id, child = '', agent = '', template = '', tags = [], places } = resource;
  return [id, child, agent, template, ...tags, ...places.map(({ node }) => node)].some((text) =>
    contains(text, search),
  );
}

interface FilterProps {
  readonly value: string;
  change(value: string): void;
}

/** The `/` key focuses it. */
const Filter = ({ value, change }: FilterProps) => (
  <label class="filter">
    <Search />
    <input
      type="search"
      value={value}
      onInput={(event) => change(event.currentTarget.value)}
      placeholder="Search"
      aria-label="Filter resources by name, agent, tag, template or node"
    />
  </label>
);

const short = (name: string): string => (/^[\d.]+$/.test(name) ? name : (name.split('.')[0] as string));

/** Node names without their domains, unless that makes them ambiguous. */
function shortNames(nodes: readonly NodeView[]): ReadonlyMap<string, string> {
  const all = nodes.map(({ id }) => id);
  const areUnique = new Set(all.map(short)).size === all.length;
  return new Map(all.map((name) => [name, areUnique ? short(name) : name]));
}
