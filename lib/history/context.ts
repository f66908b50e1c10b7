import type { Element } from '../../cib/xml/element.js';
import type { SetupContext } from '../hosts/context.js';

/** What collecting and reading reports needs of whoever asks for one. */
export interface ReportContext extends SetupContext {
  /** Tell of what went wrong, or is done, on the way. */
  say(level: 'warning' | 'info', text: string): void;
  /** Where the CIB is kept while the cluster is down. */
  readonly cibDirectory: string;
  /** Where saved inputs of transitions are. */
  readonly inputDirectory: string;
  /** Who has to be able to write there. */
  readonly daemonUser: string;
  /** Other nodes must not be asked. */
  readonly alone: boolean;
  /** The configuration in a CIB as people read it. */
  show(cib: Element): string;
}
