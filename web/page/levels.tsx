import { Layers } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import type { ClusterView } from '../view/view.js';
import { Card, Empty } from './card.js';
import { DeleteButton, useCommands } from './change.js';
import { Choice } from './constraint-form.js';
import { useMay } from './rights.js';

interface Props {
  readonly view: ClusterView;
  /** The ids of the fence devices. */
  readonly devices: readonly string[];
}

export function Levels({ view, devices }: Props) {
  const mayChange = useMay()('levels');
  const levels = view.summary[0]?.fencingLevels ?? [];
  if (levels.length === 0 && devices.length === 0) return null;
  return (
    <Card title="Levels" note={levels.length} actions={mayChange && <LevelForm view={view} devices={devices} />}>
      <ul class="cards">
        {levels.map(({ name, value, selector }) => (
          <li key={name}>
            <div>
              <b>{name}</b> <span>{value}</span>
            </div>
            {mayChange && <DeleteButton name={name} line={shellLine(['stonith', 'level', 'delete', ...selector])} />}
          </li>
        ))}
      </ul>
      {levels.length === 0 && (
        <Empty icon={Layers} title="No fencing levels are configured">
          <p>The cluster tries a node's levels in order, until all devices of one level succeed.</p>
        </Empty>
      )}
    </Card>
  );
}

const INDEXES = [...'123456789'];

/** The devices are used in the order in which they were checked. */
function LevelForm({ view, devices }: Props) {
  const run = useCommands();
  const [checked, setChecked] = useState<readonly string[]>([]);
  const chosen = checked.filter((id) => devices.includes(id));
  const toggle = (id: string): void =>
    setChecked(chosen.includes(id) ? chosen.filter((each) => each !== id) : [...chosen, id]);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    run(shellLine(['stonith', 'level', 'add', String(form.get('index')), String(form.get('node')), ...chosen]));
  };
  return (
    <form class="sentence" aria-label="New fencing level" onSubmit={submit}>
      <Choice label="Node" name="node" ids={view.nodes.filter(({ kind }) => kind !== 'guest').map(({ id }) => id)} />
      <Choice label="Level" name="index" ids={INDEXES} />
      {devices.map((id) => (
        <label key={id}>
          <input type="checkbox" checked={chosen.includes(id)} onChange={() => toggle(id)} /> {id}
        </label>
      ))}
      <button type="submit" disabled={chosen.length === 0}>
        Add level
      </button>
    </form>
  );
}
