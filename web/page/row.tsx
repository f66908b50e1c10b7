import { useMemo } from 'preact/hooks';
import { PARTLY_STOPPED, shownState } from '../../lib/status/rows/columns.js';
import { isInTrouble } from '../view/problems.js';
import type { Place, ResourceView, ServiceView } from '../view/view.js';
import { Staged } from './draft.js';
import { linkTo } from './route.js';

export interface RowProps {
  readonly resource: ResourceView;
  /** Absent for a member. */
  readonly service: ServiceView | undefined;
  /** The short names of the nodes. */
  readonly names: ReadonlyMap<string, string>;
  /** Undefined if it has no members to show. */
  readonly isExpanded: boolean | undefined;
  readonly isSelected: boolean;
  toggle(id: string): void;
}

/** An update of the view keeps the entries that did not change, so their rows need no work. */
export function Row(props: RowProps) {
  const { resource, service, names, isExpanded, isSelected } = props;
  return useMemo(() => <RowCells {...props} />, [resource, service, names, isExpanded, isSelected]);
}

function RowCells({ resource, service, names, isExpanded, isSelected, toggle }: RowProps) {
  const { id, depth, agent, kind, places, excluded = [] } = resource;
  const placeByNode = new Map(places.map((place) => [place.node, place]));
  const { text, level } = conditionOf(resource, service);
  const journey = service?.journey;
  const style = `resource ${level} depth${Math.min(depth, 3)}${isSelected ? ' selected' : ''}`;
  const reason = service?.cause !== undefined && (
    <a class="reason" href={linkTo('resource', id)} title={service.cause}>
      {service.cause}
    </a>
  );
  return (
    <>
      <tr class={style}>
        <th scope="row">
          {isExpanded !== undefined && (
            <button
              type="button"
              class="fold"
              aria-expanded={isExpanded}
              aria-label={`Members of ${id}`}
              onClick={() => toggle(id)}
            />
          )}
          <a class="name" href={linkTo('resource', id)} title={id}>
            {id}
          </a>
          <span class="about" title={agent}>
            {(resource.child === undefined && agent?.split(':').at(-1)) || kind}
          </span>
          <Staged id={id} />
        </th>
        <td class="state">
          <span class="condition">{text}</span>
        </td>
        {[...names].map(([node, name]) => (
          <Cell
            key={node}
            name={name}
            place={
              placeByNode.get(node) ??
              (journey?.to.includes(node) ? NEXT : excluded.includes(node) ? EXCLUDED : undefined)
            }
          />
        ))}
        <td class="notes">
          {journey && (
            <span class="journey">
              {[journey.from, journey.to].map((nodes) => nodes.map((node) => names.get(node)).join(', ')).join(' → ')}
            </span>
          )}
          {(service?.holds ?? resource.flags).map((hold) => (
            <Hold key={hold} hold={hold} />
          ))}
          {level !== 'critical' && reason}
        </td>
      </tr>
      {/* The last column is too narrow for the cause of an outage. */}
      {level === 'critical' && reason && (
        <tr class={`${style} continued`}>
          <td colSpan={names.size + 3}>{reason}</td>
        </tr>
      )}
    </>
  );
}

interface Condition {
  readonly text: string;
  readonly level: 'critical' | 'warning' | 'busy' | 'good' | 'off';
}

/** @param service absent for a member */
export const conditionOf = (resource: ResourceView, service?: ServiceView): Condition =>
  service ? stateOf(service) : memberStateOf(resource);

function stateOf(service: ServiceView): Condition {
  const { state, activity } = service;
  const text = shownState(service, service.holds);
  if (text === PARTLY_STOPPED) return { text, level: 'warning' };
  if (activity === 'recovering') return { text: activity, level: 'warning' };
  if (isInTrouble(service)) return { text, level: 'critical' };
  return { text, level: state === 'running' ? 'good' : state === 'stopped' ? 'off' : 'busy' };
}

/** Only the row of its service can tell whether a member is down for a recovery, a move or for good. */
const memberStateOf = ({ id, state }: ResourceView): Condition =>
  state === 'down' ? { text: state, level: 'warning' } : stateOf({ id, state, holds: [] });

/** The holds of `crm get services` in words; `$` stands for the part after the colon. */
const HOLDS: Readonly<Record<string, string>> = {
  needs: 'needs $',
  stop: '$ disabled',
  demote: '$ demoted',
  maintenance: '$ in maintenance',
  unmanaged: '$ unmanaged',
  blocked: '$ blocked',
  secret: 'no current secret on $',
  threshold: 'too many failures on $',
  lock: 'locked to $',
  ban: 'banned from $',
  'ban-promoted': 'not promoted on $',
  move: 'pinned to $',
  ticket: 'needs ticket $',
};

export function Hold({ hold }: { readonly hold: string }) {
  const [kind = '', ...rest] = hold.split(':');
  const text = HOLDS[kind]?.replace('$', () => rest.join(':')).trim() ?? hold;
  return <span class={/^(?:ban|stop$|needs)/.test(kind) ? 'chip' : 'chip warning'}>{text}</span>;
}

const EXCLUDED = { state: 'excluded', text: 'Banned by failures' } as const;
const NEXT = { state: 'next', text: 'Planned' } as const;

interface CellProps {
  readonly name: string;
  readonly place: Place | typeof EXCLUDED | typeof NEXT | undefined;
}

const Cell = ({ name, place }: CellProps) => (
  <td class={place ? 'where' : 'where empty'}>
    {place && (
      <span class={`place ${place.state}`} data-node={name}>
        {place.text}
      </span>
    )}
  </td>
);
