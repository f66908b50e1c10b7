/** Parses a script's steps and parameters. */
import { CibError } from '../../cib/result/error.js';
import type { Parameter, Scalar, Scope, Step, Template } from './model.js';
import { isYesValue, records, type Source, textIn } from './source.js';

/** Top-level parameters form a single step. */
export function stepsOf(source: Source, scope: Scope): Step[] {
  const written = 'parameters' in source ? [{ parameters: source['parameters'] }] : records(source['steps']);
  return written
    .filter((step) => records(step['parameters']).length + records(step['steps']).length > 0)
    .map((step) => stepOf(step, scope));
}

function stepOf(written: Source, scope: Scope): Step {
  const has = new Set((['parameters', 'steps'] as const).filter((key) => key in written));
  const name = textIn(written, 'name');
  return {
    ...(name === '' ? {} : { name }),
    shortdesc: textIn(written, 'shortdesc').trim(),
    longdesc: textIn(written, 'longdesc'),
    required: isYesValue(written['required'] ?? true),
    parameters: records(written['parameters']).map((parameter) => parameterOf(parameter, scope)),
    steps: records(written['steps']).map((step) => stepOf(step, scope)),
    has,
  };
}

function parameterOf(written: Source, scope: Scope): Parameter {
  const name = textIn(written, 'name');
  if (name === '') throw new CibError('EINVAL', `Parameter has no name: ${Object.keys(written).join(', ')}`);
  const value = written['value'] ?? ('value' in written ? undefined : written['default']);
  return {
    name,
    shortdesc: textIn(written, 'shortdesc').trim(),
    longdesc: textIn(written, 'longdesc'),
    required: isYesValue(written['required'] ?? false),
    unique: isYesValue(written['unique'] ?? false),
    advanced: isYesValue(written['advanced'] ?? false),
    type: textIn(written, 'type') || (name === 'id' ? 'resource' : 'string'),
    ...(value == null ? {} : { value: defaultValue(value, scope) }),
    ...('example' in written ? { example: written['example'] as Scalar } : {}),
    ...('values' in written ? { values: written['values'] } : {}),
  };
}

/** Text may refer to other parameters. */
const defaultValue = (value: unknown, scope: Scope): Scalar | Template =>
  typeof value === 'string' ? { template: value, scope } : (value as Scalar);

/** Applies an include's overrides to a parameter. */
export function override(parameter: Parameter, wanted: Source, scope: Scope): void {
  for (const [key, value] of Object.entries(wanted)) {
    if (key === 'value') parameter.value = defaultValue(value, scope);
    else if (key === 'required' || key === 'unique' || key === 'advanced') parameter[key] = isYesValue(value);
    else if (key === 'shortdesc' || key === 'longdesc' || key === 'type') parameter[key] = String(value ?? '');
    else if (key === 'example') parameter.example = value as Scalar;
    else if (key === 'values') parameter.values = value;
  }
  if (parameter.value !== undefined) parameter.required = false;
}
