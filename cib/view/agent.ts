/** An agent's name, such as `ocf:heartbeat:IPaddr2` or `systemd:nginx`. */
export interface AgentName {
  readonly standard: string;
  /** Only for OCF agents. */
  readonly provider?: string;
  readonly type: string;
}

export const agentText = ({ standard, provider, type }: AgentName): string =>
  [standard, ...(provider === undefined ? [] : [provider]), type].join(':');

/** An agent of a class, without a provider where that class has none. */
export const agentName = (standard: string, provider: string | undefined, type: string): AgentName =>
  standard === 'ocf' ? { standard, provider: provider || 'heartbeat', type } : { standard, type };

/** Splits `class:provider:type` at its colons, except those in a unit's instance, as in `systemd:getty@tty1:2`. */
export const agentParts = (text: string): string[] =>
  /^(systemd|service):([^:@]+@.*)$/.exec(text)?.slice(1) ?? text.split(':');

/** The class of an agent that is named by its type alone. */
export const impliedClass = (type: string): string => (/^(fence_|external\/)/.test(type) ? 'stonith' : 'ocf');
