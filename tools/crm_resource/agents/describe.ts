import type { AgentName } from '../../../cib/view/agent.js';
import { agentFile, standards, types, unitFile } from '../../../lib/agents/list.js';
import type { Environment } from '../../../lib/os/environment.js';
import { isLabCopy } from '../../../lib/os/lab.js';
import { Fault } from '../report.js';
import type { AgentSpec, Request } from '../request.js';

/**
 * Validate --class, --provider and --agent, and that the agent exists.
 * @throws Fault
 */
export function checkAgent({ command, resource }: Request, spec: AgentSpec, env: Environment): void {
  const usageError = (text: string): Fault => new Fault('USAGE', text);
  const { standard, provider, type } = spec;
  if (resource !== undefined) {
    throw usageError('--class, --agent, and --provider cannot be used with -r/--resource');
  }
  if (command !== 'execute') {
    throw usageError('--class, --agent, and --provider can only be used with --validate and --force-*');
  }
  if (standard === 'ocf') {
    if (provider === undefined || type === undefined) {
      throw usageError('--provider and --agent are required with --class=ocf');
    }
  } else {
    if (provider !== undefined) throw usageError('--provider is supported only with --class=ocf');
    if (type === undefined) throw usageError('--agent is required with --class');
    if (standard === undefined) throw usageError('--class is required with --agent');
  }
  const agent = agentOf(spec);
  if (standard === 'stonith') {
    if (!types('stonith', undefined, env).includes(agent.type))
      throw usageError(`${type} is not a known fencing agent`);
  } else if (!exists(agent, env)) {
    const name = [standard, provider, type].filter((part) => part !== undefined).join(':');
    throw usageError(`${name} is not a known resource agent`);
  }
}

export const agentOf = ({ standard = '', provider, type = '' }: AgentSpec): AgentName => ({
  standard,
  ...(provider === undefined ? {} : { provider }),
  type,
});

function exists(agent: AgentName, env: Environment): boolean {
  const { standard, type } = agent;
  if (isLabCopy(env)) return true;
  if (!standards(env).includes(standard)) return false;
  if (standard === 'systemd') return unitFile(type) !== undefined;
  if (standard === 'service' && unitFile(type) !== undefined) return true;
  return agentFile(agent, env) !== undefined;
}
