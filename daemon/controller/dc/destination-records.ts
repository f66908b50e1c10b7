import { changesRole } from '../../../cib/cluster/model/action.js';
import { DESTINATIONS, type Destination, destinationsXml } from '../../../cib/document/destinations.js';
import type { Request } from '../../../cib/operations/request.js';
import type { GraphAction, TransitionGraph } from '../transition/graph.js';
import type { Outbox } from './outbox.js';

/** Copies the destinations of the latest transition to the status section. See docs/design/destinations.md. */
export class DestinationRecords {
  /** Undefined if the status needs no further change. */
  private destinations: readonly Destination[] | undefined;
  private isWritten = false;

  constructor(private readonly outbox: Outbox) {}

  transitionBegan({ destinations }: TransitionGraph): void {
    this.destinations = destinations;
    this.isWritten = false;
  }

  /** Called before an action is ordered. */
  actionBegins({ task }: GraphAction): void {
    if (!this.destinations || this.isWritten || !changesRole(task)) return;
    this.isWritten = true;
    this.write(this.destinations);
  }

  becameIdle(): void {
    if (this.destinations) this.write(this.destinations.filter(({ waits }) => waits));
    this.destinations = undefined;
  }

  private write(destinations: readonly Destination[]): void {
    const requests: Request[] = [
      { operation: 'delete', xpath: `/cib/status/${DESTINATIONS}`, options: { multiple: true } },
    ];
    if (destinations.length > 0)
      requests.push({ operation: 'create', section: 'status', input: destinationsXml(destinations) });
    this.outbox.write(requests, 'optional');
  }
}
