import type { ClusterView } from '../view/view.js';
import { useCommands } from './change.js';
import { ConstraintGraph } from './graph.js';
import { Pairs } from './node.js';

/** Constraints, tickets and cluster options. */
export function Constraints({ view }: { readonly view: ClusterView }) {
  const { constraints, tickets, summary } = view;
  const run = useCommands();
  return (
    <>
      <ConstraintGraph view={view} />
      <ul class="cards">
        {constraints.map(({ id, kind, text, temporary }) => (
          <li key={id}>
            <div>
              <b>{text}</b>
              <p class="soft">
                {kind}, {id}
                {temporary && ', until it is cleared'}
              </p>
            </div>
            <button type="button" onClick={() => run(`constraint delete ${id}`)}>
              Delete
            </button>
          </li>
        ))}
        {constraints.length === 0 && <li class="soft">No constraints are configured.</li>}
      </ul>
      {tickets.length > 0 && (
        <Pairs title="Tickets" pairs={tickets.map(({ id, state }) => ({ name: id, value: state }))} />
      )}
      <Pairs title="Cluster properties" pairs={summary[0]?.options ?? []} />
    </>
  );
}

const STATES = { success: 'Done', failed: 'Failed', pending: 'Pending' } as const;

/** Which nodes were fenced. */
export const Fencing = ({ view: { fencing } }: { readonly view: ClusterView }) => (
  <ul class="cards">
    {fencing.map(({ id, state, text, settled }) => (
      <li key={id} class={settled ? 'success' : state}>
        <div>
          <b>{STATES[state]}</b> {text}
        </div>
      </li>
    ))}
    {fencing.length === 0 && <li class="soft">No node has been fenced.</li>}
  </ul>
);
