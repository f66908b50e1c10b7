import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { InstanceRules } from './instances.js';
import type { Site } from './site.js';
import { stallOf } from './timings.js';

/** For how long after the loss of a node a stop may still belong to a plan that counts on it. */
const DETECTION_MS = 8000;

/** After the last fault, a healthy resource may move, but not stop and start again on its node. */
export class RestartRules {
  /** Each attempt to connect to a remote node that is off plans a placement, and its failure another. */
  isConnectingInVain = false;
  private isHealthy = (_node: string, _resource: string): boolean => false;
  /** By `NODE BOOT RESOURCE`, when the stop of a healthy resource began. */
  private readonly stoppedAt = new Map<string, number>();
  /** By resource, both ends of a migration that has begun and not ended. */
  private readonly migrations = new Map<string, readonly string[]>();
  private readonly lost = new Set<string>();
  private redirectsUntil = 0;

  constructor(
    private readonly site: Site,
    private readonly instances: InstanceRules,
  ) {}

  forbid(isHealthy: (node: string, resource: string) => boolean): void {
    this.isHealthy = isHealthy;
    this.lost.clear();
    this.redirectsUntil = 0;
  }

  /** The loss of a second node can redirect a resource that has stopped for a move. */
  nodeLost(name: string): void {
    const { timeline, configuration } = this.site;
    if (this.lost.size > 0 && !this.lost.has(name))
      this.redirectsUntil = timeline.now + stallOf(configuration.timings) + DETECTION_MS;
    this.lost.add(name);
  }

  /** @returns the violation, if this action is one */
  checkAction(node: string, { resource, action, parameters }: ResourceAction): string | undefined {
    const { site, migrations } = this;
    const key = `${node} ${site.bootOf(node)} ${resource}`;
    // An interrupted migration to or from a remote node is stopped on both ends.
    const isInterrupted = migrations.get(resource)?.some((end) => site.remotes.has(end));
    if (action === 'migrate_to') migrations.set(resource, [node, parameters['CRM_meta_migrate_target'] ?? '']);
    if (action === 'migrate_from' || action === 'start') migrations.delete(resource);
    if (!this.isHealthy(node, resource) || this.instances.mayRestart(resource)) return undefined;
    if (action === 'stop' && site.reality.of(node).has(resource) && !isInterrupted)
      this.stoppedAt.set(key, site.timeline.now);
    const restarts = action === 'start' && (this.stoppedAt.get(key) ?? 0) > this.redirectsUntil;
    return restarts && !this.isConnectingInVain ? `healthy ${resource} restarts on ${node}` : undefined;
  }
}
