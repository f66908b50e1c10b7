import { useState } from 'preact/hooks';
import type { Side } from '../../cib/merge/conflict.js';
import type { Choices, DraftConflict } from '../change/request.js';
import { MarkChip } from './staged.js';

const SIDES: Readonly<Record<Side, string>> = { mine: 'Keep mine', theirs: "Take the cluster's" };

interface Props {
  readonly conflicts: readonly DraftConflict[];
  /** Gets the choices that were made in this list so far. */
  choose(choices: Choices): void;
}

/** Asks for a side of each conflict. */
export function Conflicts({ conflicts, choose }: Props) {
  const [choices, setChoices] = useState<Choices>({});
  const pick = (key: string, side: Side): void => {
    setChoices({ ...choices, [key]: side });
    choose({ ...choices, [key]: side });
  };
  return (
    <ul class="draft-list" aria-label="Conflicts">
      {conflicts.map(({ key, text, author, sides }) => (
        <li key={key}>
          <MarkChip mark="conflict" />
          <p>
            {text}
            {author !== undefined && <small class="soft">The cluster's change: {author}</small>}
          </p>
          <div class="draft-buttons">
            {sides.map((side) => (
              <button key={side} type="button" aria-pressed={choices[key] === side} onClick={() => pick(key, side)}>
                {SIDES[side]}
              </button>
            ))}
          </div>
        </li>
      ))}
    </ul>
  );
}
