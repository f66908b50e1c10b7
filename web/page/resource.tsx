import { useContext } from 'preact/hooks';
import { shownState } from '../../lib/status/rows/columns.js';
import type { ClusterView, FailureView, ResourceView } from '../view/view.js';
import { Changes, CommandButton, useCommands } from './change.js';
import { Logs } from './logs.js';
import { NodeChoice, Panel } from './panel.js';
import { linkTo } from './route.js';
import { Hold } from './row.js';
import { Settings } from './settings.js';
import { Why } from './why.js';

interface Props {
  readonly view: ClusterView;
  readonly resource: ResourceView;
}

/** A resource's details and actions. */
export function ResourcePanel({ view, resource }: Props) {
  const { id, agent, kind, state, flags, description } = resource;
  const failures = view.failures.filter(
    (failure) => [failure.resource, failure.service].includes(id) || failure.resource === resource.child,
  );
  const service = view.services.find((each) => each.id === id);
  const members = view.resources.filter(({ parent }) => parent === id);
  const constraints = view.constraints.filter(({ resources, members = [] }) => [...resources, ...members].includes(id));
  return (
    <Panel
      title={id}
      subtitle={[agent ?? kind, ...(service ? [shownState(service, service.holds)] : flags)].join(', ')}
    >
      {service && service.holds.length > 0 && (
        <p>
          {service.holds.map((hold) => (
            <Hold key={hold} hold={hold} />
          ))}
        </p>
      )}
      {description !== undefined && <p>{description}</p>}
      <Actions view={view} resource={resource} hasFailed={failures.length > 0 || state === 'failed'} />
      {failures.length > 0 && <Failures failures={failures} />}
      <Why resource={id} view={view} />
      <Logs resource={id} revision={view.failures} />
      {members.length > 0 && (
        <section>
          <h3>Members</h3>
          <ul class="plain">
            {members.map((member) => (
              <li key={member.id}>
                <a href={linkTo('resource', member.id)}>{member.id}</a> <span class="soft">{member.agent}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {[resource.child, id].map(
        (each) => each && <Settings key={each} resource={each} revision={view.summary[0]?.revision} />,
      )}
      {constraints.length > 0 && (
        <section>
          <h3>Constraints</h3>
          <ul class="plain">
            {constraints.map((each) => (
              <li key={each.id}>{each.text}</li>
            ))}
          </ul>
        </section>
      )}
    </Panel>
  );
}

function Actions({ view, resource, hasFailed }: Props & { readonly hasFailed: boolean }) {
  const run = useCommands();
  const propose = useContext(Changes);
  const { id, flags, agent } = resource;
  const noun = agent?.startsWith('stonith:') ? 'stonith' : 'resource';
  const isMoved = view.constraints.some(({ temporary, resources }) => temporary && resources.includes(id));
  const operation = (name: 'cleanup' | 'restart') => () => propose({ kind: 'operation', name, subject: id });
  const nodes = view.nodes.map((node) => node.id);
  const serving = resource.places.filter(({ state }) => state === 'started' || state === 'promoted');
  const others = nodes.filter((node) => !serving.some((place) => place.node === node));
  return (
    <div class="actions">
      {hasFailed && (
        <button type="button" class="primary" onClick={operation('cleanup')}>
          Clean up failures
        </button>
      )}
      {flags.includes('disabled') ? (
        <CommandButton label="Start" line={`${noun} enable ${id}`} />
      ) : (
        <CommandButton label="Stop" line={`${noun} disable ${id}`} />
      )}
      {noun === 'resource' && (
        <button type="button" onClick={operation('restart')}>
          Restart
        </button>
      )}
      {!view.summary[0]?.isOlder && (
        <NodeChoice
          label="Move to …"
          nodes={others}
          onSelect={(node) => propose({ kind: 'operation', name: 'move', subject: id, node })}
        />
      )}
      <NodeChoice
        label="Pin to …"
        nodes={nodes}
        onSelect={(node) => run(`resource move-with-constraint ${id} ${node}`)}
      />
      <NodeChoice label="Ban from …" nodes={nodes} onSelect={(node) => run(`resource ban ${id} ${node}`)} />
      {isMoved && <CommandButton label="Clear pins and bans" line={`resource clear ${id}`} />}
      {flags.includes('unmanaged') ? (
        <CommandButton label="Manage" line={`resource manage ${id}`} />
      ) : (
        <CommandButton label="Unmanage" line={`resource unmanage ${id}`} />
      )}
      <CommandButton label="Delete" line={`${noun} delete ${id}`} />
    </div>
  );
}

const Failures = ({ failures }: { readonly failures: readonly FailureView[] }) => (
  <section>
    <h3>Failures</h3>
    <ul class="plain">
      {failures.map(({ id, resource, task, node, result, reason, time }) => (
        <li key={id} class="failure">
          <b>
            {task} of {resource} on {node}: {result}
          </b>
          {reason !== undefined && <span class="lines"> {reason}</span>}
          {time !== undefined && <span class="soft"> {new Date(time).toLocaleString()}</span>}
        </li>
      ))}
    </ul>
  </section>
);
