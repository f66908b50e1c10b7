import { parameters } from '../../../cib/cluster/meta.js';
import { bundleOf, isAnonymousClone, isClone, isGroup, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { findConfig } from '../../../cib/cluster/operations/config.js';
import { operationMeta } from '../../../cib/cluster/operations/meta.js';
import { FEATURE_SET } from '../../../cib/document/empty.js';
import { hashOrder } from '../../../cib/order/hash.js';
import { execute } from '../../../lib/agents/execute.js';
import { revealSecrets } from '../../../lib/agents/secrets.js';
import type { Job, ResourceJob } from '../job.js';
import { activeInstancesOf } from '../locations/locate.js';
import { Fault } from '../report.js';
import type { AgentSpec } from '../request.js';
import { agentOf } from './describe.js';
import { type Execution, executionView, failureText } from './execution.js';

const DEFAULT_TIMEOUT_MS = 20_000;

/** The agent action for an option such as --force-start. Other names pass through. */
function actionOf(operation: string): string {
  if (operation === 'validate') return 'validate-all';
  if (operation === 'force-check') return 'monitor';
  return operation.replace(/^force-(?=start$|stop$|demote$|promote$)/, '');
}

/** Run an operation of a resource's agent on this host. @returns the exit status of the agent */
export function executeResource(job: ResourceJob): Promise<number> {
  const { request, report } = job;
  const { operation = '', resource: requestedId = '', force } = request;
  if (/^force-(?:start|demote|promote)$/.test(operation) && isClone(job.resource) && !force) {
    if (activeInstancesOf(job.resource, requestedId).length > 0) refuse(job, operation);
  }
  const resource = isClone(job.resource) ? (job.resource.children[0] as Resource) : job.resource;
  const unsupported = isGroup(resource) ? 'group' : bundleOf(resource) ? 'bundled' : undefined;
  if (unsupported !== undefined || !isPrimitive(resource)) {
    report.error(`Sorry, the ${operation} option doesn't support ${unsupported} resources`);
    throw new Fault('UNIMPLEMENT_FEATURE');
  }
  const { class: standard, provider, type } = resource.agent;
  const action = actionOf(operation);
  return perform(job, {
    name: isAnonymousClone(resource.parent) ? requestedId : resource.id,
    agent: { standard, provider, type },
    parameters: ownParameters(resource),
    timeoutMs: request.timeoutMs || configuredTimeout(resource, action),
  });
}

function refuse({ report, resource }: ResourceJob, operation: string): never {
  report.error(`It is not safe to ${operation} ${resource.id} here: the cluster claims it is already active`);
  report.error('Try setting target-role=Stopped first or specifying the force option');
  throw new Fault('UNSAFE');
}

/** The parameters and meta-attributes, named as the cluster passes them to an agent. */
function ownParameters(resource: Resource): Map<string, string> {
  const values = new Map(parameters(resource));
  for (const [name, value] of resource.meta) values.set(`CRM_meta_${name.replaceAll('-', '_')}`, value);
  return values;
}

function configuredTimeout(resource: Resource, action: string): number {
  const meta = operationMeta(resource, undefined, action, 0, findConfig(resource, action, 0));
  return Number(meta.get('timeout')) || DEFAULT_TIMEOUT_MS;
}

/** Run an operation of the agent given by --class, --provider and --agent. @returns its exit status */
export function executeAgentSpec(job: Job, agent: AgentSpec): Promise<number> {
  const { request } = job;
  const timeoutMs = request.timeoutMs || DEFAULT_TIMEOUT_MS;
  return perform(job, { name: undefined, agent, parameters: new Map(request.parameters), timeoutMs });
}

interface Run {
  /** The resource id. */
  readonly name: string | undefined;
  readonly agent: AgentSpec;
  readonly parameters: Map<string, string>;
  readonly timeoutMs: number;
}

async function perform({ request, context, report }: Job, run: Run): Promise<number> {
  const { operation = '', checkLevel, overrides = new Map<string, string>() } = request;
  const { name, agent, timeoutMs } = run;
  const env: Record<string, string | undefined> = { OCF_TRACE_FILE: '/dev/stderr', ...context.env };
  if (checkLevel !== undefined && checkLevel >= 0) env['OCF_CHECK_LEVEL'] = String(checkLevel);
  env['OCF_OUTPUT_FORMAT'] = context.format === 'xml' ? 'xml' : 'text';
  env['PCMK_debug'] = env['HA_debug'] = context.verbosity > 0 ? '1' : '0';
  if (context.verbosity > 1) env['OCF_TRACE_RA'] = '1';
  const values = new Map(run.parameters);
  values.set('CRM_meta_timeout', String(timeoutMs)).set('crm_feature_set', FEATURE_SET);
  for (const [key, value] of overrides) values.set(key, value);
  const instance = name ?? 'test';
  const action = actionOf(operation);
  const result =
    revealSecrets(values, instance, action, context.env) ??
    (await execute(agentOf(agent), { action, parameters: values, instance, timeoutMs }, env));
  const shown = hashOrder(overrides.keys()).map((key) => [key, overrides.get(key) ?? ''] as const);
  const execution: Execution = { operation, name, agent, overrides: shown, result };
  report.show(executionView(execution, report.quiet));
  const failure = failureText(execution);
  if (failure !== undefined && context.format !== 'xml') report.error(failure);
  return result.exit;
}
