/** Runs the checks of single objects. */
import { type AgentName, agentText } from '../../../cib/view/agent.js';
import { resourceView } from '../../../cib/view/view.js';
import type { AgentCatalog } from '../../agents/catalog.js';
import type { AgentMetadata } from '../../agents/metadata.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { agentOf } from './agents.js';
import type { FindingCode } from './codes.js';
import type { CheckFinding } from './finding.js';
import type { ObjectScope } from './scope.js';
import { checkUnique } from './unique.js';

export interface ObjectCheck {
  /** The names of the elements that it checks; by default all. */
  readonly elements?: readonly string[];
  readonly when?: (scope: ObjectScope) => boolean;
  readonly run: (
    object: ConfiguredObject,
    scope: ObjectScope,
  ) => readonly CheckFinding[] | Promise<readonly CheckFinding[]>;
}

export const readsAgents = ({ settings, isWhole = false }: ObjectScope): boolean =>
  isWhole || settings.frequency === 'always';

const BY_METADATA: readonly FindingCode[] = [
  'parameter-missing',
  'parameter-unknown',
  'parameter-not-unique',
  'operation-unknown',
];

/** The findings are sorted by the id of their object, as in crmsh. No error rests on cached metadata. */
export async function runObjectChecks(checks: readonly ObjectCheck[], scope: ObjectScope): Promise<CheckFinding[]> {
  const { workspace, settings } = scope;
  const findings = await findingsOf(checks, scope);
  const objecting = new Map<string, AgentName>();
  for (const { object = '' } of findings.filter(({ code }) => BY_METADATA.includes(code))) {
    const element = workspace.findResource(object)?.element;
    const agent = element && agentOf(resourceView(element, workspace.cib));
    if (agent) objecting.set(agentText(agent), agent);
  }
  const changes = await Promise.all([...objecting.values()].map((agent) => settings.agents.refresh?.(agent)));
  return changes.includes(true) ? findingsOf(checks, scope) : findings;
}

async function findingsOf(checks: readonly ObjectCheck[], given: ObjectScope): Promise<CheckFinding[]> {
  const agents = cached(given.settings.agents);
  const scope = { ...given, settings: { ...given.settings, agents } };
  const { workspace, objects, isLocal } = scope;
  const ids = new Set(objects.filter(({ kind }) => kind.name === 'primitive').map(({ id }) => id));
  const findings = readsAgents(scope) && !isLocal ? await checkUnique(workspace, ids, agents) : [];
  const enabled = checks.filter(({ when }) => when?.(scope) ?? true);
  for (const object of objects.toSorted((a, b) => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0))) {
    for (const { elements, run } of enabled) {
      if (elements && !elements.includes(object.element.name)) continue;
      const found = run(object, scope);
      for (const each of found instanceof Promise ? await found : found) findings.push({ ...each, object: object.id });
    }
  }
  return findings;
}

/** Lasts for one run only, because an interactive shell must notice an agent's upgrade. */
function cached(agents: AgentCatalog): AgentCatalog {
  const known = new Map<string, Promise<AgentMetadata | undefined>>();
  let installed: ReturnType<AgentCatalog['installed']> | undefined;
  return {
    isInstalled: (agent) => agents.isInstalled(agent),
    installed: () => (installed ??= agents.installed()),
    metadata(agent) {
      const metadata = known.get(agentText(agent)) ?? agents.metadata(agent);
      known.set(agentText(agent), metadata);
      return metadata;
    },
  };
}
