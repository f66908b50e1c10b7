import { type AgentName, agentText } from '../../../cib/view/agent.js';
import type { Element } from '../../../cib/xml/element.js';
import { readAgent } from '../../../lib/agents/read.js';
import { runAgent } from '../../../lib/agents/run.js';
import { agentOf } from '../../../lib/editing/checks/agents.js';
import { nodeError, onEach } from '../../../lib/hosts/fanout.js';
import { definitionOn } from '../../agents/definition.js';
import {
  agentParameters,
  canRunDirectly,
  type ResourceState,
  runDirectly,
  timeoutOf,
} from '../../agents/direct-run.js';
import type { CommandResult, Message } from '../../level.js';
import { failure } from '../../result.js';
import type { Session } from '../../session.js';
import { nodeName } from '../node/names.js';

/** Exit statuses by which a monitor reports the state of the resource. */
const STATES: Readonly<Record<number, string>> = { 7: 'not running', 8: 'promoted' };

const MIN_TIMEOUT_MS = 60_000;

/** The result of an agent action. */
export interface ActionRun {
  /** Absent if the action failed. */
  readonly state?: string;
  /** Exit status of the agent. */
  readonly status: number;
  /** The agent's output. */
  readonly lines: readonly string[];
}

/** Run an action of a primitive's agent on this host. */
export async function runAction(
  resource: Element,
  action: string,
  session: Session,
): Promise<CommandResult<ActionRun>> {
  if (!canRunDirectly(resource)) return failure(`Calling '${action}' for resource not supported`);
  const agent = agentOf(resource);
  if (!(await supportsAction(agent, action, session)))
    return failure(`action '${action}' not supported by ${agentText(agent)}`);
  if (agent.standard !== 'ocf') return runEverywhere(resource, action, session, [session.host]);
  const definition = await definitionOn(session, resource, await nodeName(session), action);
  const options = { instance: resource.id ?? '', timeoutMs: Math.max(MIN_TIMEOUT_MS, timeoutOf(definition)) };
  const parameters = agentParameters(definition, action);
  const { status, lines } = await runAgent(agent, action, parameters, session.env, options);
  const state = status === 0 ? 'ok' : action === 'monitor' ? STATES[status] : undefined;
  const value = { ...(state === undefined ? {} : { state }), status, lines };
  if (state === undefined) return { ...failure(`${action} failed with rc=${status} on ${session.host}`), value };
  const failed = state === 'not running';
  session.say(failed ? 'error' : 'info', `${resource.id}: ${action} on ${session.host}: ${state}`);
  return { value, failed };
}

async function supportsAction(agent: AgentName, action: string, session: Session): Promise<boolean> {
  const { actions } = await readAgent(agent, session.env);
  return ['meta-data', 'validate-all'].includes(action) || actions.some(({ name }) => name === action);
}

/** Run an action on several nodes. It fails if it fails on any of them. */
export async function runEverywhere(
  resource: Element,
  action: string,
  session: Session,
  nodes: readonly string[],
): Promise<CommandResult<ActionRun>> {
  if (!canRunDirectly(resource)) return failure(`Calling '${action}' for resource not supported`);
  const agent = agentOf(resource);
  if (!(await supportsAction(agent, action, session)))
    return failure(`action '${action}' not supported by ${agentText(agent)}`);
  const runner = await session.runner();
  const results = await onEach(nodes, async (node) =>
    runDirectly(
      runner,
      node === session.host ? undefined : node,
      await definitionOn(session, resource, node, action),
      action,
      session.env,
    ),
  );
  const isExpected = (state: ResourceState) => state === 'ok' || (action === 'monitor' && state !== 'failed');
  const messages = results.map((result): Message => {
    if (!result.ok) return { level: 'error', text: nodeError(result.node, result.error) };
    const { status, state } = result.value;
    if (!isExpected(state)) return { level: 'error', text: `${action} failed with rc=${status} on ${result.node}` };
    const stateText = state === 'stopped' ? 'not running' : state;
    return {
      level: state === 'stopped' ? 'error' : 'info',
      text: `${resource.id}: ${action} on ${result.node}: ${stateText}`,
    };
  });
  const lines = results.flatMap((result) => {
    const output = result.ok ? `${result.value.stdout}${result.value.stderr}`.split('\n').filter(Boolean) : [];
    return output.map((line) => `[${result.node}] ${line}`);
  });
  const firstFailure = results.find((result) => !result.ok || !isExpected(result.value.state));
  const stopped = results.find((result) => result.ok && result.value.state === 'stopped');
  if (!firstFailure && stopped?.ok) {
    return { messages, value: { state: 'not running', status: stopped.value.status, lines }, failed: true };
  }
  const status = firstFailure ? (firstFailure.ok ? firstFailure.value.status : 1) : 0;
  return {
    messages,
    value: { ...(firstFailure ? {} : { state: 'ok' }), status, lines },
    failed: firstFailure !== undefined,
  };
}
