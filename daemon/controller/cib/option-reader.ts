import { configuredOptions } from '../../../cib/options/read.js';
import { selfFences, watchdogNodes } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { touches, touchesOptions } from '../../../lib/clients/cib/touches.js';
import type { Membership } from '../../../lib/clients/membership/membership.js';
import type { Log } from '../../../lib/os/logging/log.js';
import { FATAL } from '../../../lib/os/processes/panic.js';
import type { Clock } from '../../../lib/os/time/clock.js';
import { CONTROLLER_OPTIONS, type ControllerOptions } from '../options.js';

export interface OptionHost {
  readonly clock: Clock;
  readonly log: Log;
  readonly membership: Membership;
  readonly cib: LiveClient;
  /** This host's watchdog timeout in seconds (0 if unknown); undefined without a watchdog. */
  readonly watchdog?: number | undefined;
  exit(status: number): void;
}

/** Reads the cluster options, and exits if they rely on a watchdog that this node lacks. */
export class OptionReader {
  /** The watchdog is missing or too slow, so this node may run only if the watchdog device's host list excludes it. */
  private lacksWatchdog = false;

  /** @param apply must update `options` before it returns */
  constructor(
    private readonly host: OptionHost,
    private readonly options: ControllerOptions,
    private readonly apply: (values: ReadonlyMap<string, string>) => void,
  ) {}

  isAffectedBy(patch: Element): boolean {
    const mayNeedWatchdog = this.lacksWatchdog && touches(patch, ['configuration/resources']);
    return mayNeedWatchdog || touchesOptions(patch, CONTROLLER_OPTIONS);
  }

  async read(): Promise<void> {
    const { cib, clock, log, watchdog } = this.host;
    try {
      const { output } = await cib.call({ operation: 'query', section: 'crm_config' });
      const configuration = new Element('configuration', {}, output ? [output] : []);
      this.apply(configuredOptions(new Element('cib', {}, [configuration]), clock.now()));
      const problem = this.options.watchdogProblem(watchdog !== undefined, watchdog ?? 0);
      this.lacksWatchdog = problem !== undefined;
      if (problem !== undefined && (await this.mustSelfFence())) {
        log('error', `Shutting down: ${problem}`);
        this.host.exit(FATAL);
      }
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      log('warning', `Could not read cluster options: ${error.message}`);
    }
  }

  private async mustSelfFence(): Promise<boolean> {
    const { cib, membership } = this.host;
    const { output } = await cib.call({ operation: 'query', section: 'resources' });
    return selfFences(watchdogNodes(output), membership.self.name);
  }
}
