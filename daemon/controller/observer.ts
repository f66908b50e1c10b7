import type { Element } from '../../cib/xml/element.js';
import { isRemoteNode } from '../clients/executor/executor.js';
import type { LogLevel } from '../host/logging/log.js';
import type { CoordinatorHost } from './host.js';
import { nodeStates } from './nodes.js';
import type { TransitionExecution } from './transition/execution.js';
import type { GraphAction } from './transition/graph.js';
import type { Observation } from './transition/observation.js';
import { countFailure, describeResult, judgeResult } from './transition/result.js';

/** The coordinator, as far as changes of the CIB steer it. */
interface Steered {
  readonly name: string;
  readonly execution: TransitionExecution | undefined;
  abort(reason: string, how?: { readonly priority?: number; readonly path?: string }): void;
  log(level: LogLevel, text: string): void;
}

const connects = ({ task, resource }: GraphAction): boolean =>
  task === 'start' && resource !== undefined && isRemoteNode(resource.agent);

/** What changes of the CIB lead to: actions end, failures are counted, transitions are aborted. */
export class CibObserver {
  constructor(
    private readonly coordinator: Steered,
    private readonly host: CoordinatorHost,
  ) {}

  take(observation: Observation): void {
    switch (observation.kind) {
      case 'changed':
        this.coordinator.abort(observation.reason, observation);
        return;
      case 'removed':
        this.takeRemoval(observation);
        return;
      case 'result':
        this.takeResult(observation.entry, observation.node);
        return;
      case 'refreshed':
        for (const { entry, node } of observation.results) this.takeResult(entry, node);
        return;
      case 'forgotten': {
        const action = this.coordinator.execution?.cancellation(observation.entry, observation.node);
        if (action) this.coordinator.execution?.confirm(action.id, true);
        else this.coordinator.abort('Resource operation removal', observation);
      }
    }
  }

  private takeRemoval({ node, reason, path }: Extract<Observation, { kind: 'removed' }>): void {
    const { host, coordinator } = this;
    // A document from elsewhere knows nothing of who is here
    if (node === String(host.self.id)) host.emit({ kind: 'write', request: nodeStates(host.nodes.all()) });
    // Where it is expected, the transition goes on. But what is gone may have kept something from starting.
    coordinator.abort(reason, coordinator.execution?.takesDown(node) ? { path, priority: 0 } : { path });
  }

  private takeResult(entry: Element, node: string): void {
    const verdict = judgeResult(entry, node, this.coordinator.execution, this.coordinator.name);
    if (!verdict) return;
    const { ends, abort, failure } = verdict;
    if (ends) this.coordinator.execution?.confirm(ends.action.id, ends.succeeded);
    const name = this.host.nodes.get(Number(node))?.name ?? node;
    if (failure) {
      const updates = countFailure(failure, name, this.host.time(), this.coordinator.execution?.graph);
      this.host.emit({ kind: 'attributes', updates });
    }
    this.coordinator.log(verdict.exit === verdict.expected ? 'info' : 'notice', describeResult(entry, name, verdict));
    if (abort) this.coordinator.abort(abort.reason, abort);
    else if (ends && !ends.succeeded) this.coordinator.abort('Event failed', { priority: 1 });
    // Resources are probed on a guest node only once it is there.
    else if (ends && connects(ends.action)) this.coordinator.abort('Remote node integrated', { priority: 0 });
  }
}
