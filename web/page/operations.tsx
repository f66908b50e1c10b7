import { useContext, useRef } from 'preact/hooks';
import type { Option } from '../../cib/options/option.js';
import type { ValueEdit } from '../change/request.js';
import type { Configured, ConfiguredOperation } from '../queries/configured.js';
import { Changes } from './change.js';
import { PairForm } from './pair-form.js';
import { useMay } from './rights.js';
import { ObjectLink } from './text-link.js';

const ON_FAIL = ['restart', 'ignore', 'block', 'stop', 'demote', 'standby', 'fence'];
const ACTIONS = ['monitor', 'start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from'];

const OPTIONS: readonly Option[] = [
  { name: 'interval', type: 'duration', short: '' },
  { name: 'timeout', type: 'timeout', short: '' },
  { name: 'role', type: 'select', values: ['Promoted', 'Unpromoted', 'Started', 'Stopped'], short: '' },
  { name: 'on-fail', type: 'select', values: ON_FAIL, short: '' },
  { name: 'start-delay', type: 'duration', short: '' },
  { name: 'enabled', type: 'boolean', short: '' },
];

interface Props {
  readonly resource: string;
  readonly found: Configured;
}

/** `set` adds the operation of a path, with the interval that its agent advises unless the path has one. */
function additionIn(form: FormData, object: string): ValueEdit {
  const [action, interval, timeout] = ['action', 'interval', 'timeout'].map((name) => String(form.get(name)).trim());
  const scope = interval ? `${action}.${interval}` : `${action}`;
  return { object, scope, ...(timeout ? { name: 'timeout', value: timeout } : { name: 'interval', value: interval }) };
}

/**
 * A key for each operation's form, so that it keeps what was typed. The scope changes when a second monitor is added,
 * and the id when an inherited operation is overridden.
 */
function useKeys(operations: readonly ConfiguredOperation[]): number[] {
  const state = useRef({ count: 0, known: [] as { id: string; scope: string; key: number }[] }).current;
  const { known } = state;
  const gone = known.filter(({ id }) => operations.every((each) => each.id !== id));
  state.known = operations.map(({ id, scope }) => {
    const earlier = known.find((each) => each.id === id) ?? gone.find((each) => each.scope === scope);
    return { id, scope, key: earlier?.key ?? state.count++ };
  });
  return state.known.map(({ key }) => key);
}

export function Operations({ resource, found: { operations, version } }: Props) {
  const propose = useContext(Changes);
  const isReadOnly = !useMay()('operations', resource);
  const keys = useKeys(operations);
  const edit = (value: ValueEdit): void => propose({ kind: 'commands', lines: [], values: [value], version });
  const add = (event: SubmitEvent): void => {
    event.preventDefault();
    const addition = additionIn(new FormData(event.currentTarget as HTMLFormElement), resource);
    if (addition.value) edit(addition);
    else (event.currentTarget as HTMLFormElement).querySelector('input')?.focus();
  };
  return (
    <section aria-label="Operations">
      <h3>Operations</h3>
      {operations.map(({ name, options, scope, owner }, at) => (
        <details key={keys[at]}>
          <summary>
            <b>{name}</b>{' '}
            {Object.entries(options)
              .map((pair) => pair.join('='))
              .join(' ')}
          </summary>
          {owner !== undefined && (
            <p class="soft">
              It belongs to <ObjectLink id={owner} />. A change here overrides it for {resource} only.
            </p>
          )}
          <PairForm
            known={OPTIONS}
            object={resource}
            scope={scope}
            values={{ timeout: '', ...options }}
            version={version}
            isReadOnly={isReadOnly}
          >
            {owner === undefined && (
              <button type="button" onClick={() => edit({ object: resource, scope, name: '' })}>
                Remove operation
              </button>
            )}
          </PairForm>
        </details>
      ))}
      {!isReadOnly && (
        <form class="actions" onSubmit={add}>
          <select name="action" aria-label="Action">
            {ACTIONS.map((action) => (
              <option key={action}>{action}</option>
            ))}
          </select>
          <input name="interval" aria-label="New interval" placeholder="interval" size={7} />
          <input name="timeout" aria-label="New timeout" placeholder="timeout" size={7} />
          <button type="submit" aria-label="Add operation">
            Add
          </button>
        </form>
      )}
    </section>
  );
}
