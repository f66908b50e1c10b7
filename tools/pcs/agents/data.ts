import type { PcsCommand } from '../cli/command.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { advisedOperations, type Operation } from '../resource/operations.js';
import { type Agent, type AgentParameter, readAgent } from './agent.js';
import type { ParameterData } from './describe.js';
import { namedAgent } from './name.js';

/** An agent as JSON, for pcsd. */

export const parameterData = (agent: Agent, parameter: AgentParameter): ParameterData => ({
  name: parameter.name,
  shortdesc: parameter.short || null,
  longdesc: parameter.long || null,
  type: parameter.type ?? 'string',
  default: parameter.default ?? null,
  enum_values: parameter.values.length > 0 ? parameter.values : null,
  required: parameter.required,
  advanced: parameter.advanced,
  deprecated: parameter.deprecated,
  deprecated_by: parameter.replacedWith,
  deprecated_desc: null,
  unique_group: groupOf(agent, parameter.uniqueGroup, parameter.name),
  reloadable: agent.version === '1.0' ? !parameter.unique : parameter.reloadable === true,
});

/** In OCF 1.0, each unique parameter is a group of its own. */
const groupOf = ({ version }: Agent, group: string | undefined, name: string): string | null =>
  group === undefined ? null : version === '1.0' ? `_pcs_unique_group_${name}` : group;

const actionData = (advice: Operation) => {
  const value = (key: string): string | null => advice.get(key) ?? null;
  return {
    name: value('name'),
    timeout: value('timeout'),
    interval: value('interval'),
    role: value('role'),
    'start-delay': value('start-delay'),
    OCF_CHECK_LEVEL: value('depth') ?? value('OCF_CHECK_LEVEL'),
    automatic: value('automatic') === '1',
    on_target: value('on_target') === '1',
  };
};

export const agentAsJson: PcsCommand = {
  syntax: '<agent>',
  help: 'Show an agent as JSON.',
  hidden: true,
  async run([name, ...more], context) {
    if (name === undefined || more.length > 0) throw new CommandLineError();
    const agent = await readAgent(context, await namedAgent(context, name));
    if (agent.problem !== undefined) throw new Refused(agent.problem);
    const { standard, provider = null, type } = agent.name;
    const data = {
      shortdesc: agent.short,
      longdesc: agent.long,
      parameters: agent.parameters.map((each) => parameterData(agent, each)),
      actions: agent.actions.map(({ name: task, advice }) => actionData(new Map([['name', task], ...advice]))),
      name: agent.fullName,
      standard,
      provider,
      type,
      default_actions: advisedOperations(agent, true).map(actionData),
    };
    return { text: () => [JSON.stringify(data)] };
  },
};
