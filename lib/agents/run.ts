import { CibError } from '../../cib/result/error.js';
import { type AgentName, agentText } from '../../cib/view/agent.js';
import type { Environment } from '../os/environment.js';
import { isLabCopy } from '../os/lab.js';
import { endText, startProgram } from '../os/processes/program.js';
import { execute, ocfVariables } from './execute.js';
import { agentFile } from './list.js';

export interface AgentRun {
  /** Exit status of the agent; OCF's codes if it is an OCF agent. */
  readonly status: number;
  /** Lines it printed on either stream, in order. */
  readonly lines: readonly string[];
}

/**
 * Run an operation of an agent on this host.
 * @throws CibError `ENOENT` if there is no such agent, `ENOTSUP` if we cannot run agents of its class,
 * `ETIME` if it times out
 */
export async function runAgent(
  agent: AgentName,
  action: string,
  parameters: Iterable<readonly [string, string]>,
  env: Environment,
  { instance = agent.type, timeoutMs = 60_000 } = {},
): Promise<AgentRun> {
  const name = agentText(agent);
  if (agent.standard !== 'ocf' && agent.standard !== 'lsb') {
    throw new CibError('ENOTSUP', `${name}: agents of this class cannot be executed directly`);
  }
  const operation = { action, parameters, instance, timeoutMs };
  if (isLabCopy(env)) {
    const { exit, reason } = await execute(agent, operation, env);
    return { status: exit, lines: reason === undefined ? [] : [reason] };
  }
  const file = agentFile(agent, env);
  if (file === undefined) throw new CibError('ENOENT', `${name}: no such agent`);
  const agentEnv = { ...env, ...ocfVariables(agent, operation, env) };
  const end = await startProgram(file, [action], { env: agentEnv, timeout: timeoutMs, mergesOutput: true }).ended;
  if (end.kind !== 'exited')
    throw new CibError(end.kind === 'timeout' ? 'ETIME' : 'EIO', `${name}: ${action} ${endText(end)}`);
  return { status: end.status, lines: end.stdout.split('\n').filter(Boolean) };
}
