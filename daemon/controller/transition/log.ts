import type { LogEffect } from '../../../lib/os/logging/log.js';
import type { TransitionExecution } from './execution.js';

/** The maximum number of reasons logged for one transition. */
const MAX_REASONS = 5;

/** The log entries of transitions: why each was calculated, and how it ended. */
export class TransitionLog {
  private readonly reasons = new Set<string>();
  private input = '';

  constructor(private readonly term: string) {}

  /**
   * Records a reason for the next transition.
   * @param path XPath of the CIB change
   */
  addReason(reason: string, path = ''): void {
    const id = path.match(/(?<=@id=')[^']*/g)?.at(-1) ?? '';
    // A numeric node id would not help the reader.
    const subject = /^\d*$/.test(id) ? '' : `: ${id}`;
    if (this.reasons.size < MAX_REASONS) this.reasons.add(reason + subject);
  }

  private eventFields({ graph }: TransitionExecution) {
    const actions = graph.synapses.filter(({ action }) => action.kind !== 'pseudo').length;
    return { transition: graph.id, coordinator: this.term, actions };
  }

  /** @param input where the scheduler's input is saved */
  begin(execution: TransitionExecution, input = 'unknown'): LogEffect {
    const reasons = [...this.reasons];
    this.reasons.clear();
    this.input = input;
    const event = {
      kind: 'transition',
      ...this.eventFields(execution),
      input: input.replace(/.*\//, ''),
      reasons,
    } as const;
    return { kind: 'log', level: 'info', text: `Processing graph ${execution.graph.id} derived from ${input}`, event };
  }

  end(execution: TransitionExecution): LogEffect {
    const { isStuck, counts, abortReason: reason } = execution;
    const outcome = isStuck
      ? 'terminated'
      : counts.pending + counts.skipped + counts.incomplete > 0
        ? 'stopped'
        : 'complete';
    const event = { kind: 'transition-end', ...this.eventFields(execution), outcome, reason } as const;
    return { kind: 'log', level: isStuck ? 'warning' : 'notice', text: execution.describe(this.input), event };
  }
}
