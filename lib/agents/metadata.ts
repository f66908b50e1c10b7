/** An agent's parsed metadata. */
export interface AgentMetadata {
  readonly name: string;
  /** The OCF API version that it implements: `1.0` or `1.1`. */
  readonly version: string;
  readonly short: string;
  readonly long: string;
  /** In the agent's order. */
  readonly parameters: readonly Parameter[];
  readonly actions: readonly Action[];
}

export interface Parameter {
  readonly name: string;
  readonly required: boolean;
  readonly unique: boolean;
  /** Parameters of the same group are unique together. */
  readonly uniqueGroup?: string;
  /** Marked as reloadable, as in OCF 1.1. */
  readonly reloadable?: true;
  readonly deprecated: boolean;
  /** The parameters that replace this deprecated one. */
  readonly replacedWith: readonly string[];
  /** The deprecated parameter that this one replaces. */
  readonly obsoletes?: string;
  readonly advanced: boolean;
  readonly generated: boolean;
  readonly type?: string;
  readonly default?: string;
  /** The allowed values, if the agent lists them. */
  readonly values: readonly string[];
  readonly short: string;
  readonly long: string;
}

/** A supported action, with its advised `timeout`, `interval`, `depth` and `role`. */
export interface Action {
  readonly name: string;
  /** The non-empty attributes other than `name`, in the agent's order. */
  readonly advice: readonly (readonly [name: string, value: string])[];
}

/** The advised value of an attribute, from the first action that matches the name, role and depth. */
export function advised(
  metadata: AgentMetadata,
  operation: string,
  attribute: string,
  which: { readonly role?: string | undefined; readonly depth?: string | undefined } = {},
): string | undefined {
  const value = ({ advice }: Action, key: string) => advice.find(([name]) => name === key)?.[1];
  const actions = metadata.actions.filter(({ name }) => name === operation);
  const narrowed = actions.filter(
    (action) =>
      (which.role === undefined || sameRole(value(action, 'role'), which.role)) &&
      (which.depth === undefined || value(action, 'depth') === which.depth),
  );
  const action = narrowed[0];
  return action ? value(action, attribute) : undefined;
}

const NEW_NAMES: Readonly<Record<string, string>> = { Master: 'Promoted', Slave: 'Unpromoted' };
export const currentRole = (role: string): string => NEW_NAMES[role] ?? role;
const sameRole = (a: string | undefined, b: string): boolean =>
  a !== undefined && currentRole(a).toLowerCase() === currentRole(b).toLowerCase();
