import { CibError } from '../../cib/result/error.js';
import { agentText } from '../../cib/view/agent.js';
import { installedAgents } from '../../lib/agents/list.js';
import { readAgent } from '../../lib/agents/read.js';
import type { Environment } from '../../lib/os/environment.js';
import { parseAgent } from '../../tools/pcs/agents/name.js';

/** An agent's metadata for the resource forms. */
export interface AgentDescription {
  readonly name: string;
  readonly short: string;
  readonly long: string;
  /** Advanced parameters come last. */
  readonly parameters: readonly ParameterDescription[];
  readonly promotable: boolean;
}

export interface ParameterDescription {
  readonly name: string;
  readonly required: boolean;
  readonly advanced: boolean;
  readonly default?: string;
  readonly values: readonly string[];
  readonly short: string;
}

/** The agents of this host. */
export const agentNames = (env: Environment): string[] => installedAgents(env).map(agentText);

/** @throws CibError if the agent does not exist or returns no metadata */
export async function describeAgent(text: string, env: Environment): Promise<AgentDescription> {
  const name = parseAgent(text);
  if (!name) throw new CibError('EINVAL', `invalid agent name '${text}': choose one from the list`);
  const { short, long, parameters, actions } = await readAgent(name, env);
  const shown = parameters.filter(({ deprecated, generated }) => !deprecated && !generated);
  return {
    name: text,
    short,
    long,
    parameters: [...shown.filter(({ advanced }) => !advanced), ...shown.filter(({ advanced }) => advanced)].map(
      (parameter) => ({
        name: parameter.name,
        required: parameter.required,
        advanced: parameter.advanced,
        ...(parameter.default !== undefined && { default: parameter.default }),
        values: parameter.values,
        short: parameter.short,
      }),
    ),
    promotable: actions.some((action) => action.name === 'promote'),
  };
}
