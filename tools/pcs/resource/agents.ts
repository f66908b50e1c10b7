import { type AgentName, agentText } from '../../../cib/view/agent.js';
import { type Agent, isStonith, readAgent } from '../agents/agent.js';
import { parameterData } from '../agents/data.js';
import { parameterLines } from '../agents/describe.js';
import { type AgentOrigin, agentTypes, providers, standards, standardsAndProviders } from '../agents/list.js';
import { namedAgent } from '../agents/name.js';
import { type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { warnOfKind } from '../cli/older.js';
import { indented } from '../output/text.js';
import { advisedOperations, type Operation } from './operations.js';

/** Commands that list and describe agents. */

const listing = (help: string, missing: string, find: (context: PcsContext) => Promise<string[]>): PcsCommand => ({
  help,
  run: withoutArguments(async (context) => {
    const found = await find(context);
    if (found.length === 0) throw new Refused(missing);
    return { text: () => found };
  }),
});

export const standardsCommand = listing('List the agent standards on this host.', 'No standards found', standards);
export const providersCommand = listing('List the OCF providers on this host.', 'No OCF providers found', providers);

export const agentsCommand: PcsCommand = {
  syntax: '[standard[:provider]]',
  help: 'List the agent names on this host.',
  async run([origin, ...more], context) {
    if (more.length > 0) throw new CommandLineError();
    const [standard = '', provider] = origin?.split(':') ?? [];
    const all =
      origin === undefined
        ? (await standardsAndProviders(context)).filter((each) => !isStonith(each))
        : standard === 'ocf' && provider === undefined
          ? (await providers(context)).map((each) => ({ standard, provider: each }))
          : [{ standard, ...(provider === undefined ? {} : { provider }) }];
    const types = (await Promise.all(all.map((each) => agentTypes(context, each)))).flat();
    if (types.length === 0) throw new Refused(`No agents found${origin === undefined ? '' : ` for ${origin}`}`);
    const sorted = [...new Set(types)].sort((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));
    return { text: () => sorted };
  },
};

export const listCommand: PcsCommand = {
  syntax: '[filter] [--nodesc]',
  help: 'List the installed agents with descriptions, optionally filtered by part of the name.',
  options: ['nodesc'],
  async run([filter = '', ...more], context) {
    if (more.length > 0) throw new CommandLineError();
    const origins = (await standardsAndProviders(context)).filter((origin) => !isStonith(origin));
    return listAgents(context, 'resource', origins, filter);
  },
};

/** @throws Refused if no agent's name contains the filter */
export async function listAgents(
  context: PcsContext,
  kind: 'resource' | 'stonith',
  origins: readonly AgentOrigin[],
  filter: string,
): Promise<PcsResult> {
  const lines: string[] = [];
  for (const origin of origins) {
    for (const type of await agentTypes(context, origin)) {
      const name = { ...origin, type };
      const text = isStonith(name) ? type : agentText(name);
      if (!text.toLowerCase().includes(filter.toLowerCase())) continue;
      const short = context.has('nodesc') ? '' : (await readAgent(context, name)).short;
      lines.push(short === '' ? text : `${text} - ${short.split(/\s+/).join(' ')}`);
    }
  }
  if (lines.length > 0) return { text: () => lines };
  if (filter !== '') throw new Refused(`No ${kind} agents matching the filter.`);
  throw new Refused(
    `No ${kind} agents available. Do you have ${kind === 'stonith' ? 'fence' : kind} agents installed?`,
  );
}

export async function describeAgent(context: PcsContext, name: AgentName): Promise<PcsResult> {
  const agent = await readAgent(context, name);
  if (agent.problem !== undefined) context.reports.fatal(agent.problem);
  return { text: () => agentLines(agent, context.has('full')) };
}

function agentLines(agent: Agent, full: boolean): string[] {
  const name = isStonith(agent.name) ? agent.name.type : agent.fullName;
  const visible = agent.parameters.filter(({ advanced, deprecated }) => full || !(advanced || deprecated));
  const parameters = visible.flatMap((parameter) => parameterLines(parameterData(agent, parameter)));
  const title = isStonith(agent.name) ? 'Stonith options:' : 'Resource options:';
  return [
    agent.short === '' ? name : `${name} - ${agent.short.replaceAll('\n', ' ')}`,
    ...(agent.long === '' ? [] : ['', ...agent.long.split('\n')]),
    ...(parameters.length === 0 ? [] : ['', title, ...indented(parameters)]),
    '',
    'Default operations:',
    ...indented(advisedOperations(agent, true).flatMap(operationLines)),
  ];
}

function operationLines(operation: Operation): string[] {
  const order = ['interval', 'start-delay', 'timeout', 'role', 'OCF_CHECK_LEVEL'];
  const options = order.filter((name) => operation.has(name)).map((name) => `${name}=${operation.get(name)}`);
  return [`${operation.get('name')}:`, ...indented([options.join(' ')])];
}

export const describeCommand: PcsCommand = {
  syntax: '[<standard>:[<provider>:]]<type> [--full]',
  help: 'Describe an agent, its parameters and operations. --full includes advanced parameters.',
  options: ['full'],
  async run([text, ...more], context) {
    if (text === undefined || more.length > 0) throw new CommandLineError();
    const name = await namedAgent(context, text);
    if (isStonith(name)) warnOfKind(context.reports, 'stonith resources', 'pcs stonith describe');
    return describeAgent(context, name);
  },
};
