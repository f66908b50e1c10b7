import { Eraser } from 'lucide-preact';
import { useContext } from 'preact/hooks';
import type { Configured } from '../queries/configured.js';
import type { ClusterView, FailureView, ResourceView } from '../view/view.js';
import { Pairs } from './card.js';
import { Changes } from './change.js';
import { Staged, useStaged } from './draft.js';
import { Logs } from './logs.js';
import { Operations } from './operations.js';
import { Panel, Tabs, Toolbar } from './panel.js';
import { useQuery } from './query.js';
import { Replicas } from './replicas.js';
import { useResourceActions } from './resource-actions.js';
import { useMay } from './rights.js';
import { linkTo } from './route.js';
import { conditionOf, Hold } from './row.js';
import { Settings } from './settings.js';
import { Tags } from './tags.js';
import { ObjectLink, TextLink } from './text-link.js';
import { Why } from './why.js';

interface Props {
  readonly view: ClusterView;
  readonly resource: ResourceView;
}

/** A resource's details and actions. */
export function ResourcePanel({ view, resource }: Props) {
  const { id, agent, kind, flags, child, template } = resource;
  const service = view.services.find((each) => each.id === id);
  const { level, text } = conditionOf(resource, service);
  const revision = view.summary[0]?.revision;
  const isNew = useStaged(id) === 'create';
  return (
    <Panel
      title={id}
      subtitle={
        <>
          <span class={`condition ${level}`}>{text}</span>
          <span>{agent ?? kind}</span>
          {template !== undefined && (
            <span>
              template <ObjectLink id={template} />
            </span>
          )}
          {(service?.holds ?? flags).map((hold) => (
            <Hold key={hold} hold={hold} />
          ))}
          <Staged id={id} />
        </>
      }
      toolbar={
        <div class="toolbar">
          <Toolbar groups={useResourceActions(view, resource)} />
          <TextLink id={id} />
        </div>
      }
    >
      <Tabs
        tabs={{
          Overview: <Overview view={view} resource={resource} />,
          Settings: [child, id].map(
            (each) =>
              each && (
                <Settings key={each} resource={each} kind={each === id ? kind : 'primitive'} revision={revision} />
              ),
          ),
          ...(!isNew && { Logs: <Logs resource={id} revision={view.failures} /> }),
        }}
      />
    </Panel>
  );
}

function Overview({ view, resource }: Props) {
  const { id, child, agent, state, description, tags } = resource;
  const failures = view.failures.filter(
    (failure) => [failure.resource, failure.service].includes(id) || failure.resource === child,
  );
  const isNew = useStaged(id) === 'create';
  const members = view.resources.filter(({ parent }) => parent === id);
  const constraints = view.constraints.filter(({ resources, members = [] }) => [...resources, ...members].includes(id));
  return (
    <>
      {description !== undefined && <p>{description}</p>}
      {(failures.length > 0 || state === 'failed') && <Failures resource={id} failures={failures} />}
      <Replicas replicas={resource.replicas} />
      {isNew ? (
        <p class="soft">It exists only in the draft, so it has no placement yet.</p>
      ) : (
        <Why resource={id} view={view} />
      )}
      {tags && (
        <section>
          <h3>Tags</h3>
          <Tags tags={tags} resources={view.resources} />
        </section>
      )}
      {members.length > 0 && (
        <section>
          <h3>Members</h3>
          <ul class="rows">
            {members.map((member) => (
              <li key={member.id}>
                <a href={linkTo('resource', member.id)}>{member.id}</a> <span class="soft">{member.agent}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {agent !== undefined && <Definition resource={child ?? id} revision={view.summary[0]?.revision} />}
      {constraints.length > 0 && (
        <section>
          <h3>Constraints</h3>
          <ul class="rows">
            {constraints.map((each) => (
              <li key={each.id}>
                {each.text} <Staged id={each.id} />
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

/** The parameters that a primitive has, and its operations. */
function Definition({ resource, revision }: { readonly resource: string; readonly revision: string | undefined }) {
  const found = useQuery<Configured>(`configured?id=${encodeURIComponent(resource)}`, [revision]);
  if (typeof found !== 'object') return null;
  const pairs = Object.entries(found.parameters).map(([name, value]) => ({ name, value }));
  return (
    <>
      {pairs.length > 0 && (
        <section>
          <h3>Parameters</h3>
          <Pairs pairs={pairs} />
        </section>
      )}
      {found.operations && <Operations resource={resource} found={found} />}
    </>
  );
}

function Failures({ resource, failures }: { readonly resource: string; readonly failures: readonly FailureView[] }) {
  const may = useMay();
  const propose = useContext(Changes);
  return (
    <section>
      <h3>Failures</h3>
      <ul class="plain">
        {failures.map(({ id, resource, task, node, result, reason, time }) => (
          <li key={id} class="note critical">
            <b>
              {task} of {resource} on {node}: {result}
            </b>
            {reason !== undefined && <div class="lines">{reason}</div>}
            {time !== undefined && <div class="soft">{new Date(time).toLocaleString()}</div>}
          </li>
        ))}
      </ul>
      {may('cleanup') && (
        <button
          type="button"
          class="primary"
          onClick={() => propose({ kind: 'operation', name: 'cleanup', subject: resource })}
        >
          <Eraser />
          Clean up failures
        </button>
      )}
    </section>
  );
}
