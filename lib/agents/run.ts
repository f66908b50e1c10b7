/** Runs an agent on the cluster's node without the executor, but with its environment, secrets and timeout. */

import type { AgentReference } from '../clients/executor/executor.js';
import { clusterNode } from '../os/cluster-node.js';
import type { Environment } from '../os/environment.js';
import { maskedRun } from './action-secrets.js';
import { resourceEnvironment } from './environment.js';
import { type Execution, type Operation, startOperation } from './execute.js';
import { revealSecrets, storedValues } from './secrets.js';

/** An action of an agent. Secrets among its parameters are still placeholders. */
export interface AgentCall extends Operation {
  readonly agent: AgentReference;
}

/** @param variables override those of the executor */
export async function runAgent(call: AgentCall, env: Environment, variables: Environment = {}): Promise<Execution> {
  if (clusterNode.remote) return (await import('./shell-run.js')).runOnRemoteNode(call, env);
  const parameters = new Map(call.parameters);
  const execution =
    revealSecrets(parameters, call.action, storedValues(parameters, call.instance, env)) ??
    (await startOperation(call.agent, { ...call, parameters }, { ...resourceEnvironment(env), ...variables }).ended);
  return maskedRun(execution, call, env);
}
