import { snapshotIn } from '../../cib/document/snapshot.js';
import { type AgentName, agentText } from '../../cib/view/agent.js';
import { resourcesIn, resourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { installedAgents, providers, unitFileNames } from '../../lib/agents/list.js';
import { findAgent } from '../../lib/agents/read.js';
import { editDistance, nearest } from '../../lib/command/suggest.js';
import { agentOf, checkObjects, defaultChecks, nearestAgent } from '../../lib/editing/checks.js';
import { type ConfiguredObject, PRIMITIVE, TEMPLATE } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import type { Environment } from '../../lib/os/environment.js';
import { expanded } from '../grammar/variables.js';
import { type Diagnostic, diagnosticAt } from './diagnostic.js';
import type { Entries } from './entries.js';
import { PLACEHOLDER_TYPE } from './placeholders.js';
import { wordsIn } from './places.js';
import type { Surroundings } from './surroundings.js';

/** Names each agent without metadata at its first use. That is a warning for a typo, or if the snapshot lacks it. */
export async function uncheckedAgents(
  entries: Entries,
  workspace: Workspace,
  { env, deployed }: Surroundings,
): Promise<Diagnostic[]> {
  const seen = new Set<string>();
  const diagnostics: Diagnostic[] = [];
  for (const entry of entries.all.filter(({ isBroken }) => !isBroken)) {
    for (const object of entry.ids.flatMap((id) => workspace.findResource(id) ?? [])) {
      const { kind, element } = object;
      const namesAgent = entry.kind && (kind === PRIMITIVE || kind === TEMPLATE) && !element.has('template');
      const agent = namesAgent ? agentOf(resourceView(element)) : undefined;
      const name = agent && agentText(agent);
      if (!agent || !name || agent.type === PLACEHOLDER_TYPE || seen.has(name)) continue;
      seen.add(name);
      if (await findAgent(agent, env)) continue;
      const isMissing =
        deployed && wouldBeInSnapshot(agent, deployed, env) && (await isRefused(object, workspace, env));
      const meant = isMissing ? nearestAgent(agent, installedAgents(env)) : intendedAgent(agent, env);
      const remedy = deployed
        ? `${isMissing ? 'install it on the cluster, and ' : ''}take a snapshot of all agents`
        : 'install the agent, or use a snapshot';
      const reason = deployed ? 'the snapshot lacks this agent' : 'its metadata is not available';
      const problem = {
        code: isMissing ? 'agent-missing' : 'agent-not-checked',
        severity: isMissing || meant ? 'warning' : 'note',
        message: `${name}: not checked, because ${reason} (${meant ? `did you mean ${meant}?` : remedy})`,
      } as const;
      const word = wordsIn(entry)[2];
      const span = expanded(word?.text ?? '', entry.statement?.variables).endsWith(agent.type) ? word : undefined;
      diagnostics.push(diagnosticAt(entry, span, problem, meant));
    }
  }
  return diagnostics;
}

/**
 * An agent that the cluster already uses may be on other nodes only. An older snapshot does not list the
 * templates of units, and may have no services other than those in use.
 */
function wouldBeInSnapshot(agent: AgentName, deployed: Element, env: Environment): boolean {
  const { standard, type } = agent;
  const { omitted, units } = snapshotIn(deployed) ?? {};
  const used = new Set(
    resourcesIn(deployed)
      .flatMap((each) => agentOf(each) ?? [])
      .map(agentText),
  );
  if (used.has(agentText(agent)) || omitted?.includes(agentText(agent))) return false;
  if (units && (standard === 'systemd' || standard === 'service'))
    return !unitFileNames(type).some((name) => units.includes(name));
  const unused = installedAgents(env).filter((each) => !used.has(agentText(each)));
  // An older snapshot of only the agents in use does not say which others are installed.
  if (standard === 'ocf' || standard === 'stonith') return omitted !== undefined || unused.length > 0;
  return !/[@./]/.test(type) && unused.some((each) => each.standard === standard);
}

async function isRefused(object: ConfiguredObject, workspace: Workspace, env: Environment): Promise<boolean> {
  const found = await checkObjects({ workspace, objects: [object], settings: defaultChecks(env), isLocal: true });
  return found.some(({ code }) => code === 'agent-missing' || code === 'agent-metadata-invalid');
}

/** Different agents have similar names, such as pgsql and pgsqlms, or fence_ilo4 and fence_ilo5. A typo is one letter. */
function intendedAgent(agent: AgentName, env: Environment): string | undefined {
  const type = agent.type.toLowerCase();
  const stemOf = (name: string): string => name.replace(/\d+$/, '');
  const isTypoOf = (other: string): boolean =>
    type === other || (stemOf(type) !== stemOf(other) && editDistance(type, other) === 1);
  const alike = mayBeMistyped(agent, env)
    ? installedAgents(env).filter((each) => isTypoOf(each.type.toLowerCase()))
    : [];
  const near = nearestAgent(agent, alike);
  return near === agentText(agent) ? undefined : near;
}

/** A unit, or a whole provider, need not be installed where the files are checked. */
const mayBeMistyped = ({ standard, provider = '' }: AgentName, env: Environment): boolean =>
  standard === 'stonith' || (standard === 'ocf' && nearest(provider, providers(env)) !== undefined);
