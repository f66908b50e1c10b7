/** A program's option table, from which its parser, help, completions and man page are generated. */

/** The type of a value, which selects its completions. */
export type ValueKind =
  | 'file'
  | 'directory'
  | 'node'
  | 'resource'
  | 'ticket'
  | 'shadow'
  | 'attribute'
  | 'section'
  | 'xpath'
  | 'schema'
  | 'rule'
  | 'set'
  | 'date'
  | 'nvpair'
  | 'device'
  | 'operation'
  /** Of the resource that `--resource` names. */
  | 'parameter'
  /** With its class and provider. */
  | 'agent'
  | 'class'
  | 'provider'
  /** An agent's name alone. */
  | 'type'
  | 'fence-agent'
  | 'text';

export interface OptionSpec {
  /**
   * flag: no value; count: may be repeated; value: one value; optional: a value may be given as `--name=value`, or as
   * the next word unless that is an option.
   */
  readonly kind: 'flag' | 'count' | 'value' | 'optional';
  readonly short?: string;
  /** Other spellings that are accepted: `--long` names, or one letter for a short one. */
  readonly aliases?: readonly string[];
  /** The value's placeholder in help, e.g. FILE. */
  readonly arg?: string;
  readonly help: string;
  /** Id of the help group it is listed in; the main group if absent. */
  readonly group?: string;
  /** The allowed values. */
  readonly values?: readonly string[];
  readonly complete?: ValueKind;
  /** Returns an error message for an invalid value. `option` is the option as it was typed. */
  readonly check?: (text: string, option: string) => string | undefined;
  /** Accepted, but listed in no help. */
  readonly hidden?: boolean;
  /** Kept for old scripts; help lists it under deprecated options. */
  readonly deprecated?: boolean;
}

/** Options by long name. */
export type OptionTable = Readonly<Record<string, OptionSpec>>;

export interface HelpGroup {
  readonly id: string;
  /** Heading, e.g. "Commands:". */
  readonly title: string;
  /** The description of `--help-ID`, e.g. "Show command help". */
  readonly help: string;
}

type Rest = Omit<OptionSpec, 'kind' | 'help'>;

export const flag = (help: string, rest: Rest = {}): OptionSpec => ({ kind: 'flag', help, ...rest });
export const count = (help: string, rest: Rest = {}): OptionSpec => ({ kind: 'count', help, ...rest });
export const value = (arg: string, help: string, rest: Rest = {}): OptionSpec => ({
  kind: 'value',
  arg,
  help,
  ...rest,
});
export const optional = (arg: string, help: string, rest: Rest = {}): OptionSpec => ({
  kind: 'optional',
  arg,
  help,
  ...rest,
});
