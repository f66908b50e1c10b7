import { isProbe } from '../../cib/cluster/operations/key.js';
import { SECRETS_TIMEOUT } from '../../cib/options/secrets.js';
import type { Execution, RunningOperation } from '../../lib/agents/execute.js';
import { type Purpose, type SecretSource, type SecretValues, secretNamesIn } from '../../lib/agents/secret-source.js';
import { isRemoteNode, type ResourceAction } from '../../lib/clients/executor/executor.js';
import { isStarting } from './started.js';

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
  const ended = Promise.race([cancelled, source.valuesOf(query)]).then((values): Execution | Promise<Execution> => {
    if (values === 'cancelled') return { status: 'cancelled', exit: 0 };
    running = values && start(values);
    return running?.ended ?? SECRETS_TIMEOUT;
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
