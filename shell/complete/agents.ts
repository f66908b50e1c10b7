import { providers, standards, types } from '../../lib/agents/list.js';
import type { Environment } from '../../lib/os/environment.js';
import { nodeEntries, nodeHas } from '../../lib/os/node-files.js';
import { pickProvider } from '../agents/names.js';

const directory = (env: Environment): string => `${env['OCF_ROOT'] ?? '/usr/lib/ocf'}/resource.d`;

/** The default provider for an agent type: heartbeat, pacemaker, then any that has it; heartbeat if none does. */
export function providerOf(type: string, env: Environment): string {
  if (!/^[\w.-]+$/.test(type)) return 'heartbeat';
  const found = nodeEntries(directory(env)).filter((name) => nodeHas(`${directory(env)}/${name}/${type}`));
  return pickProvider(found);
}

/** Complete a local agent's `class:provider:type`, up to the next colon. */
export function agentsFor(partial: string, env: Environment): string[] {
  const [standard = '', provider, type] = partial.split(':');
  if (provider === undefined) {
    const fencing = /^(fence|external)/.test(partial) ? types('stonith', undefined, env) : [];
    return [...standards(env).map((name) => `${name}:`), ...types('ocf', 'heartbeat', env), ...fencing];
  }
  if (standard !== 'ocf') return types(standard, undefined, env).map((name) => `${standard}:${name}`);
  if (type !== undefined) return types('ocf', provider, env).map((name) => `ocf:${provider}:${name}`);
  return [
    ...providers(env).map((name) => `ocf:${name}:`),
    ...types('ocf', 'heartbeat', env).map((name) => `ocf:${name}`),
  ];
}
