import { isTrue } from '../../../cib/options/boolean.js';
import { FENCING_PARAMETERS } from '../../../cib/options/fencing.js';
import { PRIMITIVE_META } from '../../../cib/options/primitive.js';
import { type AgentName, agentName, agentText } from '../../../cib/view/agent.js';
import { clusterOptions, mayBe, type ResourceView, resourceView, sectionIn } from '../../../cib/view/view.js';
import { type AgentFinding, checkOperations, checkParameters } from '../../agents/check.js';
import { agentFile, installedAgents } from '../../agents/list.js';
import type { AgentMetadata } from '../../agents/metadata.js';
import { findAgent } from '../../agents/read.js';
import { STAND_IN_DESCRIPTION } from '../../agents/stand-ins/metadata.js';
import { nearest } from '../../command/suggest.js';
import type { Environment } from '../../os/environment.js';
import type { ConfiguredObject } from '../objects/configured.js';
import type { Workspace } from '../workspace/workspace.js';
import type { CheckOptions } from './check.js';
import { type CheckFinding, didYouMean, error, warning } from './finding.js';

/**
 * Check a primitive or template against its agent's metadata.
 * @param known the metadata that this run has read, by agent
 */
export async function checkAgent(
  workspace: Workspace,
  { element }: ConfiguredObject,
  { env, ignoreMissing, isLocal }: CheckOptions,
  known: Map<string, AgentMetadata | undefined>,
): Promise<CheckFinding[]> {
  const resource = resourceView(element, workspace.cib);
  const agent = agentOf(resource);
  if (!agent) return [missingTemplate(workspace, element.get('template') ?? '')];
  const name = agentText(agent);
  if (!known.has(name)) known.set(name, await findAgent(agent, env));
  const metadata = known.get(name);
  if (!metadata) {
    // In an asymmetric cluster, the agent may well be on other hosts only.
    const isSymmetric = !mayBe(
      clusterOptions(workspace.cib).get('symmetric-cluster'),
      (value = 'true') => !isTrue(value),
    );
    if (ignoreMissing || !isSymmetric) return [];
    if (agentFile(agent, env) !== undefined) return [error(`${name}: returned no valid meta-data`)];
    return [{ ...error(`${name}: no such resource agent`), ...didYouMean(nearestAgent(agent, env)) }];
  }
  if (metadata.short === STAND_IN_DESCRIPTION) return [];
  const common = agent.standard === 'stonith' ? FENCING_PARAMETERS.options : [];
  return [
    ...checkOperations(resource, metadata, !isLocal && sectionIn(workspace.cib, 'op_defaults') !== undefined).map(
      hinted,
    ),
    ...checkParameters(resource, metadata, common)
      .filter(({ isIncomplete }) => element.name === 'primitive' || !isIncomplete)
      .map(hintedParameter),
  ];
}

function missingTemplate(workspace: Workspace, name: string): CheckFinding {
  const ids = workspace.ofKind('rsc_template').map(({ id }) => id);
  return {
    ...error(`${name}: no such resource template`),
    word: name,
    ...didYouMean(nearest(name, ids)),
    isIncomplete: true,
  };
}

const hinted = ({ unknown, ...finding }: AgentFinding): CheckFinding =>
  unknown ? { ...finding, ...didYouMean(nearest(unknown.name, [...unknown.known])) } : finding;

/** A mistyped keyword of crm syntax is read as a parameter. */
const KEYWORDS = ['params', 'meta', 'op', 'utilization'];

function hintedParameter({ unknown, ...finding }: AgentFinding): CheckFinding {
  if (!unknown) return finding;
  if (PRIMITIVE_META.options.some(({ name }) => name === unknown.name)) {
    return { ...finding, hint: 'it is a meta attribute: put it after `meta`' };
  }
  return { ...finding, ...didYouMean(nearest(unknown.name, [...unknown.known, ...KEYWORDS])) };
}

/** The installed agent with the most similar type. Ties prefer the same class and provider. */
export function nearestAgent(agent: AgentName, env: Environment): string | undefined {
  const installed = installedAgents(env);
  const similarity = ({ standard, provider }: AgentName): number =>
    Number(standard === agent.standard) + Number(provider === agent.provider);
  installed.sort((a, b) => similarity(b) - similarity(a));
  const type = nearest(
    agent.type,
    installed.map((each) => each.type),
  );
  const alike = installed.filter((each) => each.type === type).map(agentText);
  return nearest(agentText(agent), alike) ?? alike[0];
}

/** Statements may omit the class and provider. */
export const agentOf = ({ agent }: ResourceView): AgentName | undefined =>
  agent && agentName(agent.standard, agent.provider, agent.type);

/**
 * Find resources that share a value of a parameter that their agent declares unique.
 * @param changed only clashes that involve one of these ids are reported
 */
export async function checkUnique(
  workspace: Workspace,
  changed: ReadonlySet<string>,
  env: Environment,
): Promise<CheckFinding[]> {
  const users = new Map<string, { readonly name: string; readonly value: string; readonly ids: string[] }>();
  const uniqueBy = new Map<string, ReadonlySet<string>>();
  let setsUnique = false;
  for (const { kind, element } of [...changed].flatMap((id) => workspace.named(id))) {
    const resource = resourceView(element);
    const agent = kind.name === 'primitive' ? agentOf(resource) : undefined;
    if (!agent) continue;
    const unique = uniqueBy.get(agentText(agent)) ?? (await uniqueParameterNames(agent, env));
    uniqueBy.set(agentText(agent), unique);
    setsUnique ||=
      unique.size > 0 &&
      resource
        .local('instance_attributes')
        .names()
        .some((name) => unique.has(name));
  }
  if (!setsUnique) return [];
  for (const { id, element } of workspace.ofKind('primitive')) {
    const resource = resourceView(element);
    const agent = agentOf(resource);
    const unique = agent && uniqueBy.get(agentText(agent));
    if (!unique || unique.size === 0) continue;
    for (const { name, value, pair, entry } of resource.local('instance_attributes').reachable) {
      // As in crmsh, a reference to another resource's value counts as intended.
      if (!unique.has(name) || pair !== entry) continue;
      const key = JSON.stringify([agentText(agent), name, value]);
      const user = users.get(key) ?? { name, value, ids: [] };
      if (user.ids.at(-1) !== id) user.ids.push(id);
      users.set(key, user);
    }
  }
  return [...users.values()]
    .filter(({ ids }) => ids.length > 1 && ids.some((id) => changed.has(id)))
    .map(({ name, value, ids }) => ({
      ...warning(`Resources ${ids.sort().join(',')} violate uniqueness for parameter "${name}": "${value}"`),
      serious: true,
      object: ids.findLast((id) => changed.has(id)),
      word: value,
      after: [name],
    }));
}

/** Names of the parameters that an agent declares unique. */
async function uniqueParameterNames(agent: AgentName, env: Environment): Promise<ReadonlySet<string>> {
  const metadata = await findAgent(agent, env);
  return new Set(metadata?.parameters.flatMap(({ name, unique }) => (unique ? [name] : [])));
}
