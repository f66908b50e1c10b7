import { booleanValue } from '../../cib/options/boolean.js';
import { CibError } from '../../cib/result/error.js';
import { validateValue } from './check.js';
import {
  isRecord,
  isTemplate,
  type Parameter,
  type Scalar,
  type Script,
  type Step,
  type Template,
  type UserValues,
} from './model.js';

/** Parameters that every script has. */
export const COMMON = {
  nodes: { about: 'Target nodes (default: all cluster nodes)' },
  dry_run: { initial: 'no', about: 'Only show what would be done' },
  action: { about: 'Run a single action, numbered as in verify' },
  statefile: { about: 'File that stores the state between single actions' },
  user: { about: 'User to log in as on other nodes' },
  sudo: { initial: 'no', about: 'Use sudo for commands that require root' },
  port: { about: 'Port to connect to on other nodes' },
  timeout: { initial: '600', about: 'Timeout in seconds for a command on a node' },
} as const satisfies Record<string, { readonly initial?: string; readonly about: string }>;

export type CommonName = keyof typeof COMMON;

/** Parameter values by name, nested by step. */
export type Settings = Map<string, Scalar | Template | Settings>;

export interface Resolved {
  readonly settings: Settings;
  /** The same without the defaults. */
  readonly given: Settings;
  readonly common: Readonly<Record<CommonName, string | undefined>>;
}

const declares = ({ steps }: Script, name: string): boolean =>
  steps[0]?.parameters.some((parameter) => parameter.name === name) === true;

/** Many agents have parameters with these names, which have nothing to do with SSH. */
const isShadowed = (script: Script, name: string): boolean =>
  ['user', 'port', 'timeout'].includes(name) && declares(script, name);

/** The common parameters that a script's templates and helper programs see. */
export const visibleCommon = (script: Script, { common }: Resolved): [string, string | undefined][] =>
  Object.entries(common).filter(([name]) => !isShadowed(script, name));

/** `a=1 b:c=2` as a tree. */
export function parseAssignments(pairs: readonly string[]): UserValues {
  const given: Record<string, unknown> = {};
  for (const pair of pairs) {
    const equals = pair.indexOf('=');
    const path = (equals < 0 ? pair : pair.slice(0, equals)).split(':');
    let into = given;
    for (const name of path.slice(0, -1)) {
      if (!isRecord(into[name])) into[name] = {};
      into = into[name] as Record<string, unknown>;
    }
    into[path.at(-1) as string] = equals < 0 ? '' : pair.slice(equals + 1);
  }
  return given;
}

/**
 * Validates the user's parameters and adds the defaults.
 * @throws CibError `EINVAL` for unknown, invalid or missing parameters
 */
export function resolve(script: Script, given: UserValues): Resolved {
  const own: Record<string, unknown> = {};
  const common: Record<string, string | undefined> = Object.fromEntries(
    Object.entries(COMMON).map(([name, entry]) => [name, 'initial' in entry ? entry.initial : undefined]),
  );
  for (const [name, value] of Object.entries(given)) {
    const isCommon = Object.hasOwn(COMMON, name) && !isShadowed(script, name);
    // A script's own `timeout` parameter also raises the command timeout.
    const extendsTimeout = name === 'timeout' && Number(value) > Number(COMMON.timeout.initial);
    if (isCommon || extendsTimeout) common[name] = value == null ? undefined : String(value);
    if (!isCommon || declares(script, name)) own[name] = value;
  }
  const errors: string[] = [];
  const settings = settingsOf(script, own, [], errors);
  if (errors.length > 0) throw new CibError('EINVAL', errors[0] as string, {}, errors.slice(1));
  const withoutDefaults = structuredClone(settings);
  const missing: string[] = [];
  applyDefaults(settings, script, [], true, missing);
  if (missing.length > 0) throw new CibError('EINVAL', `Missing required parameter(s): ${missing.join(', ')}`);
  return { settings, given: withoutDefaults, common: common as Resolved['common'] };
}

interface StepContainer {
  readonly steps: readonly Step[];
  readonly parameters?: readonly Parameter[];
}

function settingsOf(container: StepContainer, given: UserValues, path: readonly string[], errors: string[]): Settings {
  const settings: Settings = new Map();
  for (const [name, value] of Object.entries(given)) {
    const direct = settingFor(container, name, value, path, errors);
    if (direct !== undefined) {
      const earlier = settings.get(name);
      settings.set(name, earlier instanceof Map && direct instanceof Map ? new Map([...earlier, ...direct]) : direct);
      continue;
    }
    // Parameters of the first step need no prefix.
    const [first] = container.steps;
    const inFirst = first && settingFor(first, name, value, [...path, first.name ?? ''], errors);
    if (!first || inFirst === undefined) {
      errors.push(`Unknown parameter ${[...path, name].filter(Boolean).join(':')}`);
      continue;
    }
    settings.set(name, inFirst);
    if (first.name === undefined) continue;
    const stepSettings = settings.get(first.name);
    if (stepSettings instanceof Map) stepSettings.set(name, inFirst);
    else settings.set(first.name, new Map([[name, inFirst]]));
  }
  return settings;
}

function settingFor(
  container: StepContainer,
  name: string,
  value: unknown,
  path: readonly string[],
  errors: string[],
): Scalar | Settings | undefined {
  const parameter = container.parameters?.find((one) => one.name === name);
  if (parameter) return validateValue(parameter, value, errors);
  const step = container.steps.find((one) => one.name === name);
  if (!step) return undefined;
  if (isRecord(value)) return settingsOf(step, value, [...path, name], errors);
  errors.push(`${[...path, name].join(':')} is a step, not a parameter`);
  return new Map();
}

/** Adds defaults and lists missing parameters. An optional step becomes required once it has a value. */
function applyDefaults(
  settings: Settings,
  container: StepContainer & { readonly required?: boolean },
  path: readonly string[],
  needed: boolean,
  missing: string[],
): void {
  const required = container.required === undefined ? needed : needed && (container.required || settings.size > 0);
  for (const { name, value, required: isMandatory, type, isFromAgent } of container.parameters ?? []) {
    if (settings.has(name)) continue;
    const truth = type === 'boolean' && !isFromAgent && isTemplate(value) ? booleanValue(value.template) : undefined;
    if (value !== undefined) settings.set(name, truth ?? value);
    else if (required && isMandatory) missing.push([...path, name].join(':'));
  }
  for (const step of container.steps) {
    const known = step.name === undefined ? undefined : settings.get(step.name);
    if (!step.required && known === undefined) continue;
    const isUsed = step.required || (known instanceof Map && known.size > 0);
    if (step.name === undefined) {
      applyDefaults(settings, step, path, isUsed && required, missing);
      continue;
    }
    const stepSettings: Settings = known instanceof Map ? known : new Map();
    settings.set(step.name, stepSettings);
    applyDefaults(stepSettings, step, [...path, step.name], isUsed && required, missing);
  }
}
