/**
 * A cluster script: parameters, in steps, and actions that are carried out with their values. The
 * format is crmsh's (`main.yml`, version 2.2).
 */

/** The namespace of template variables. Each loaded script has one. */
export interface Scope {
  readonly name: string;
}

/** Text with `{{…}}` tags, expanded lazily. */
export interface Template {
  readonly template: string;
  readonly scope: Scope;
  /** The result is formatted as crm syntax. */
  readonly isCib?: boolean;
}

export type Scalar = string | number | boolean;

/** The value of a template variable. */
export type Item = Scalar | Template | StepValues | readonly Item[] | null;

/** A step's values, and the text that the step expands to. */
export interface StepValues {
  readonly values: Values;
  text: Template | string;
}

export type Values = Map<string, Item>;

export interface Parameter {
  readonly name: string;
  shortdesc: string;
  longdesc: string;
  required: boolean;
  unique: boolean;
  /** Hidden by default; absent if unspecified. */
  advanced?: boolean;
  type: string;
  /** The default value. */
  value?: Scalar | Template;
  example?: Scalar;
  /** The allowed values of an `enum` or `select`. */
  values?: unknown;
  /** Its type comes from an agent's metadata. Agents invent types, and accept more words than true and false. */
  isFromAgent?: boolean;
}

export interface Step {
  name?: string;
  shortdesc: string;
  longdesc: string;
  required: boolean;
  parameters: Parameter[];
  steps: Step[];
  /** The included script. */
  script?: Script;
  /** The crm syntax of an included agent's primitive. */
  expansion?: Template;
  /** The keys present in the source, which the JSON output mirrors. */
  readonly has: ReadonlySet<'parameters' | 'steps'>;
}

/** An action as parsed from the source. One key names its kind. */
export type RawAction = Readonly<Record<string, unknown>>;

export interface Script {
  readonly name: string;
  readonly scope: Scope;
  readonly category: string;
  readonly shortdesc: string;
  readonly longdesc: string;
  /** The directory of its files, if any. */
  readonly directory?: string | undefined;
  readonly steps: readonly Step[];
  readonly actions: readonly RawAction[];
}

/** The user's parameter values, nested by step. */
export type UserValues = { readonly [name: string]: unknown };

export const isTemplate = (item: unknown): item is Template =>
  typeof item === 'object' && item !== null && 'template' in item;

export const isStepValues = (item: unknown): item is StepValues => isRecord(item) && 'values' in item;

export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
