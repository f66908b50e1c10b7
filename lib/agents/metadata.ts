/** What an agent says of itself. */
export interface AgentMetadata {
  readonly name: string;
  /** Of the OCF resource agent API that it implements: `1.0`, `1.1`. */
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
  readonly deprecated: boolean;
  /** Names of the parameters to use in its place. */
  readonly replacedWith: readonly string[];
  /** Name of the parameter that this one is the newer form of. */
  readonly obsoletes?: string;
  readonly advanced: boolean;
  readonly generated: boolean;
  readonly type?: string;
  readonly default?: string;
  /** Values it may take, if they are listed. */
  readonly values: readonly string[];
  readonly short: string;
  readonly long: string;
}

/** An operation the agent knows, with what it advises: `timeout`, `interval`, `depth`, `role`. */
export interface Action {
  readonly name: string;
  /** In the agent's order, without the name; none is empty. */
  readonly advice: readonly (readonly [name: string, value: string])[];
}

/** What is advised for an operation; of several monitors, that of the role or depth, else the first. */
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
