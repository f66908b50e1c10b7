import { agentName, agentText } from '../../../cib/view/agent.js';
import type { Element } from '../../../cib/xml/element.js';
import { agentCall, monitorIntervalOf } from '../../../lib/agents/call.js';
import { declaresAction } from '../../../lib/agents/read.js';
import { SHELL_STANDARDS } from '../../../lib/agents/shell-run.js';
import { nodeError, onEach } from '../../../lib/hosts/fanout.js';
import { MONITOR_STATES, runOn, stagedPrimitives } from '../../agents/run.js';
import type { CommandResult, Message } from '../../level.js';
import { rejection } from '../../result.js';
import type { Session } from '../../session.js';
import { nodeName } from '../node/names.js';
import type { ActionRun } from './maintenance.js';

/** Runs an action of a primitive's agent on the nodes, or else on this host. It fails if it fails on any of them. */
export async function runAction(
  resource: Element,
  action: string,
  session: Session,
  nodes?: readonly string[],
): Promise<CommandResult<ActionRun>> {
  const [primitive] = resource.name === 'primitive' ? await stagedPrimitives(session, [resource.id ?? '']) : [];
  if (!primitive || !SHELL_STANDARDS.has(primitive.agent.class))
    return rejection('invalid', `Calling '${action}' for resource not supported`);
  const agent = agentName(primitive.agent.class, primitive.agent.provider, primitive.agent.type);
  if (!(await declaresAction(agent, session.env, action)) && !['meta-data', 'validate-all'].includes(action))
    return rejection('invalid', `action '${action}' not supported by ${agentText(agent)}`);
  const intervalMs = action === 'monitor' ? monitorIntervalOf(primitive) : 0;
  const results = await onEach(nodes ?? [session.host], async (node): Promise<ActionRun> => {
    const call = agentCall(primitive, nodes ? node : await nodeName(session), action, intervalMs);
    const outcome = await runOn(session, call, node);
    const state = action === 'monitor' || outcome.status === 0 ? MONITOR_STATES[outcome.status] : undefined;
    return { ...(state && { state }), ...outcome };
  });
  const messages = results.map((result): Message => {
    if (!result.ok) return { level: 'error', text: nodeError(result.node, result.error) };
    const { status, state } = result.value;
    if (!state) return { level: 'error', text: `${action} failed with rc=${status} on ${result.node}` };
    const level = state === 'not running' ? 'error' : 'info';
    return { level, text: `${resource.id}: ${action} on ${result.node}: ${state}` };
  });
  const runs = results.map((result): ActionRun => (result.ok ? result.value : { status: 1, lines: [] }));
  const worst = runs.find(({ state }) => !state) ?? runs.find(({ state }) => state === 'not running');
  const failed = worst !== undefined;
  if (!nodes && agent.standard === 'ocf') return { messages, value: runs[0] as ActionRun, failed };
  const lines = results.flatMap(({ node }, index) => runs[index]?.lines.map((line) => `[${node}] ${line}`) ?? []);
  return { messages, value: { ...(worst ?? { state: 'ok', status: 0 }), lines }, failed };
}
