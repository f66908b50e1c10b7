/** Simulated agents for a lab copy. They run no programs, and connect only to the lab's own nodes. */
import { CibError } from '../../cib/result/error.js';
import { agentName } from '../../cib/view/agent.js';
import type { Execution } from '../../lib/agents/execute.js';
import { readMetadata } from '../../lib/agents/read.js';
import { runStandIn } from '../../lib/agents/stand-ins/resource.js';
import type { CopyStore } from '../../lib/agents/stand-ins/store.js';
import { isRemoteNode, type ResourceAction } from '../../lib/clients/executor/executor.js';
import type { Environment } from '../../lib/os/environment.js';
import { systemClock } from '../../lib/os/time/clock.js';
import type { OtherAgents } from './agents.js';
import type { Agents, ExecutorDriver } from './driver.js';

export class StandInAgents implements Agents {
  private readonly node: string;
  private readonly standards = new Set<string>();

  constructor(
    private readonly store: CopyStore,
    private readonly env: Environment,
    private readonly builtInAgents: Pick<OtherAgents, 'devices' | 'nodes'>,
  ) {
    this.node = env['METRONOME_NODE'] ?? '';
  }

  start: Agents['start'] = (action) => {
    const { store, node } = this;
    this.standards.add(action.agent.standard);
    const ended = runStandIn({ ...action, store, node, complete: this.completionOf(action) });
    return this.builtInAgents.nodes.watchContainer(action, { ended, kill: () => {} });
  };

  /**
   * Remote connections and fence devices keep state in the daemons, so their actions also run the real implementation.
   * If such a resource was active in the copied cluster, its probe starts it to create that state.
   */
  private completionOf(action: ResourceAction): (() => Promise<Execution>) | undefined {
    const { nodes, devices } = this.builtInAgents;
    const owner = isRemoteNode(action.agent) ? nodes : action.agent.standard === 'stonith' ? devices : undefined;
    if (!owner) return undefined;
    return async () => {
      const execution = await owner.start(action).ended;
      const isCopied = action.action === 'monitor' && action.interval === 0 && execution.exit === 7;
      return isCopied && this.isReachable(action) ? owner.start({ ...action, action: 'start' }).ended : execution;
    };
  }

  private isReachable({ agent, resource }: ResourceAction): boolean {
    return !isRemoteNode(agent) || this.store.isPowered(resource);
  }

  alert: Agents['alert'] = async ({ id }) => {
    this.store.record({ kind: 'alert', node: this.node, id }, systemClock.now());
    return { kind: 'exited', status: 0, stdout: '', stderr: '' };
  };

  metadata: Agents['metadata'] = ({ standard, provider, type }) =>
    readMetadata(agentName(standard, provider, type), this.env);

  executorOf: Agents['executorOf'] = (node) => this.builtInAgents.nodes.executorOf(node);

  /** @throws CibError if a retry may succeed; any other error ends the connection's start at once */
  endpointOf(remote: string): { readonly host: string; readonly port: number } {
    const { store, node } = this;
    const endpoint = store.endpointOf(remote);
    if (!endpoint) throw new Error(`${remote} is not a node of the lab`);
    if (store.isPowered(remote) && store.reaches(node, remote)) return endpoint;
    const reason = `cannot reach ${remote}`;
    throw store.conditions.staysOff ? new Error(reason) : new CibError('ENOTCONN', reason);
  }

  /** Applies each injected fault at once, without waiting for the next monitor. */
  watchInjectedFaults(driver: ExecutorDriver): void {
    const { store, node } = this;
    store.watch(({ serial }) => {
      this.builtInAgents.nodes.disconnect((remote) => !store.reaches(node, remote));
      driver.recheck([...this.standards]);
      setImmediate(() => store.acknowledge(node, serial));
    });
  }
}
