import { useContext, useState } from 'preact/hooks';
import { quoteWords } from '../../lib/command/quote.js';
import type { ClusterView, NodeView, Pair } from '../view/view.js';
import { Changes, useCommands } from './change.js';
import { Panel } from './panel.js';
import { StartButton } from './post-button.js';
import { linkTo } from './route.js';

interface Props {
  readonly view: ClusterView;
  readonly node: NodeView;
}

export function NodePanel({ view, node }: Props) {
  const { id, kind, state, text, held, isDc, standby, maintenance, attributes, utilization } = node;
  const run = useCommands();
  const propose = useContext(Changes);
  const active = view.resources.filter(
    (each) => each.agent !== undefined && each.places.some((place) => place.node === id),
  );
  const events = view.events.filter((event) => event.node === id);
  return (
    <Panel
      title={id}
      subtitle={[text, ...(kind === 'cluster' ? [] : [`${kind} node`]), ...(isDc ? ['DC'] : [])].join(', ')}
    >
      <div class="actions">
        {kind === 'cluster' && state === 'offline' && <StartButton node={id} />}
        <button type="button" onClick={() => run(`node ${standby ? 'unstandby' : 'standby'} ${id}`)}>
          {standby ? 'End standby' : 'Standby'}
        </button>
        <button type="button" onClick={() => run(`node ${maintenance ? 'unmaintenance' : 'maintenance'} ${id}`)}>
          {maintenance ? 'End maintenance' : 'Maintenance'}
        </button>
        <button type="button" onClick={() => propose({ kind: 'operation', name: 'fence', subject: id })}>
          Fence
        </button>
      </div>
      {held && <p class="note warning">{`${id} ${held}. Remove the cause before you start it.`}</p>}
      {events
        .filter((event) => event === events.find((each) => each.text === event.text))
        .map(({ id: key, text, time }) => (
          <p key={key} class="note warning">
            {text} at {new Date(time).toLocaleString()}. <a href="#/incidents">Incidents</a> has the cause.
          </p>
        ))}
      <section>
        <h3>Active resources</h3>
        {active.length === 0 ? (
          <p class="soft">None.</p>
        ) : (
          <ul class="plain">
            {active.map((resource) => (
              <li key={resource.id}>
                <a href={linkTo('resource', resource.id)}>{resource.id}</a>{' '}
                <span class="soft">{resource.places.find((place) => place.node === id)?.text}</span>
              </li>
            ))}
          </ul>
        )}
      </section>
      <Pairs title="Attributes" pairs={attributes} />
      <AttributeForm node={id} />
      {utilization.length > 0 && <Pairs title="Utilization" pairs={utilization} />}
    </Panel>
  );
}

export const Pairs = ({ title, pairs }: { readonly title: string; readonly pairs: readonly Pair[] }) => (
  <section>
    <h3>{title}</h3>
    {pairs.length === 0 && <p class="soft">None.</p>}
    <dl>
      {pairs.map(({ name, value, note }) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            {value} {note !== undefined && <b class="problem">{note}</b>}
          </dd>
        </div>
      ))}
    </dl>
  </section>
);

function AttributeForm({ node }: { readonly node: string }) {
  const run = useCommands();
  const [text, setText] = useState('');
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(`node attribute ${quoteWords([node, text])}`);
  };
  return (
    <form class="inline" onSubmit={submit}>
      <input
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
        placeholder="name=value"
        pattern="[^=]+=.*"
        aria-label="Set an attribute: name=value"
        required
      />
      <button type="submit">Set</button>
    </form>
  );
}
