import { useEffect, useState } from 'preact/hooks';
import { HIDDEN, SECRET, SECRET_NAMES } from '../../cib/options/secrets.js';
import type { AgentDescription, ParameterDescription } from '../queries/agents.js';
import { MIN_SEARCHED, matchesSearch, ParameterSearch } from './parameter-search.js';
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

/**
 * The fields for a resource: its agent's parameters, and every other one that is set. A deprecated name that is set
 * stands in for its successor, which would otherwise invite a second value.
 */
export function fieldsOf(
  parameters: readonly ParameterDescription[],
  values: Readonly<Record<string, string>>,
): ParameterDescription[] {
  const known = parameters.flatMap((parameter) => {
    const { name, short, aliases = [] } = parameter;
    const used = aliases.filter((alias) => Object.hasOwn(values, alias));
    const older = used.map((alias) => ({ ...parameter, name: alias, short: `${short} (deprecated name of ${name})` }));
    return used.length === 0 || Object.hasOwn(values, name) ? [parameter, ...older] : older;
  });
  const fields = new Map(known.map((field) => [field.name, field]));
  const others = Object.keys(values).filter((name) => !fields.has(name));
  const short = parameters.length > 0 ? 'Not among the current parameters of the agent' : '';
  return [...fields.values(), ...others.map((name) => ({ name, short, required: false, advanced: false, values: [] }))];
}

interface Props {
  readonly parameters: readonly ParameterDescription[];
  readonly values: Readonly<Record<string, string>>;
  /** The id of the resource that has these values. */
  readonly resource?: string;
  readonly noun?: string;
  /** The user may only read them. */
  readonly isReadOnly?: boolean;
}

const FIELD_PREFIX = 'parameter.';

/** A field for each parameter. Optional parameters are collapsed unless they are set. */
export function ParameterFields({ parameters, values, resource = '', noun = 'parameters', isReadOnly = false }: Props) {
  const isSet = ({ name }: ParameterDescription): boolean => Object.hasOwn(values, name);
  const isProminent = (each: ParameterDescription): boolean => isSet(each) || each.required || each.suggested === true;
  const shown = parameters.filter(isReadOnly ? isSet : isProminent);
  const collapsed = isReadOnly ? [] : parameters.filter((parameter) => !isProminent(parameter));
  const [search, setSearch] = useState('');
  // A hidden field keeps its input. The browser could not point at a required one that is hidden and empty.
  const isFound = (each: ParameterDescription): boolean => each.required || matchesSearch(each, search);
  return (
    <>
      {shown.length + collapsed.length >= MIN_SEARCHED && (
        <ParameterSearch noun={noun} value={search} change={setSearch} />
      )}
      {isReadOnly && shown.length === 0 && <p class="soft">None are set.</p>}
      {shown.map((parameter) => (
        <div key={parameter.name} hidden={!isFound(parameter)}>
          {values[parameter.name] === SECRET ? (
            <ClusterSecret resource={resource} name={parameter.name} />
          ) : (
            <Field
              parameter={parameter}
              value={isSet(parameter) ? values[parameter.name] : undefined}
              isReadOnly={isReadOnly}
            />
          )}
        </div>
      ))}
      {collapsed.length > 0 && (
        <details open={search !== ''}>
          <summary>
            More {noun} ({collapsed.filter(isFound).length})
          </summary>
          {collapsed.map((parameter) => (
            <div key={parameter.name} hidden={!isFound(parameter)}>
              <Field parameter={parameter} value={undefined} isReadOnly={false} />
            </div>
          ))}
        </details>
      )}
    </>
  );
}

/** It has no field, because `set` would put the new value into the CIB. */
const ClusterSecret = ({ resource, name }: { readonly resource: string; readonly name: string }) => (
  <p>
    {name} <span class="soft">is a secret, stored outside the CIB. To change it, run on a node:</span>{' '}
    <code>{`crm resource secret ${resource} set ${name}`}</code>
  </p>
);

interface FieldProps {
  readonly parameter: ParameterDescription;
  readonly value: string | undefined;
  readonly isReadOnly: boolean;
}

const SECRET_FIELD = { type: 'password', autocomplete: 'new-password' } as const;
const STORED_SECRET_FIELD = { defaultValue: '', placeholder: 'set, and hidden' } as const;
/** Marks a password that is set. Its field is empty until a new one is typed, so that no mask can be edited. */
const KEPT_PREFIX = 'kept.';
const REMOVED_PREFIX = 'removed.';
/** Marks a field whose spaces count. */
const VERBATIM_PREFIX = 'verbatim.';

const SecretRemoval = ({ name }: { readonly name: string }) => (
  <label class="check">
    <input type="checkbox" name={REMOVED_PREFIX + name} /> Remove {name}
    <input type="hidden" name={KEPT_PREFIX + name} />
  </label>
);

function Field({ parameter, value, isReadOnly }: FieldProps) {
  const { name, short, required, values, secret } = parameter;
  const isSecret = secret === true || value === HIDDEN || SECRET_NAMES.test(name);
  const shared = { name: FIELD_PREFIX + name, defaultValue: value ?? '', required, readOnly: isReadOnly };
  const list = values.length > 0 ? `values-${name}` : undefined;
  const plain = { placeholder: parameter.default ?? '', list, autocomplete: 'off', spellcheck: false };
  const isStoredSecret = isSecret && value !== undefined;
  return (
    <>
      <label>
        {name}
        {short !== '' && short !== name && <span class="soft"> {short}</span>}
        <input {...shared} {...(isSecret ? SECRET_FIELD : plain)} {...(isStoredSecret && STORED_SECRET_FIELD)} />
        {values.length > 0 && (
          <datalist id={`values-${name}`}>
            {values.map((each) => (
              <option key={each} value={each} />
            ))}
          </datalist>
        )}
      </label>
      {isSecret && <input type="hidden" name={VERBATIM_PREFIX + name} />}
      {isStoredSecret && !isReadOnly && <SecretRemoval name={name} />}
    </>
  );
}

/** The changed parameters. An empty value removes one. Only a password keeps the spaces around it. */
export const changedParameters = (form: FormData, before: Readonly<Record<string, string>>): [string, string][] =>
  [...form].flatMap(([field, value]): [string, string][] => {
    if (!field.startsWith(FIELD_PREFIX)) return [];
    const name = field.slice(FIELD_PREFIX.length);
    if (value === '' && form.has(REMOVED_PREFIX + name)) return [[name, '']];
    // An input field drops line breaks.
    const shown = form.has(KEPT_PREFIX + name) ? '' : (before[name] ?? '').replace(/[\r\n]/g, '');
    const typed = form.has(VERBATIM_PREFIX + name) ? String(value) : String(value).trim();
    return value === shown || typed === shown ? [] : [[name, typed]];
  });
