import { History, Plus, Workflow, Zap } from 'lucide-preact';
import { isFenceAgent } from '../view/agent.js';
import type { ClusterView } from '../view/view.js';
import { Card, Empty, Pairs } from './card.js';
import { DeleteButton } from './change.js';
import { ConstraintForm } from './constraint-form.js';
import { Staged } from './draft.js';
import { ConstraintGraph } from './graph.js';
import { Levels } from './levels.js';
import { useMay } from './rights.js';
import { FENCE_DEVICE, linkTo } from './route.js';
import { conditionOf } from './row.js';
import { timeText } from './time.js';

/** Constraints and tickets. */
export function Constraints({ view }: { readonly view: ClusterView }) {
  const { constraints, tickets } = view;
  const may = useMay();
  return (
    <>
      <ConstraintGraph view={view} />
      <Card title="Constraints" note={constraints.length} actions={may('constrain') && <ConstraintForm view={view} />}>
        <ul class="cards">
          {constraints.map(({ id, kind, text, temporary }) => (
            <li key={id}>
              <span class="chip kind">{kind}</span>
              <div>
                <span>{text}</span> <code class="soft">{id}</code>{' '}
                {temporary && <span class="chip warning">until it is cleared</span>}
                <Staged id={id} />
              </div>
              {may('delete', id) && <DeleteButton name={id} line={`constraint delete ${id}`} />}
            </li>
          ))}
        </ul>
        {constraints.length === 0 && (
          <Empty icon={Workflow} title="No constraints are configured">
            <p>A constraint says where a service runs, or what it starts after.</p>
          </Empty>
        )}
      </Card>
      {tickets.length > 0 && (
        <Card title="Tickets">
          <div class="inside">
            <Pairs pairs={tickets.map(({ id, state }) => ({ name: id, value: state }))} />
          </div>
        </Card>
      )}
    </>
  );
}

const STATES = { success: 'Done', failed: 'Failed', pending: 'Pending' } as const;
const LEVELS = { success: 'good', failed: 'critical', pending: 'busy' } as const;

/** Fence devices, fencing levels and the fencing history. */
export function Fencing({ view }: { readonly view: ClusterView }) {
  const { fencing, resources } = view;
  const devices = resources.filter(({ agent }) => isFenceAgent(agent));
  const may = useMay();
  return (
    <>
      <Card
        title="Devices"
        note={devices.length}
        actions={
          may('create') && (
            <a class="button primary" href={linkTo('new', FENCE_DEVICE)}>
              <Plus />
              New fence device
            </a>
          )
        }
      >
        <ul class="cards">
          {devices.map((device) => (
            <li key={device.id}>
              <div>
                <a href={linkTo('resource', device.id)}>
                  <b>{device.id}</b>
                </a>{' '}
                <span class="soft">{[device.agent, ...device.flags].join(', ')}</span>
                <Staged id={device.id} />
              </div>
              <span class={`condition ${conditionOf(device).level}`}>
                {device.places.map(({ text, node }) => `${text} on ${node}`).join(', ') || 'Stopped'}
              </span>
            </li>
          ))}
        </ul>
        {devices.length === 0 && (
          <Empty icon={Zap} title="No fence device is configured">
            <p>The cluster recovers a lost node's services only after it has fenced that node.</p>
          </Empty>
        )}
      </Card>
      <Levels view={view} devices={devices.map(({ id }) => id)} />
      <Card title="Fencing history">
        <ul class="cards">
          {fencing.map(({ id, state, text, time, settled }) => (
            <li key={id}>
              <span class={`condition kind ${settled ? 'off' : LEVELS[state]}`}>{STATES[state]}</span>
              <div>{text}</div>
              {time !== undefined && <span class="soft">{timeText(time)}</span>}
            </li>
          ))}
        </ul>
        {fencing.length === 0 && (
          <Empty icon={History} title="The fencing history is empty">
            <p>It is lost when all nodes restart.</p>
          </Empty>
        )}
      </Card>
    </>
  );
}
