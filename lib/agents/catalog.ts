import type { AgentName } from '../../cib/view/agent.js';
import type { Environment } from '../os/environment.js';
import type { AgentMetadata } from './metadata.js';

/** What verification knows about agents. */
export interface AgentCatalog {
  /** Undefined if the agent is not installed, or returns no valid metadata. */
  metadata(agent: AgentName): Promise<AgentMetadata | undefined>;
  /** Replaces cached metadata. True if that has changed it. */
  refresh?(agent: AgentName): Promise<boolean>;
  isInstalled(agent: AgentName): Promise<boolean>;
  installed(): Promise<readonly AgentName[]>;
}

/** The agents of this host, or of the snapshot that the environment names. */
export const agentCatalog = (env: Environment, timeoutMs?: number): AgentCatalog => ({
  metadata: async (agent) => (await import('./read.js')).findAgent(agent, env, timeoutMs),
  refresh: async (agent) => (await import('./read.js')).refreshAgent(agent, env, timeoutMs),
  isInstalled: async (agent) => (await import('./list.js')).agentFile(agent, env) !== undefined,
  installed: async () => (await import('./list.js')).installedAgents(env),
});
