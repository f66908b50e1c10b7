import { CONTAINER, GUEST } from './configuration.js';
import { INSTANCE } from './instances.js';
import type { LongAction } from './long-actions.js';
import type { Site } from './site.js';
import { OUTAGE_DEADLINE_MS, recoveryDelayOf } from './timings.js';

const POLL_INTERVAL_MS = 500;

/** The resources that `configuration.ts` orders, colocates or groups. */
const LINKED = [
  ['a', 'b'],
  ['u', 'x'],
];

/** A service that nothing ties to an action of minutes recovers within the usual bound. In doubt, it counts as tied. */
export class IndependenceRules {
  /** The services that have failed, and have not recovered yet. */
  readonly awaited = new Set<string>();

  constructor(
    private readonly site: Site,
    private readonly fail: (violation: string) => void,
  ) {}

  /** Whether a service may wait for one of these actions. */
  isTied(service: string, actions: readonly LongAction[]): boolean {
    const { options, fencing, nodeSettings } = this.site.configuration;
    const ownLimits = nodeSettings.map((settings) => settings['PCMK_node_action_limit']);
    const limits = [options['batch-limit'], options['node-action-limit'], ...ownLimits];
    const slots = Math.min(...limits.map((limit) => Number(limit) || Infinity));
    const linked = LINKED.find((ids) => ids.includes(service)) ?? [service];
    // Any service can be placed on the guest node, and any can need an unfencing.
    const isNeeded = ({ resource, node }: LongAction): boolean =>
      resource === CONTAINER ||
      (service === CONTAINER && node === GUEST) ||
      (resource === 'fence' && fencing === 'disk');
    return actions.length >= slots || actions.some((action) => linked.includes(action.resource) || isNeeded(action));
  }

  /** The nodes on which a service is started, or promoted if it can be. */
  placesOf(service: string): string[] {
    const { reality, configuration } = this.site;
    const role = configuration.promotable.includes(service) ? 'promoted' : 'started';
    return reality
      .places(service)
      .filter(
        (node) => reality.of(node).get(service) === role && reality.performing.get(`${node} ${service}`) !== 'start',
      );
  }

  /**
   * With `critical=false`, `a` does not move for the sake of `b`, which its first failure can ban from that node.
   * `x` cannot start while `u` has fewer instances than its `clone-min`.
   * @param base where `a` ran when the service failed
   */
  private staysStopped(service: string, base: readonly string[]): boolean {
    const { configuration, hosts, reality } = this.site;
    const instances = hosts.flatMap(({ name }) => [...reality.of(name).keys()]).filter((id) => INSTANCE.test(id));
    if (service === 'x' && instances.length < Number(configuration.instances?.['clone-min'] ?? 0)) return true;
    const { critical, 'migration-threshold': threshold } = configuration.resourceDefaults;
    const hasStayed = this.placesOf('a').some((node) => base.includes(node));
    return service === 'b' && critical === 'false' && threshold === 1 && hasStayed;
  }

  /** The service has just crashed or lost its node, and the cluster has no other fault. */
  serviceFailed(service: string): void {
    const { timeline, configuration, longActions } = this.site;
    const failedAt = timeline.now;
    const bound = OUTAGE_DEADLINE_MS + recoveryDelayOf(configuration.timings);
    const base = this.placesOf('a');
    const check = (): void => {
      const isDown = this.placesOf(service).length === 0;
      if (isDown && timeline.now < failedAt + bound) {
        timeline.after(POLL_INTERVAL_MS, check);
        return;
      }
      this.awaited.delete(service);
      const actions = longActions.begun.filter(({ endsAt }) => endsAt > failedAt);
      const names = actions.map(({ task, resource }) => `the ${task} of ${resource}`).join(' or ');
      if (isDown && !this.isTied(service, actions) && !this.staysStopped(service, base))
        this.fail(`${service} is still down, but is not tied to ${names}`);
    };
    this.awaited.add(service);
    check();
  }
}
