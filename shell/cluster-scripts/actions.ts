import { CibError } from '../../cib/result/error.js';
import { evaluate, isTruthy } from './condition.js';
import { joinedLines, spacedCib, tidyCib, withoutEmptyLines, wrapParagraphs } from './format.js';
import {
  type Item,
  isStepValues,
  isTemplate,
  type RawAction,
  type Script,
  type Step,
  type Template,
  type Values,
} from './model.js';
import { type Resolved, type Settings, visibleCommon } from './parameters.js';
import { isYesValue } from './source.js';
import { fill, hasTags, textOf } from './template.js';

/** Action kinds with their default descriptions, in order of precedence. */
export const ACTIONS = {
  apply: 'Apply changes to nodes',
  apply_local: 'Apply changes to cluster',
  call: 'Run command on nodes',
  cib: 'Configure cluster resources',
  collect: 'Collect data from nodes',
  copy: 'Install file on nodes',
  crm: 'Run crm command',
  include: '',
  install: 'Install packages',
  report: '',
  service: 'Manage system services',
  validate: '',
} as const;

export type ActionKind = Exclude<keyof typeof ACTIONS, 'include'>;

/** An action with its templates expanded. */
export interface Action {
  readonly kind: ActionKind;
  /** A command, crm syntax or a file name. */
  readonly value: string;
  /** `install` and `service` use these lists instead of `value`. */
  readonly packages: readonly string[];
  readonly services: readonly (readonly [name: string, state: string])[];
  /** The text that `verify` shows. */
  readonly text: string;
  readonly shortdesc: string;
  readonly longdesc: string;
  /** `all`, `local`, node names, or '' for the default. */
  readonly nodes: string;
  readonly sudo: unknown;
  readonly force: boolean;
  /** The destination of a `copy`. */
  readonly to: string;
  readonly isTemplate: boolean;
}

/** The parameter values as plain data, for a script's helper programs. As in crmsh, a given boolean is text. */
export function plainSettings(script: Script, resolved: Resolved): Record<string, unknown> {
  const { settings } = resolved;
  const expander = new Expander();
  expander.actions({ ...script, actions: [] }, settings);
  const plain = (from: Settings, given: unknown): Record<string, unknown> =>
    Object.fromEntries(
      [...from].map(([name, value]) => {
        const own: unknown = given instanceof Map ? given.get(name) : undefined;
        if (value instanceof Map) return [name, plain(value, own)];
        return [name, isTemplate(value) ? expander.resolve(value) : own === undefined ? value : String(value)];
      }),
    );
  return { ...plain(settings, resolved.given), ...Object.fromEntries(visibleCommon(script, resolved)) };
}

/** Expands a template with the script's parameter values. */
export function expandTemplate(script: Script, { settings }: Resolved, template: string): string {
  const expander = new Expander();
  expander.actions({ ...script, actions: [] }, settings);
  return expander.filled(template, script);
}

/**
 * Expands a script's actions.
 * @throws CibError `EINVAL`
 */
export function actionsOf(script: Script, resolved: Resolved): Action[] {
  const common = visibleCommon(script, resolved).map(([name, value]) => [name, value ?? null]);
  return new Expander().actions(script, new Map([...common, ...resolved.settings] as [string, never][]));
}

const MERGEABLE_KINDS: readonly string[] = ['cib', 'crm', 'install', 'service'];

/** Expands actions. Values are kept per script, since a template refers to those of the script that defines it. */
class Expander {
  private readonly values = new Map<object, Values>();
  private readonly expanding = new Set<Template>();

  actions(script: Script, settings: Settings): Action[] {
    const values: Values = new Map();
    this.values.set(script.scope, values);
    const includes = new Map<string, readonly Action[]>();
    this.bind(values, script, script.steps, settings, includes);
    for (const step of script.steps) {
      const stepSettings = settings.get(step.name ?? '');
      const given: Settings = stepSettings instanceof Map ? stepSettings : new Map();
      if (!step.script || (!step.required && given.size === 0)) continue;
      includes.set(step.name ?? '', this.included(step.script, step, given));
      this.bind(values, script, script.steps, settings, includes);
    }
    const actions: Action[] = [];
    for (const raw of script.actions) {
      const kind = (Object.keys(ACTIONS) as (keyof typeof ACTIONS)[]).find((name) => name in raw);
      if (kind === undefined) throw new CibError('EINVAL', `Unknown action: ${Object.keys(raw).join(', ')}`);
      const ready =
        kind === 'include' ? (includes.get(String(raw['include'])) ?? []) : this.expandAction(kind, raw, values);
      for (const action of ready) add(actions, action);
    }
    return actions;
  }

  private included(script: Script, step: Step, settings: Settings): Action[] {
    try {
      return this.actions(script, settings);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      throw new CibError(error.code, `Error in included script ${step.name}: ${error.message}`, {}, error.details);
    }
  }

  /** Binds template variables to their values. */
  private bind(
    into: Values,
    script: Script,
    steps: readonly Step[],
    settings: Settings,
    includes: IncludedActions,
  ): void {
    for (const [name, value] of settings) if (!(value instanceof Map)) into.set(name, value);
    for (const step of steps) {
      // Omitted parameters and steps are defined as null.
      for (const name of [step.name, ...(step.name === undefined ? step.parameters : []).map((one) => one.name)]) {
        if (name !== undefined && !into.has(name)) into.set(name, null);
      }
      if (step.name === undefined) {
        this.bind(into, script, step.steps, settings, includes);
        continue;
      }
      const stepSettings = settings.get(step.name);
      if (!step.required && stepSettings === undefined) continue;
      const values: Values = new Map();
      into.set(step.name, { values, text: this.expansionOf(script, step, includes) });
      this.bind(values, script, step.steps, stepSettings instanceof Map ? stepSettings : new Map(), includes);
    }
  }

  private expansionOf({ scope }: Script, step: Step, includes: IncludedActions): Template | string {
    const last = step.script ? includes.get(step.name ?? '')?.at(-1) : undefined;
    return last?.kind === 'cib' ? { template: last.value, scope, isCib: true } : (step.expansion ?? '');
  }

  private expandAction(kind: ActionKind, raw: RawAction, values: Values): Action[] {
    if ('when' in raw && !this.isConditionMet(raw['when'], values)) return [];
    const text = (key: string) => this.text(raw[key], values).trim();
    // An optional agent that was left out has no id.
    if ('optionalId' in raw && text('optionalId') === '') return [];
    const isCib = kind === 'cib' || kind === 'crm';
    const value = isCib ? tidyCib(this.text(raw[kind], values, true).trim()) : text(kind);
    const packages = kind === 'install' ? listOf(raw[kind], (item) => this.text(item, values)) : [];
    const services = kind === 'service' ? servicesOf(raw[kind], (item) => this.text(item, values)) : [];
    const to = kind === 'copy' ? text('to') || value : '';
    return [
      {
        kind,
        value: isCib ? withoutEmptyLines(value) : value,
        packages,
        services,
        text: displayText(kind, value, packages, services, to),
        shortdesc: 'shortdesc' in raw ? text('shortdesc') : ACTIONS[kind],
        longdesc: wrapParagraphs(text('longdesc')).trim(),
        nodes: Array.isArray(raw['nodes']) ? raw['nodes'].join(' ') : text('nodes'),
        sudo: raw['sudo'],
        force: isYesValue(raw['force']),
        to,
        isTemplate: isYesValue(raw['template']),
      },
    ];
  }

  /** Evaluates a `when` condition: a parameter name or an expression. */
  private isConditionMet(condition: unknown, values: Values): boolean {
    if (typeof condition === 'boolean') return condition;
    const text = this.text(condition, values).trim();
    if (condition == null || condition === '') return true;
    if (/^[a-z_-][a-z0-9_-]*$/i.test(text) && text === String(condition)) {
      return !['', 'false'].includes(fill(`{{${text}}}`, values, this.resolve).trim());
    }
    return isTruthy(evaluate(text, (name) => scalarOf(values.get(name), this.resolve)));
  }

  private text(value: unknown, values: Values, isCib = false): string {
    if (isTemplate(value)) return this.resolve(value);
    if (value == null) return '';
    const text = String(value);
    return hasTags(text) ? fill(text, values, this.resolve, isCib) : text;
  }

  filled(template: string, { scope }: Script): string {
    return fill(template, this.values.get(scope) ?? new Map(), this.resolve);
  }

  readonly resolve = (item: Template): string => {
    const { template, scope, isCib } = item;
    if (this.expanding.has(item)) throw new CibError('EINVAL', `The value '${template}' refers to itself`);
    this.expanding.add(item);
    const text = fill(template, this.values.get(scope) ?? new Map(), this.resolve, isCib).trim();
    this.expanding.delete(item);
    return isCib ? tidyCib(text) : text;
  };
}

type IncludedActions = ReadonlyMap<string, readonly Action[]>;

function scalarOf(item: Item | undefined, resolve: (template: Template) => string) {
  if (item === undefined || typeof item !== 'object' || item === null) return item;
  return isTemplate(item) || isStepValues(item) ? textOf(item, resolve) : String(item);
}

const listOf = (value: unknown, text: (item: unknown) => string): string[] =>
  Array.isArray(value) ? value.map(text) : text(value).split(/\s+/).filter(Boolean);

function servicesOf(value: unknown, text: (item: unknown) => string): [string, string][] {
  if (!Array.isArray(value)) {
    return listOf(value, text).map((pair) => [pair.split(':')[0] as string, pair.split(':').slice(1).join(':')]);
  }
  return value.flatMap((entry) =>
    Object.entries(entry as Record<string, unknown>).map(([name, state]): [string, string] => [name, text(state)]),
  );
}

function displayText(
  kind: ActionKind,
  value: string,
  packages: readonly string[],
  services: Action['services'],
  to: string,
): string {
  switch (kind) {
    case 'cib':
    case 'crm':
      return value;
    case 'install':
      return packages.join(' ');
    case 'service':
      return services.map((pair) => pair.join(' -> ')).join('\n');
    case 'copy':
      return `${value} -> ${to}`;
    default:
      return '';
  }
}

/** Appends an action, merging it into the previous one if the kind, the nodes and `force` match. */
function add(actions: Action[], action: Action): void {
  const last = actions.at(-1);
  const isAlike = last?.kind === action.kind && last.nodes === action.nodes && last.force === action.force;
  if (!isAlike || !MERGEABLE_KINDS.includes(action.kind)) {
    actions.push(action);
    return;
  }
  const isCib = action.kind === 'cib' || action.kind === 'crm';
  actions[actions.length - 1] = {
    ...last,
    value: isCib ? `${last.value}\n${action.value}` : last.value,
    packages: [...last.packages, ...action.packages],
    services: [...last.services, ...action.services],
    text: isCib
      ? spacedCib(`${last.text}\n${action.text}`)
      : `${last.text}${action.kind === 'install' ? ' ' : '\n'}${action.text}`,
    shortdesc: action.shortdesc || last.shortdesc,
    longdesc: action.longdesc || last.longdesc,
  };
}

/** An action's crm syntax, one command per line. */
export const commandsOf = ({ value }: Action): string => joinedLines(value);
