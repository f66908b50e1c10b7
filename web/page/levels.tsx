import { Layers } from 'lucide-preact';
import { useContext, useState } from 'preact/hooks';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import type { ClusterView, LevelView } from '../view/view.js';
import { Card, Empty } from './card.js';
import { DeleteButton, useCommands } from './change.js';
import { Choice } from './constraint-form.js';
import { Drafts, type Mark } from './draft-state.js';
import { useMay } from './rights.js';
import { MarkChip } from './staged.js';

interface Props {
  readonly view: ClusterView;
  /** The ids of the fence devices. */
  readonly devices: readonly string[];
}

/** Those that the draft deletes stay, since they still exist. */
function withMarks(levels: readonly LevelView[], former = levels): (LevelView & { mark?: Mark })[] {
  const has = (others: readonly LevelView[], { name, value }: LevelView, isExact = false): boolean =>
    others.some((other) => other.name === name && (!isExact || other.value === value));
  return [
    ...levels.map((level) =>
      has(former, level, true)
        ? level
        : { ...level, mark: has(former, level) ? ('update' as const) : ('create' as const) },
    ),
    ...former.filter((level) => !has(levels, level)).map((level) => ({ ...level, mark: 'delete' as const })),
  ];
}

/** A target can have two levels with one number, so the devices are named too. */
const deletionOf = ({ selector, value }: LevelView): string =>
  shellLine(['stonith', 'level', 'delete', ...selector, 'stonith', ...value.split(', ')]);

export function Levels({ view, devices }: Props) {
  const mayChange = useMay()('levels');
  const former = useContext(Drafts).summary?.view?.summary.former[0]?.fencingLevels;
  const levels = withMarks(view.summary[0]?.fencingLevels ?? [], former);
  if (levels.length === 0 && devices.length === 0) return null;
  return (
    <Card title="Levels" note={levels.length} actions={mayChange && <LevelForm view={view} devices={devices} />}>
      <ul class="cards">
        {levels.map(({ mark, ...level }) => (
          <li key={`${level.name} ${level.value}`}>
            <div>
              <b>{level.name}</b> <span>{level.value}</span> {mark && <MarkChip mark={mark} />}
            </div>
            {mayChange && mark !== 'delete' && <DeleteButton name={level.name} line={deletionOf(level)} />}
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
