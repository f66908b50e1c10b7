import { resourceOfFailureId } from '../../../cib/cluster/history/operation.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CompletionAction } from '../transition/execution.js';
import type { GraphAction } from '../transition/graph.js';
import type { Observation } from '../transition/observation.js';
import { cancellationOf, countFailure, describeResult, judgeResult } from '../transition/result.js';
import { isOfConnection } from '../transition/running.js';
import type { Transitions } from '../transition/transitions.js';
import type { DcHost } from './host.js';
import type { ReprobeRecords } from './reprobe-records.js';

interface TransitionControl {
  readonly term: string;
  readonly transitions: Transitions;
  abort(reason: string, path?: string): void;
  recalculate(reason: string, path?: string, completion?: CompletionAction): void;
}

export const connects = (action: GraphAction): boolean => action.task === 'start' && isOfConnection(action);

/** Reacts to changes of the CIB: confirms actions, counts failures and aborts transitions. */
export class CibObserver {
  constructor(
    private readonly dc: TransitionControl,
    private readonly host: DcHost,
    private readonly reprobes: ReprobeRecords,
  ) {}

  handle(observation: Observation): void {
    switch (observation.kind) {
      case 'changed':
        this.dc.abort(observation.reason, observation.path);
        return;
      case 'removed':
        this.handleRemoval(observation);
        return;
      case 'result':
        this.handleResult(observation.entry, observation.node);
        return;
      case 'refreshed':
        for (const { entry, node } of observation.results) this.handleResult(entry, node);
        return;
      case 'forgotten':
        this.handleErasure(observation);
    }
  }

  /**
   * A CIB that replaces this one may bring the result of a running action. The nodes rewrite their histories then, but
   * an entry that stays the same is in no later diff. Its other entries were counted before, or by another DC.
   */
  handleReplacement(observation: Observation): void {
    const { transitions, term } = this.dc;
    const results = observation.kind === 'refreshed' ? observation.results : [];
    for (const { entry, node } of observation.kind === 'result' ? [observation] : results)
      if (judgeResult(entry, node, transitions, term)?.ends) this.handleResult(entry, node);
  }

  private handleErasure({ entry, node, path }: Extract<Observation, { kind: 'forgotten' }>): void {
    const { dc } = this;
    const cancellation = cancellationOf(dc.transitions, entry, node);
    const failed = resourceOfFailureId(entry);
    if (cancellation) cancellation.execution.confirm(cancellation.action.id, true);
    // A node erases an outdated failure as it begins an action. An abort would change the order of the remaining ones.
    else if (failed && dc.transitions.running.of(failed, node).length > 0)
      dc.recalculate('Resource operation removal', path, 'recheck');
    else dc.abort('Resource operation removal', path);
  }

  private handleRemoval({ node, reason, path }: Extract<Observation, { kind: 'removed' }>): void {
    const { dc } = this;
    // An expected removal does not abort the transition, but the removed state may have blocked a start.
    if (dc.transitions.recent.some((execution) => execution.takesDown(node))) dc.recalculate(reason, path, 'recheck');
    else dc.abort(reason, path);
  }

  private handleResult(entry: Element, node: string): void {
    const verdict = judgeResult(entry, node, this.dc.transitions, this.dc.term);
    if (!verdict) return;
    const { ends, abort, failure } = verdict;
    if (ends?.execution.confirm(ends.action.id, ends.succeeded)) {
      ends.execution.interlock.ended(ends.action, ends.succeeded, verdict.exit);
      // The node records such a probe only if it replaces the history.
      if (this.reprobes.actionEnded(ends.action)) this.dc.abort('Resource state replaced');
    }
    const name = this.host.nodes.get(Number(node))?.name ?? node;
    if (failure) {
      const updates = countFailure(failure, name, this.host.time(), this.dc.transitions.latest?.graph);
      this.host.emit({ kind: 'attributes', updates });
    }
    // A resync repeats every entry of a node's history.
    if (ends || entry.get('crm-debug-origin') !== 'build_active_RAs')
      this.host.log(verdict.exit === verdict.expected ? 'info' : 'notice', describeResult(entry, name, verdict));
    if (abort) this.dc.abort(abort);
    else if (ends && !ends.succeeded) this.dc.abort('Event failed');
    // Resources are probed on a guest node only once it is connected.
    else if (ends && connects(ends.action)) this.dc.recalculate('Remote node integrated');
  }
}
