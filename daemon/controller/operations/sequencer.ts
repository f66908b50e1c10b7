import type { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ControllerEffect, Emit } from '../effects.js';
import { HistoryBatch } from './batch.js';
import { addHistory } from './cib-requests.js';
import type { OperationEvent, UnrecordedResult } from './effects.js';
import type { NodeOperations } from './operations.js';
import { activates, WriteAhead } from './write-ahead.js';

/** Provides ids and timestamps for one controller's CIB writes. */
export interface WriteContext {
  nextId(): number;
  monotonic(): number;
}

/** Turns the effects of a cluster or remote node's operations into CIB writes and executor requests, in a safe order. */
export class OperationSequencer {
  /** Answers that wait for a CIB write, by its id. */
  private readonly answers = new Map<number, UnrecordedResult>();
  private readonly writeAhead = new WriteAhead();
  readonly batch = new HistoryBatch(
    (resources) => this.write(resources),
    () => this.writes.monotonic(),
  );

  constructor(
    readonly operations: NodeOperations,
    private readonly emit: Emit,
    /** Receives the results that leave no history entry. */
    private readonly answer: (answer: UnrecordedResult) => void,
    private readonly writes: WriteContext,
  ) {}

  step(event: OperationEvent): void {
    // A lost connection fails all actions, including held ones.
    if (event.kind === 'disconnected') this.perform(this.writeAhead.clear().filter(({ kind }) => kind !== 'execute'));
    for (const effect of this.operations.step(event)) {
      if (effect.kind === 'answer') this.answer(effect.answer);
      else if (effect.kind === 'execute' || effect.kind === 'cancel' || effect.kind === 'forget')
        this.perform(this.writeAhead.add(effect));
      else if (effect.kind === 'record' && effect.isAwaited) this.writeAhead.awaitWrite(this.write([effect.resource]));
      else if (effect.kind === 'record') {
        this.batch.add(effect.resource);
        if (effect.isUrgent) this.batch.flush();
      } else if (effect.kind === 'migration-obsolete') this.emit({ kind: 'send', message: effect });
      else if (effect.kind === 'erase') {
        const id = this.writes.nextId();
        if (effect.answer) this.answers.set(id, effect.answer);
        this.emit({ kind: 'write', request: { operation: 'delete', xpath: effect.xpath }, id });
      } else this.emit(effect satisfies ControllerEffect);
    }
  }

  /** @returns the id of the write */
  private write(resources: readonly Element[]): number {
    const id = this.writes.nextId();
    this.emit({ kind: 'write', request: addHistory(this.operations.history.stateOf(resources)), id });
    return id;
  }

  private perform(effects: readonly ControllerEffect[]): void {
    for (const effect of effects) this.emit(effect);
  }

  /** Cancel the held actions whose pending entries may reach only this node's partition. */
  withdrawHeld(): void {
    for (const effect of this.writeAhead.clear())
      if (effect.kind === 'execute' && activates(effect.action))
        this.step({ kind: 'withdrawn', action: effect.action, reason: 'it could not be recorded in the CIB' });
      else this.emit(effect);
  }

  written(id: number, error: CibError | undefined): void {
    if (error) this.withdrawHeld();
    else this.perform(this.writeAhead.written(id));
    const answer = this.answers.get(id);
    if (!answer) return;
    this.answers.delete(id);
    this.answer(error ? { ...answer, refused: error.message } : answer);
  }
}
