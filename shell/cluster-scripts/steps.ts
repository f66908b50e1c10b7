/** Parses a script's steps and parameters. */
import { CibError } from '../../cib/result/error.js';
import type { Parameter, Scalar, Scope, Step, Template } from './model.js';
import { isYesValue, records, type Source, textIn } from './source.js';

/** Top-level parameters form a single step. */
export function stepsOf(source: Source, scope: Scope): Step[] {
  const definition = 'parameters' in source ? [{ parameters: source['parameters'] }] : records(source['steps']);
  return definition
    .filter((step) => records(step['parameters']).length + records(step['steps']).length > 0)
    .map((step) => stepOf(step, scope));
}

function stepOf(definition: Source, scope: Scope): Step {
  const has = new Set((['parameters', 'steps'] as const).filter((key) => key in definition));
  const name = textIn(definition, 'name');
  return {
    ...(name === '' ? {} : { name }),
    shortdesc: textIn(definition, 'shortdesc').trim(),
    longdesc: textIn(definition, 'longdesc'),
    required: isYesValue(definition['required'] ?? true),
    parameters: records(definition['parameters']).map((parameter) => parameterOf(parameter, scope)),
    steps: records(definition['steps']).map((step) => stepOf(step, scope)),
    has,
  };
}

function parameterOf(definition: Source, scope: Scope): Parameter {
  const name = textIn(definition, 'name');
  if (name === '') throw new CibError('EINVAL', `Parameter has no name: ${Object.keys(definition).join(', ')}`);
  const value = definition['value'] ?? ('value' in definition ? undefined : definition['default']);
  return {
    name,
    shortdesc: textIn(definition, 'shortdesc').trim(),
    longdesc: textIn(definition, 'longdesc'),
    required: isYesValue(definition['required'] ?? false),
    unique: isYesValue(definition['unique'] ?? false),
    advanced: isYesValue(definition['advanced'] ?? false),
    type: textIn(definition, 'type') || (name === 'id' ? 'resource' : 'string'),
    ...(value == null ? {} : { value: defaultValue(value, scope) }),
    ...('example' in definition ? { example: definition['example'] as Scalar } : {}),
    ...('values' in definition ? { values: definition['values'] } : {}),
  };
}

/** Text may refer to other parameters. */
const defaultValue = (value: unknown, scope: Scope): Scalar | Template =>
  typeof value === 'string' ? { template: value, scope } : (value as Scalar);

/** Applies an include's overrides to a parameter. */
export function override(parameter: Parameter, overrides: Source, scope: Scope): void {
  for (const [key, value] of Object.entries(overrides)) {
    if (key === 'value') parameter.value = defaultValue(value, scope);
    else if (key === 'required' || key === 'unique' || key === 'advanced') parameter[key] = isYesValue(value);
    else if (key === 'shortdesc' || key === 'longdesc' || key === 'type') parameter[key] = String(value ?? '');
    else if (key === 'example') parameter.example = value as Scalar;
    else if (key === 'values') parameter.values = value;
  }
  if (parameter.value !== undefined) parameter.required = false;
}
