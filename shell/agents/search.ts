import { agentText } from '../../cib/view/agent.js';
import { agentFile, installedAgents } from '../../lib/agents/list.js';
import type { Environment } from '../../lib/os/environment.js';
import { readIfReadable } from '../../lib/os/fs/read.js';
import { printable } from '../../lib/os/logging/printable.js';

/** The agent's own description precedes those of its parameters. */
const SUMMARY = /<shortdesc[^>]*>([^<]*)<|<parameter\b/;

/** The installed agents. An OCF agent's summary is taken from its script, because running all of them takes seconds. */
export function agentSummaries(env: Environment): { readonly name: string; readonly summary: string }[] {
  // The class `service` repeats the others.
  const agents = installedAgents(env).filter(({ standard }) => standard !== 'service');
  return agents.map((agent) => {
    const file = agent.standard === 'ocf' ? agentFile(agent, env) : undefined;
    const summary = SUMMARY.exec((file && readIfReadable(file)) ?? '')?.[1]
      ?.replace(/\s+/g, ' ')
      .trim();
    return { name: printable(agentText(agent)), summary: printable(summary || 'Installed agent') };
  });
}
