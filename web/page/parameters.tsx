import { useEffect, useState } from 'preact/hooks';
import type { AgentDescription, ParameterDescription } from '../queries/agents.js';
import { get } from './request.js';

/** An agent's metadata: undefined while it loads, or an error message. */
export function useAgent(name: string): AgentDescription | string | undefined {
  const [agent, setAgent] = useState<AgentDescription | string>();
  useEffect(() => {
    setAgent(undefined);
    if (!name.includes(':')) return;
    let isCurrent = true;
    const show = (answer: AgentDescription | string): void => {
      if (isCurrent) setAgent(answer);
    };
    get<AgentDescription>(`agent?name=${encodeURIComponent(name)}`).then(show, (error: Error) => show(error.message));
    return () => {
      isCurrent = false;
    };
  }, [name]);
  return agent;
}

interface Props {
  readonly parameters: readonly ParameterDescription[];
  readonly values: Readonly<Record<string, string>>;
  readonly noun?: string;
}

const FIELD_PREFIX = 'parameter.';

/** A field for each parameter. Optional parameters are collapsed unless they are set. */
export function ParameterFields({ parameters, values, noun = 'parameters' }: Props) {
  const isProminent = ({ required, name }: ParameterDescription): boolean => required || name in values;
  const collapsed = parameters.filter((parameter) => !isProminent(parameter));
  return (
    <>
      {parameters.filter(isProminent).map((parameter) => (
        <Field key={parameter.name} parameter={parameter} value={values[parameter.name]} />
      ))}
      {collapsed.length > 0 && (
        <details>
          <summary>
            More {noun} ({collapsed.length})
          </summary>
          {collapsed.map((parameter) => (
            <Field key={parameter.name} parameter={parameter} value={undefined} />
          ))}
        </details>
      )}
    </>
  );
}

interface FieldProps {
  readonly parameter: ParameterDescription;
  readonly value: string | undefined;
}

const Field = ({ parameter, value }: FieldProps) => (
  <label>
    {parameter.name}
    {parameter.short !== '' && parameter.short !== parameter.name && <span class="soft"> {parameter.short}</span>}
    <input
      name={FIELD_PREFIX + parameter.name}
      defaultValue={value ?? ''}
      placeholder={parameter.default ?? ''}
      required={parameter.required}
      list={parameter.values.length > 0 ? `values-${parameter.name}` : undefined}
      autocomplete="off"
      spellcheck={false}
    />
    {parameter.values.length > 0 && (
      <datalist id={`values-${parameter.name}`}>
        {parameter.values.map((each) => (
          <option key={each} value={each} />
        ))}
      </datalist>
    )}
  </label>
);

/** The changed parameters, as `name=value`. */
export const changedParameters = (form: FormData, before: Readonly<Record<string, string>>): string[] =>
  [...form].flatMap(([field, value]) => {
    const name = field.startsWith(FIELD_PREFIX) ? field.slice(FIELD_PREFIX.length) : undefined;
    // An input field drops line breaks.
    return name === undefined || value === (before[name] ?? '').replace(/[\r\n]/g, '') ? [] : [`${name}=${value}`];
  });
