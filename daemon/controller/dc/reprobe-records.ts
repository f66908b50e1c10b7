import {
  isEmptyRecord,
  REPROBES,
  type Reprobe,
  type ReprobeRecord,
  reprobesXml,
  withoutReprobes,
} from '../../../cib/document/reprobes.js';
import type { Request } from '../../../cib/operations/request.js';
import { reprobeIn } from '../operations/reprobes.js';
import type { GraphAction, TransitionGraph } from '../transition/graph.js';
import type { Transitions } from '../transition/transitions.js';
import type { Outbox } from './outbox.js';

/** The id of the record that the DC adds to a CIB which it has claimed again. */
const COPY_ID = 'reprobes-of-dc';

/**
 * Copies the scheduler's record of what is unmanaged to the status section, and removes the probes from it that have
 * ended. See docs/design/reprobes.md.
 */
export class ReprobeRecords {
  private record: ReprobeRecord | undefined;
  private ended: Reprobe[] = [];
  /** The CIB may lack the record, because it was replaced or a write has failed. */
  private mayBeLost = false;

  constructor(
    private readonly outbox: Outbox,
    private readonly transitions: Transitions,
  ) {}

  transitionBegan({ reprobes, changesReprobes }: TransitionGraph): void {
    this.record = reprobes;
    if (reprobes && changesReprobes) this.write(reprobes);
  }

  /**
   * Called when an action has a result, or is overdue.
   * @returns whether it was a probe of a resource with a history
   */
  actionEnded(action: GraphAction): boolean {
    const reprobe = reprobeIn(action);
    if (reprobe) this.ended.push(reprobe);
    return reprobe?.recorded !== undefined;
  }

  /** Called after every event. The probes of a transition share a write. All writes precede the next calculation. */
  reconcile(holdsClaim: boolean): void {
    if (holdsClaim && this.mayBeLost) this.restore();
    this.mayBeLost = !holdsClaim;
    if (!holdsClaim) return;
    const { current, running } = this.transitions;
    if (this.ended.length === 0 || (current && running.all.some(({ action }) => reprobeIn(action)))) return;
    const ended = this.ended.splice(0);
    if (!this.record) return;
    this.record = withoutReprobes(this.record, ended);
    this.write(this.record);
  }

  /** The CIB's own record stays, because it may come from another partition. The next transition unites the two. */
  private restore(): void {
    if (!this.record || isEmptyRecord(this.record)) return;
    this.outbox.write([
      { operation: 'delete', xpath: `/cib/status/${REPROBES}[@id='${COPY_ID}']`, options: { multiple: true } },
      { operation: 'create', section: 'status', input: reprobesXml(this.record).set('id', COPY_ID) },
    ]);
  }

  private write(record: ReprobeRecord): void {
    const requests: Request[] = [
      { operation: 'delete', xpath: `/cib/status/${REPROBES}`, options: { multiple: true } },
    ];
    if (!isEmptyRecord(record)) requests.push({ operation: 'create', section: 'status', input: reprobesXml(record) });
    this.outbox.write(requests);
  }
}
