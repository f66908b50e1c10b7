import type { Request } from '../../cib/operations/request.js';
import type { LiveDocument } from './document.js';
import type { Ordering } from './ordering.js';
import type { Writer } from './writer.js';

/** What the driver shares with those that do one of its jobs. */
export interface DriverParts {
  readonly document: LiveDocument;
  readonly ordering: Ordering;
  readonly writer: Writer;
  /** Submits a request of the daemon itself. */
  submit(request: Request): void;
}
