import type { Element } from '../../cib/xml/element.js';
import type { SetupContext } from '../hosts/context.js';

/** The dependencies of report collection. */
export interface ReportContext extends SetupContext {
  /** Reports progress and warnings. */
  say(level: 'warning' | 'info', text: string): void;
  /** The directory of the stored CIB, which is read if the cluster is down. */
  readonly cibDirectory: string;
  /** The directory of the saved scheduler inputs. */
  readonly inputDirectory: string;
  /** The user who needs write access to both directories. */
  readonly daemonUser: string;
  /** SSH to other nodes is disabled. */
  readonly alone: boolean;
  /** Formats a CIB's configuration in crm syntax. */
  show(cib: Element): string;
}
