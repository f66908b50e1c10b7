import { Exit } from '../../cib/cluster/history/operation.js';
import { isProbe } from '../../cib/cluster/operations/key.js';
import { SECRETS_FAILURE, SECRETS_TIMEOUT } from '../../cib/options/secrets.js';
import type { Execution, RunningOperation } from '../../lib/agents/execute.js';
import { type Purpose, type SecretSource, type SecretValues, secretNamesIn } from '../../lib/agents/secret-source.js';
import { isRemoteNode, type ResourceAction } from '../../lib/clients/executor/executor.js';
import { isStarting } from './started.js';

/** The resource may be active, and this node cannot control it. The scheduler does not fence the node for that. */
export const NO_SECRETS: Execution = { ...SECRETS_FAILURE, status: 'noSecrets', exit: Exit.error };

function purposeOf(action: ResourceAction): Purpose {
  if (isStarting(action) || isProbe(action.action, action.interval)) return 'start';
  return action.interval > 0 ? 'monitor' : 'other';
}

/** The fencer gets a device's secrets itself, and a connection has none. */
const needsSecrets = ({ agent, parameters }: ResourceAction): boolean =>
  agent.standard !== 'stonith' && !isRemoteNode(agent) && secretNamesIn(parameters).length > 0;

/** Starts an agent once the values of its secrets have arrived, or at once if it has none. */
export function withSecrets(
  action: ResourceAction,
  source: SecretSource | undefined,
  start: (values: SecretValues) => RunningOperation,
): RunningOperation {
  if (!source || !needsSecrets(action)) return start({});
  const { resource, parameters } = action;
  let running: RunningOperation | undefined;
  let cancel = (): void => {};
  const cancelled = new Promise<'cancelled'>((resolve) => {
    cancel = () => resolve('cancelled');
  });
  const query = { resource, parameters, node: parameters['CRM_meta_on_node'], purpose: purposeOf(action) };
  const ended = Promise.race([cancelled, source.lookUp(query)]).then((found): Execution | Promise<Execution> => {
    if (found === 'cancelled') return { status: 'cancelled', exit: 0 };
    if (!found) return SECRETS_TIMEOUT;
    running = start(found.values);
    if (!found.isFromFiles || !isProbe(action.action, action.interval)) return running.ended;
    // 0.8.0 or Pacemaker may have started the resource here, and left no record of that.
    return running.ended.then((execution) => (execution.reason === SECRETS_FAILURE.reason ? NO_SECRETS : execution));
  });
  return {
    get pid() {
      return running?.pid;
    },
    ended,
    printed: () => running?.printed?.(),
    kill: () => (running ? running.kill() : cancel()),
  };
}
