import { type AgentName, agentText } from '../../cib/view/agent.js';
import { resourceView } from '../../cib/view/view.js';
import { installedAgents, providers } from '../../lib/agents/list.js';
import { findAgent } from '../../lib/agents/read.js';
import { nearest } from '../../lib/command/suggest.js';
import { agentOf, nearestAgent } from '../../lib/editing/checks.js';
import { PRIMITIVE, TEMPLATE } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import type { Environment } from '../../lib/os/environment.js';
import { type Diagnostic, diagnosticAt } from './diagnostic.js';
import type { Entries } from './entries.js';
import { wordsIn } from './places.js';
import { STAND_IN_TYPE } from './stand-ins.js';

/** Names each agent without metadata at its first use. That is a warning only if an agent has a similar name. */
export async function uncheckedAgents(entries: Entries, workspace: Workspace, env: Environment): Promise<Diagnostic[]> {
  const seen = new Set<string>();
  const diagnostics: Diagnostic[] = [];
  for (const entry of entries.all.filter(({ isBroken }) => !isBroken)) {
    for (const { kind, element } of entry.ids.flatMap((id) => workspace.findResource(id) ?? [])) {
      const namesAgent = entry.kind && (kind === PRIMITIVE || kind === TEMPLATE) && !element.has('template');
      const agent = namesAgent ? agentOf(resourceView(element)) : undefined;
      const name = agent && agentText(agent);
      if (!agent || !name || agent.type === STAND_IN_TYPE || seen.has(name)) continue;
      seen.add(name);
      if (await findAgent(agent, env)) continue;
      const near = mayBeMistyped(agent, env) ? nearestAgent(agent, installedAgents(env)) : undefined;
      const meant = near === name ? undefined : near;
      const hint = meant ? `did you mean ${meant}?` : 'install the agent, or use a snapshot';
      const message = `${name}: not checked, because its metadata is not available (${hint})`;
      const word = wordsIn(entry)[2];
      const span = word?.text.endsWith(agent.type) ? word : undefined;
      diagnostics.push(
        diagnosticAt(entry, span, { code: 'agent-not-checked', severity: meant ? 'warning' : 'note', message }, meant),
      );
    }
  }
  return diagnostics;
}

/** A unit, or a whole provider, need not be installed where the files are checked. */
const mayBeMistyped = ({ standard, provider = '' }: AgentName, env: Environment): boolean =>
  standard === 'stonith' || (standard === 'ocf' && nearest(provider, providers(env)) !== undefined);
