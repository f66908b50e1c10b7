import type { AgentMetadata } from '../../agents/metadata.js';
import type { Environment } from '../../os/environment.js';
import type { ConfiguredObject } from '../objects/configured.js';
import type { Workspace } from '../workspace/workspace.js';
import { checkAgent, checkUnique } from './agents.js';
import { checkAliases } from './aliases.js';
import { checkDurations, checkNames } from './attributes.js';
import { checkFailIgnore } from './fail-ignore.js';
import { type CheckFinding, warning } from './finding.js';
import { checkIgnored } from './ignored.js';
import { checkGroupedRemotes, checkReferences } from './references.js';

export interface CheckOptions {
  readonly env: Environment;
  /** Also check against agent metadata. */
  readonly agents: boolean;
  /** Do not report agents that are not installed. */
  readonly ignoreMissing: boolean;
  /** Leave out the checks that cost a pass over all objects. */
  readonly isLocal?: boolean;
}

/** Warnings only: Pacemaker accepts such a permission too. The parser is loaded lazily, since most CIBs have no ACLs. */
async function checkPermissions({ element }: ConfiguredObject): Promise<CheckFinding[]> {
  const { invalidPermissions } = await import('../../../cib/acl/invalid.js');
  return invalidPermissions(element).map(warning);
}

/** Run the semantic checks on objects, sorted by id. */
export async function check(
  workspace: Workspace,
  objects: readonly ConfiguredObject[],
  options: CheckOptions,
): Promise<CheckFinding[]> {
  const { env, agents, isLocal } = options;
  const findings: CheckFinding[] = [];
  const metadata = new Map<string, AgentMetadata | undefined>();
  const ids = new Set(objects.filter(({ kind }) => kind.name === 'primitive').map(({ id }) => id));
  if (agents && !isLocal && ids.size > 0) findings.push(...(await checkUnique(workspace, ids, env)));
  for (const object of [...objects].sort((a, b) => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0))) {
    const own = [
      ...checkNames(object),
      ...checkDurations(object),
      ...checkIgnored(object),
      ...checkAliases(object),
      ...checkFailIgnore(object),
      ...checkGroupedRemotes(object),
    ];
    if (object.element.name === 'acl_role') own.push(...(await checkPermissions(object)));
    if (!isLocal) own.push(...checkReferences(workspace, object));
    if (agents && ['primitive', 'rsc_template'].includes(object.kind.name)) {
      own.push(...(await checkAgent(workspace, object, options, metadata)));
    }
    for (const finding of own) findings.push({ ...finding, object: object.id });
  }
  return findings;
}
