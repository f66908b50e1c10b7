import { type AgentName, agentName, agentParts, impliedClass } from '../../cib/view/agent.js';
import { providersOf } from '../../lib/agents/list.js';
import type { Environment } from '../../lib/os/environment.js';

/** The default provider: heartbeat if it or no provider has the agent, then pacemaker, then the first. */
export function pickProvider(providers: readonly string[]): string {
  if (providers.length === 0 || providers.includes('heartbeat')) return 'heartbeat';
  return providers.includes('pacemaker') ? 'pacemaker' : (providers[0] as string);
}

/** Parse `[class:[provider:]]type`; undefined if it is malformed. */
export function resolveAgent(text: string, env: Environment): AgentName | undefined {
  const parts = agentParts(text);
  if (parts.length > 3 || parts.some((part) => part === '')) return undefined;
  const type = parts.at(-1) as string;
  if (parts.length === 3) return agentName(parts[0] as string, parts[1], type);
  const standard = parts.length === 2 ? (parts[0] as string) : impliedClass(type);
  return agentName(standard, standard === 'ocf' ? pickProvider(providersOf(type, env)) : undefined, type);
}
