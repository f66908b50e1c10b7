import type { ComponentChildren } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { ValueEdit } from '../change/request.js';
import type { ParameterDescription } from '../queries/agents.js';
import { Changes } from './change.js';
import { changedParameters, ParameterFields } from './parameters.js';

/** Some values of one object, as they were read. */
export interface ShownValues extends Pick<ValueEdit, 'object' | 'scope'> {
  readonly values: Readonly<Record<string, string>>;
  /** Names the configuration that has them. */
  readonly version: string;
}

export interface ValueFormProps extends ShownValues {
  readonly isReadOnly: boolean;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

interface Props extends ValueFormProps {
  readonly noun: string;
  fieldsFor(values: ShownValues['values']): ParameterDescription[];
}

/** An interval comes last, because it can be part of the other values' paths. */
const editsIn = (form: HTMLFormElement, { object, scope, values }: ShownValues): ValueEdit[] =>
  changedParameters(new FormData(form), values)
    .map(([name, value]) => ({ object, scope, name, ...(value !== '' && { value }) }))
    .sort((a, b) => Number(a.name === 'interval') - Number(b.name === 'interval'));

/** Proposes the values that the user has changed. It follows the cluster only while it has no edits. */
export function ValueForm({ noun, fieldsFor, children, ...latest }: Props) {
  const propose = useContext(Changes);
  const [edited, setEdited] = useState<ShownValues>();
  const [resets, setResets] = useState(0);
  const shown = edited ?? latest;
  const { values, version } = shown;
  const { isReadOnly } = latest;
  const reset = (): void => {
    setEdited(undefined);
    setResets((count) => count + 1);
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const edits = editsIn(event.currentTarget as HTMLFormElement, shown);
    if (edits.length > 0) propose({ kind: 'commands', lines: [], values: edits, version, onAccepted: reset });
  };
  // Not validated, because a required parameter may come from a template or another set.
  return (
    <form
      key={JSON.stringify([values, resets])}
      noValidate
      class="fields"
      onInput={({ currentTarget }) => editsIn(currentTarget, shown).length > 0 && setEdited(shown)}
      onSubmit={submit}
    >
      <ParameterFields
        parameters={fieldsFor(values)}
        values={values}
        resource={shown.object}
        noun={noun}
        isReadOnly={isReadOnly}
      />
      {!isReadOnly && (
        <div class="actions">
          <button type="submit">Preview changes</button>
          {edited && (
            <button type="button" onClick={reset}>
              Revert
            </button>
          )}
          {children}
        </div>
      )}
    </form>
  );
}
