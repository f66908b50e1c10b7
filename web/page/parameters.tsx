import { useEffect, useState } from 'preact/hooks';
import type { AgentDescription, ParameterDescription } from '../look/agents.js';
import { get } from './request.js';

/** What an agent says of itself; undefined until it is known, a text if it cannot be. */
export function useAgent(name: string): AgentDescription | string | undefined {
  const [agent, setAgent] = useState<AgentDescription | string>();
  useEffect(() => {
    setAgent(undefined);
    if (!name.includes(':')) return;
    let isWanted = true;
    const show = (answer: AgentDescription | string): void => {
      if (isWanted) setAgent(answer);
    };
    get<AgentDescription>(`agent?name=${encodeURIComponent(name)}`).then(show, (error: Error) => show(error.message));
    return () => {
      isWanted = false;
    };
  }, [name]);
  return agent;
}

interface Props {
  readonly parameters: readonly ParameterDescription[];
  readonly values: Readonly<Record<string, string>>;
}

/** Prefix of the names of fields. */
const PARAMETER = 'parameter.';

/** A field for each parameter; those that few need are folded away, unless they are set. */
export function ParameterFields({ parameters, values }: Props) {
  const isNear = ({ required, name }: ParameterDescription): boolean => required || name in values;
  const others = parameters.filter((parameter) => !isNear(parameter));
  return (
    <>
      {parameters.filter(isNear).map((parameter) => (
        <Field key={parameter.name} parameter={parameter} value={values[parameter.name]} />
      ))}
      {others.length > 0 && (
        <details>
          <summary>More parameters ({others.length})</summary>
          {others.map((parameter) => (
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
      name={PARAMETER + parameter.name}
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

/** Parameters whose fields say something else than before, as `name=value`. */
export const changedIn = (form: FormData, before: Readonly<Record<string, string>>): string[] =>
  [...form].flatMap(([field, value]) => {
    const name = field.startsWith(PARAMETER) ? field.slice(PARAMETER.length) : undefined;
    return name === undefined || value === (before[name] ?? '') ? [] : [`${name}=${value}`];
  });
