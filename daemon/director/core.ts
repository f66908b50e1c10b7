/**
 * The director's state machine. It turns configurations and check results into table changes, checks, alerts and log
 * messages.
 */

import {
  changesBetween,
  changeTable,
  type RealServer,
  serverKey,
  serviceKey,
  serviceName,
  type Table,
  type TableChange,
  type VirtualServer,
} from '../../lib/ipvs/table.js';
import type { Machine, Tick } from '../../lib/os/machine.js';
import type { Check } from './configuration/check.js';
import type { CheckedServer, Configuration, ServiceConfiguration } from './configuration/configuration.js';
import type { Phase } from './configuration/directives.js';

export interface CheckResult {
  readonly up: boolean;
  /** The server's response, or the error. */
  readonly text?: string;
  /** The server is in maintenance, and is removed regardless of `failurecount`. */
  readonly withdrawn?: boolean;
}

export type DirectorEvent =
  /** The configuration was loaded or reloaded; `table` is the kernel's. */
  | { readonly kind: 'configured'; readonly configuration: Configuration; readonly table: Table }
  | { readonly kind: 'checked'; readonly id: string; readonly result: CheckResult }
  /** An update failed; this is the kernel's actual table. */
  | { readonly kind: 'table'; readonly table: Table }
  /** The result of `inspect`. Services that were removed externally, as by a starting firewall, are recreated. */
  | { readonly kind: 'inspected'; readonly table: Table }
  | { readonly kind: 'stop' };

export type DirectorEffect =
  | { readonly kind: 'apply'; readonly changes: readonly TableChange[] }
  /** Run a health check. A `checked` event always follows. */
  | { readonly kind: 'check'; readonly id: string; readonly check: Check; readonly negotiate: boolean }
  | { readonly kind: 'log'; readonly text: string }
  | { readonly kind: 'alert'; readonly service: ServiceConfiguration; readonly subject: string }
  | { readonly kind: 'monitor'; readonly file: string; readonly server: string; readonly result: CheckResult }
  | { readonly kind: 'command'; readonly command: string; readonly arguments: readonly string[] }
  /** See whether the configuration has changed. */
  | { readonly kind: 'poll' }
  /** Read the kernel's table; the answer comes as `inspected`. */
  | { readonly kind: 'inspect' }
  | { readonly kind: 'exit' };

/** A check, shared by all the targets that configure it. */
interface ScheduledCheck {
  readonly check: Check;
  readonly targets: readonly Target[];
  readonly interval: number;
  running: boolean;
  due: number;
  /** Connect checks since the last negotiate check. */
  connects: number;
}

/** A server in one of its services. */
interface Target {
  readonly service: ServiceConfiguration;
  readonly server: RealServer;
  readonly health: Health;
}

interface Health {
  up: boolean;
  /** Consecutive failed checks. */
  failures: number;
  /** When the next repeated alert is due. */
  reminder?: number;
  since?: number;
}

/** The interval for polling the configuration file, if it has no services. */
const DEFAULT_POLL_INTERVAL_MS = 10_000;
/** The interval for reading the kernel's table. */
const INSPECTION_INTERVAL_MS = 10_000;

export class Director implements Machine<DirectorEvent, DirectorEffect> {
  private configuration: Configuration | undefined;
  /** The kernel's table. */
  private table: Table = [];
  private phase: Phase = 'starting';
  private checks = new Map<string, ScheduledCheck>();
  /** By service and server. */
  private health = new Map<string, Health>();
  /** By service, the last action passed to its `fallbackcommand`. */
  private readonly fallbackActions = new Map<string, 'start' | 'stop'>();
  private nextPoll = Number.POSITIVE_INFINITY;
  private nextInspection = Number.POSITIVE_INFINITY;
  /** No check or reminder is due earlier. This avoids scanning all servers for each result. */
  private nextDue = Number.POSITIVE_INFINITY;
  private effects: DirectorEffect[] = [];

  get deadline(): number | undefined {
    return this.configuration && Math.min(this.nextPoll, this.nextDue);
  }

  step(event: DirectorEvent | Tick, now: number): readonly DirectorEffect[] {
    if (this.phase === 'stopping') return [];
    this.effects = [];
    switch (event.kind) {
      case 'configured':
        this.configure(event.configuration, event.table, now);
        break;
      case 'checked':
        this.handleResult(event.id, event.result, now);
        break;
      case 'table':
        // The next poll retries
        this.table = event.table;
        break;
      case 'inspected':
        this.restore(event.table);
        break;
      case 'stop':
        this.stop();
        break;
      case 'tick':
        this.poll(now);
    }
    if (now >= this.nextDue) {
      this.nextDue = Number.POSITIVE_INFINITY;
      this.startDueChecks(now);
      this.remind(now);
    }
    return this.effects;
  }

  private configure(configuration: Configuration, table: Table, now: number): void {
    const old = this.configuration;
    this.phase = old ? 'reloading' : 'starting';
    const kept = new Set(configuration.services.map(({ virtual }) => serviceKey(virtual)));
    this.table = table;
    const gone = old?.services.filter(({ virtual }) => !kept.has(serviceKey(virtual))) ?? [];
    this.remove(gone, 'start');
    this.configuration = configuration;
    const before = this.health;
    this.health = new Map();
    this.checks = new Map();
    for (const service of configuration.services)
      for (const one of service.servers) {
        if (one.check.type === 'off') continue;
        const key = healthKey(service, one.server);
        const health = this.health.get(key) ?? before.get(key) ?? { up: this.isServing(service, one), failures: 0 };
        this.health.set(key, health);
        this.schedule(one.check, { service, server: one.server, health }, now);
      }
    for (const service of configuration.services) this.reconcile(service);
    this.nextPoll = now + this.pollInterval;
    this.nextInspection = now + INSPECTION_INTERVAL_MS;
    this.nextDue = now;
  }

  /** Whether the server already receives connections. If so, it keeps them until a check fails. */
  private isServing({ virtual, fallback }: ServiceConfiguration, { server, check }: CheckedServer): boolean {
    if (check.type === 'on' && this.configuration?.maintenance === undefined) return true;
    const key = serverKey(server);
    const installed = this.table.find((service) => serviceKey(service) === serviceKey(virtual));
    const found = installed?.servers.find((one) => serverKey(one) === key);
    return found !== undefined && found.weight > 0 && (!fallback || serverKey(fallback) !== key);
  }

  private schedule(check: Check, target: Target, now: number): void {
    const id = JSON.stringify(check);
    const targets = [...(this.checks.get(id)?.targets ?? []), target];
    const interval = Math.min(...targets.map(({ service }) => service.interval));
    this.checks.set(id, { check, targets, interval, running: false, due: now, connects: check.connects });
  }

  private get pollInterval(): number {
    const intervals = this.configuration?.services.map(({ interval }) => interval) ?? [];
    return intervals.length === 0 ? DEFAULT_POLL_INTERVAL_MS : Math.min(...intervals);
  }

  private poll(now: number): void {
    if (now < this.nextPoll) return;
    this.nextPoll = now + this.pollInterval;
    this.effects.push({ kind: 'poll' });
    for (const service of this.configuration?.services ?? []) this.reconcile(service);
    if (now < this.nextInspection) return;
    this.nextInspection = now + INSPECTION_INTERVAL_MS;
    this.effects.push({ kind: 'inspect' });
  }

  /** Recreate only missing services, so that manually set weights are preserved. */
  private restore(found: Table): void {
    const installed = new Set(found.map(serviceKey));
    this.table = this.table.filter((service) => installed.has(serviceKey(service)));
    for (const service of this.configuration?.services ?? []) this.reconcile(service);
  }

  private wakeAt(time = Number.POSITIVE_INFINITY): void {
    this.nextDue = Math.min(this.nextDue, time);
  }

  private startDueChecks(now: number): void {
    for (const [id, scheduled] of this.checks) {
      if (scheduled.due > now) this.wakeAt(scheduled.due);
      if (scheduled.running || scheduled.due > now) continue;
      scheduled.running = true;
      scheduled.due = now + scheduled.interval;
      const { check, connects } = scheduled;
      const negotiate = check.type === 'negotiate' && connects >= check.connects;
      this.effects.push({ kind: 'check', id, check, negotiate });
    }
  }

  private handleResult(id: string, result: CheckResult, now: number): void {
    const scheduled = this.checks.get(id);
    // A reload has removed the check
    if (!scheduled) return;
    scheduled.running = false;
    this.wakeAt(scheduled.due);
    const { check, connects } = scheduled;
    if (check.connects > 0) {
      const negotiated = connects >= check.connects;
      scheduled.connects = result.up ? (negotiated ? 0 : connects + 1) : check.connects;
    }
    this.phase = 'running';
    for (const target of scheduled.targets) {
      const { service, server, health } = target;
      const wasUp = health.up;
      this.updateHealth(target, result, now);
      if (service.monitorFile !== undefined)
        this.effects.push({ kind: 'monitor', file: service.monitorFile, server: describe(check, server), result });
      if (health.up !== wasUp) this.reconcile(service);
    }
  }

  private updateHealth({ service, server, health }: Target, result: CheckResult, now: number): void {
    const name = `${serverKey(server)} (${service.virtual.protocol}:${serviceName(service.virtual)})`;
    if (result.up) {
      if (health.up && health.failures > 0) this.log(`Resetting soft failure count: ${name}`);
      health.up = true;
      health.failures = 0;
      delete health.reminder;
      return;
    }
    health.failures++;
    // Log the reason even if the server has never been up
    if (health.failures === 1) this.log(`Check failed for real server: ${name}: ${result.text ?? 'no answer'}`);
    else if (!health.up) return;
    if (health.up && !result.withdrawn && health.failures < service.failures) {
      this.log(`Soft failure real server: ${name} failure ${health.failures}/${service.failures}`);
      return;
    }
    health.up = false;
    health.since = now;
    if (service.alerts?.again) health.reminder = now + service.alerts.again;
    this.wakeAt(health.reminder);
  }

  private remind(now: number): void {
    for (const { targets } of this.checks.values())
      for (const { service, server, health } of targets) {
        if (health.reminder !== undefined && health.reminder <= now) {
          health.reminder = now + (service.alerts?.again || Number.POSITIVE_INFINITY);
          const seconds = Math.round((now - (health.since ?? now)) / 1000);
          this.alert(service, `Inaccessible real server: ${serverLabel(service, server)} (for ${seconds} seconds)`);
        }
        this.wakeAt(health.reminder);
      }
  }

  /** Update a service's table entries to match the health of its servers. */
  private reconcile(service: ServiceConfiguration): void {
    const key = serviceKey(service.virtual);
    const healthy = service.servers.filter(({ server }) => this.health.get(healthKey(service, server))?.up);
    const wanted = desiredService(
      service,
      healthy.map(({ server }) => server),
    );
    const installed = this.table.filter((one) => serviceKey(one) === key);
    const changes = changesBetween(installed, [wanted]);
    if (changes.length > 0) {
      this.effects.push({ kind: 'apply', changes });
      this.table = changes.reduce(changeTable, this.table);
      for (const change of changes) this.reportChange(service, change);
    }
    this.runFallbackCommand(service, healthy.length === 0 ? 'start' : 'stop');
  }

  /** Run `fallbackcommand` when the last server fails, and when the first recovers. */
  private runFallbackCommand(service: ServiceConfiguration, action: 'start' | 'stop'): void {
    const key = serviceKey(service.virtual);
    if (service.fallbackCommand === undefined || this.fallbackActions.get(key) === action) return;
    this.fallbackActions.set(key, action);
    const { protocol } = service.virtual;
    const words = [action, serviceName(service.virtual), protocol];
    this.effects.push({ kind: 'command', command: service.fallbackCommand, arguments: words });
  }

  private reportChange(service: ServiceConfiguration, change: TableChange): void {
    const name = serviceName(service.virtual);
    if (change.kind === 'add-service') this.log(`Added virtual server: ${name}`);
    else if (change.kind === 'edit-service') this.log(`Changed virtual server: ${name}`);
    if (!('server' in change)) return;
    const isFallback = service.fallback !== undefined && serverKey(service.fallback) === serverKey(change.server);
    const subject = `${isFallback ? 'fallback' : 'real'} server: ${serverLabel(service, change.server)}`;
    const text =
      change.kind === 'delete-server'
        ? `Deleted ${subject}`
        : `${change.kind === 'add-server' ? 'Added' : change.server.weight === 0 ? 'Quiescent' : 'Restored'} ${subject} (Weight set to ${change.server.weight})`;
    this.log(text);
    this.alert(service, text);
  }

  private alert(service: ServiceConfiguration, subject: string): void {
    if (service.alerts?.during.includes(this.phase)) this.effects.push({ kind: 'alert', service, subject });
  }

  private remove(services: readonly ServiceConfiguration[], when: 'start' | 'stop'): void {
    const keys = new Set(services.map(({ virtual }) => serviceKey(virtual)));
    const installed = this.table.filter((service) => keys.has(serviceKey(service)));
    if (installed.length === 0) return;
    this.effects.push({ kind: 'apply', changes: changesBetween(installed, []) });
    this.table = this.table.filter((service) => !installed.includes(service));
    for (const service of installed) this.log(`Purged virtual server (${when}): ${serviceName(service)}`);
  }

  private stop(): void {
    this.phase = 'stopping';
    this.remove(this.configuration?.services.filter(({ cleanStop }) => cleanStop) ?? [], 'stop');
    this.checks.clear();
    this.configuration = undefined;
    this.effects.push({ kind: 'exit' });
  }

  private log(text: string): void {
    this.effects.push({ kind: 'log', text });
  }
}

const healthKey = ({ virtual }: ServiceConfiguration, server: RealServer): string =>
  `${serviceKey(virtual)} ${serverKey(server)}`;
const serverLabel = ({ virtual }: ServiceConfiguration, server: Pick<RealServer, 'address' | 'port'>): string =>
  `${serverKey(server)} (${serviceName(virtual)})`;

/** A server as monitor files name it. */
const describe = ({ type, service, transport, request, receive }: Check, server: RealServer): string =>
  [type, service, transport, server.address, server.port, server.weight, server.forwarding, request, receive]
    .join(' ')
    .trim();

/** Failed servers are removed, or get weight 0 if quiescent. The fallback is added when all have failed. */
function desiredService(service: ServiceConfiguration, healthy: readonly RealServer[]): VirtualServer {
  const servers = new Map<string, RealServer>();
  if (service.quiescent)
    for (const { server } of service.servers) servers.set(serverKey(server), { ...server, weight: 0 });
  for (const server of healthy) servers.set(serverKey(server), server);
  const { fallback } = service;
  if (healthy.length === 0 && fallback) servers.set(serverKey(fallback), fallback);
  return { ...service.virtual, servers: [...servers.values()] };
}
