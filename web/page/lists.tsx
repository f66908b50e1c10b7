import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import { quoteWords } from '../../lib/command/quote.js';
import type { ClusterView } from '../view/view.js';
import { CommandButton, useCommands } from './change.js';
import { ConstraintForm } from './constraint-form.js';
import { ConstraintGraph } from './graph.js';
import { Pairs } from './node.js';
import { PairForm } from './pair-form.js';
import { linkTo } from './route.js';

/** Constraints, tickets and cluster options. */
export function Constraints({ view }: { readonly view: ClusterView }) {
  const { constraints, tickets, summary } = view;
  const options = summary[0]?.options ?? [];
  const run = useCommands();
  return (
    <>
      <ConstraintGraph view={view} />
      <ConstraintForm view={view} />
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
            <CommandButton label="Delete" line={`constraint delete ${id}`} />
          </li>
        ))}
        {constraints.length === 0 && <li class="soft">No constraints are configured.</li>}
      </ul>
      {tickets.length > 0 && (
        <Pairs title="Tickets" pairs={tickets.map(({ id, state }) => ({ name: id, value: state }))} />
      )}
      <Pairs title="Cluster properties" pairs={options} />
      <details>
        <summary>Edit cluster properties</summary>
        <PairForm
          known={CLUSTER_OPTIONS.options}
          values={Object.fromEntries(options.map(({ name, value }) => [name, value]))}
          onChange={(changed) => run(quoteWords(['property', 'set', ...changed]))}
        />
      </details>
    </>
  );
}

const STATES = { success: 'Done', failed: 'Failed', pending: 'Pending' } as const;

/** Fence devices, fencing levels and the fencing history. */
export function Fencing({ view: { fencing, resources, summary } }: { readonly view: ClusterView }) {
  const devices = resources.filter(({ agent }) => agent?.startsWith('stonith:'));
  const levels = summary[0]?.fencingLevels ?? [];
  return (
    <>
      <h3>Devices</h3>
      <ul class="cards">
        {devices.map(({ id, agent, state, places, flags }) => (
          <li key={id} class={state}>
            <div>
              <a href={linkTo('resource', id)}>
                <b>{id}</b>
              </a>{' '}
              <span class="soft">{[agent, ...flags].join(', ')}</span>
            </div>
            {places.map(({ text, node }) => `${text} on ${node}`).join(', ') || 'Stopped'}
          </li>
        ))}
        {devices.length === 0 && <li class="soft">No fence device is configured.</li>}
      </ul>
      {levels.length > 0 && <Pairs title="Levels" pairs={levels} />}
      <h3>Actions</h3>
      <ul class="cards">
        {fencing.map(({ id, state, text, settled }) => (
          <li key={id} class={settled ? 'success' : state}>
            <div>
              <b>{STATES[state]}</b> {text}
            </div>
          </li>
        ))}
        {fencing.length === 0 && <li class="soft">The fencing history is empty. It is lost when all nodes restart.</li>}
      </ul>
    </>
  );
}
