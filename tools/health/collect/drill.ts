/** Asks the agents of this node, with `validate-all` only, whether the resources that run elsewhere could start here. */
import { existsSync } from 'node:fs';
import { join, normalize } from 'node:path';
import { parameters } from '../../../cib/cluster/meta.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { groupOf, isPrimitive, primitivesOf, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { FEATURE_SET } from '../../../cib/document/empty.js';
import { execute } from '../../../daemon/agents/execute.js';
import type { Environment } from '../../../daemon/agents/name.js';
import { revealSecrets } from '../../../daemon/agents/secrets.js';
import { metaName } from '../../../daemon/scheduler/graph/attributes.js';
import { kindOf } from '../../../daemon/scheduler/kinds/kind.js';
import { schedule } from '../../../daemon/scheduler/schedule.js';
import { mayRun, runsOnHost } from '../checks/agents.js';
import type { DrillResult } from '../facts.js';
import { agentSpec, configuredId } from '../survey.js';

const VALIDATE_TIMEOUT_MS = 20_000;
const OCF_UNIMPLEMENTED = 3;
/** They provide no file, device or interface, so their absence does not explain another agent's failure. */
const ADDRESS_AGENTS: ReadonlySet<string> = new Set(['IPaddr', 'IPaddr2', 'IPv6addr']);

export async function drill(cluster: Cluster, name: string, env: Environment): Promise<DrillResult[]> {
  const running = new Set(
    [...primitivesOf(cluster)].filter((each) => each.activeNodes.some((node) => node.name === name)).map(configuredId),
  );
  // Without the status, since a failed probe already bans the resource from the node.
  const located = schedule(cluster.cib, { now: cluster.run.now, locationOnly: true });
  const node = located.nodes.find((each) => each.name === name);
  const primitives = new Map([...primitivesOf(located)].filter(runsOnHost).map((each) => [configuredId(each), each]));
  const results: DrillResult[] = [];
  for (const [resource, primitive] of primitives) {
    if (!node || running.has(resource) || primitive.agent.class !== 'ocf' || !mayRun(primitive, node)) continue;
    const result = await validate(primitive, node, env);
    const explains = (id: string): boolean =>
      result.verdict === 'failed' || isInside(result.reason, primitives.get(id), node);
    const isFault = result.verdict === 'failed' || result.verdict === 'no-mount-point';
    const absent = isFault ? providersOf(primitive).filter((id) => !running.has(id) && explains(id)) : [];
    const reason = `it depends on ${absent.join(', ')}, which this node does not run (${result.reason})`;
    results.push({ resource, ...(absent.length > 0 ? { verdict: 'unchecked', reason } : result) });
  }
  return results;
}

async function validate(primitive: Primitive, node: Node, env: Environment): Promise<Omit<DrillResult, 'resource'>> {
  const { provider, type } = primitive.agent;
  const values = new Map(parameters(primitive, node));
  for (const [name, value] of primitive.meta) values.set(metaName(name), value);
  // An agent may insist on the clone's limits, which are no meta attributes unless they are configured.
  for (let each: Resource | undefined = primitive; each; each = each.parent)
    kindOf(each).addMeta(each, (name, value) => values.set(name, value));
  values.set('CRM_meta_on_node', node.name).set('CRM_meta_timeout', String(VALIDATE_TIMEOUT_MS));
  values.set('crm_feature_set', FEATURE_SET);
  const [action, instance] = ['validate-all', configuredId(primitive)];
  const operation = { action, instance, parameters: values, timeoutMs: VALIDATE_TIMEOUT_MS };
  // At level 0 an agent may check only the parameters, and not the host.
  const { status, exit, reason, stderr } =
    revealSecrets(values, instance, action, env) ??
    (await execute({ standard: 'ocf', provider, type }, operation, { ...env, OCF_CHECK_LEVEL: '10' }));
  if (status === 'timeout') return { verdict: 'unchecked', reason: 'validate-all timed out' };
  if (exit === OCF_UNIMPLEMENTED) return { verdict: 'unchecked', reason: 'its agent has no validate-all' };
  if (exit !== 0)
    return { verdict: 'failed', reason: reason || stderr?.trim().split('\n').at(-1) || `exit status ${exit}` };
  const directory = mountPointOf(primitive, node);
  if (directory && !existsSync(directory)) return { verdict: 'no-mount-point', reason: directory };
  return { verdict: 'passed', reason: '' };
}

const mountPointOf = (primitive: Primitive, node: Node): string | undefined =>
  agentSpec(primitive) === 'ocf:heartbeat:Filesystem' ? parameters(primitive, node).get('directory') : undefined;

/** Whether a directory lies in the file system that a resource mounts. */
function isInside(directory: string, resource: Primitive | undefined, node: Node): boolean {
  const mountPoint = resource && mountPointOf(resource, node);
  return mountPoint !== undefined && normalize(directory).startsWith(join(mountPoint, '/'));
}

/** The primitives that it follows by groups, colocations and orderings, and that may provide something that it needs. */
function providersOf(primitive: Primitive): string[] {
  const { orderings } = primitive.cluster;
  const found = new Set<Resource>([primitive]);
  for (const dependant of found) {
    const members = groupOf(dependant)?.children ?? [];
    const needed = members.slice(0, members.indexOf(dependant));
    for (let each: Resource | undefined = dependant; each; each = each.parent) {
      needed.push(...each.thisWithColocations.filter(({ score }) => score > 0).map(({ primary }) => primary));
      for (const { constraint, firstResource, thenResource, thenTask } of orderings)
        if (constraint && firstResource && thenResource === each && /start|promote/.test(thenTask))
          needed.push(firstResource);
    }
    for (const resource of needed) for (const part of within(resource)) found.add(part);
  }
  const providers = [...found].filter(isPrimitive).filter(({ agent }) => !ADDRESS_AGENTS.has(agent.type));
  return [...new Set(providers.map(configuredId))].filter((id) => id !== configuredId(primitive));
}
