import type { AgentName } from '../../../cib/view/agent.js';
import type { PcsContext } from '../cli/context.js';
import { byCharacters } from '../output/text.js';
import { runTool } from '../system/tool.js';

/** Lists the agents installed on this host. */

/** Programs named fence_* that are not fence agents, or are unsuitable for a cluster. */
const IGNORED = new Set(
  ['ack_manual', 'check', 'kdump_send', 'legacy', 'na', 'node', 'nss_wrapper', 'pcmk', 'sanlockd', 'tool', 'virtd']
    .concat('vmware_helper')
    .map((name) => `fence_${name}`),
);

/** A standard and provider: `ocf:heartbeat`, `systemd`. */
export type AgentOrigin = Omit<AgentName, 'type'>;

async function queryNames(context: PcsContext, ...args: readonly string[]): Promise<string[]> {
  const { output } = await runTool(context, 'crm_resource', args);
  const lines = output.split('\n').map((line) => line.trim());
  return [...new Set(lines.filter(Boolean))].sort(ignoringCase);
}

const ignoringCase = (a: string, b: string): number => byCharacters(a.toLowerCase(), b.toLowerCase());

export const standards = (context: PcsContext): Promise<string[]> => queryNames(context, '--list-standards');
export const providers = (context: PcsContext): Promise<string[]> => queryNames(context, '--list-ocf-providers');

export async function standardsAndProviders(context: PcsContext): Promise<AgentOrigin[]> {
  const all = (await standards(context)).sort();
  const ocfProviders = all.includes('ocf') ? (await providers(context)).sort() : [];
  return all.flatMap((standard): AgentOrigin[] =>
    standard === 'ocf' ? ocfProviders.map((provider) => ({ standard, provider })) : [{ standard }],
  );
}

export async function agentTypes(context: PcsContext, { standard, provider }: AgentOrigin): Promise<string[]> {
  const origin = provider === undefined ? standard : `${standard}:${provider}`;
  return (await queryNames(context, '--list-agents', origin)).filter((type) => !IGNORED.has(type));
}
