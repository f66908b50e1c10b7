import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Process } from './process.js';
import type { Site } from './site.js';

/** For the result to reach the controller, and its request the executor. */
const DELIVERY_TIMEOUT_MS = 5000;

/** Each start and stop on a cluster node is reported by an alert, unless its controller or executor fails. */
export class AlertRules {
  constructor(
    private readonly site: Site,
    private readonly fail: (violation: string) => void,
  ) {}

  actionEnded(node: string, { resource, action }: ResourceAction): void {
    const { configuration, reality, timeline } = this.site;
    const machine = this.site.machineOf(node);
    if (configuration.alertMs === undefined || !machine?.controller || !/^(?:start|stop)$/.test(action)) return;
    const daemons = [machine.processes.get('controller'), machine.processes.get('executor')] as Process[];
    const earlier = reality.alerts.length;
    const isAbout = (alert: Readonly<Record<string, string>>) =>
      alert['CRM_alert_node'] === node && alert['CRM_alert_rsc'] === resource && alert['CRM_alert_task'] === action;
    timeline.after(configuration.alertMs + DELIVERY_TIMEOUT_MS, () => {
      if (daemons.some(({ hasFailed, hasHung }) => hasFailed || hasHung)) return;
      if (!reality.alerts.slice(earlier).some(isAbout))
        this.fail(`no alert for the ${action} of ${resource} on ${node}`);
    });
  }
}
