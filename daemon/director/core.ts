/**
 * Decides who takes connections: results of checks and configurations go in, changes of the kernel's
 * table, checks to be made and lines for the log come out.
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
  /** What the server said, or what went wrong. */
  readonly text?: string;
  /** Not to be used, however often a check has to fail. */
  readonly withdrawn?: boolean;
}

export type DirectorEvent =
  /** A configuration takes effect, the first or a changed one; `table` is the kernel's. */
  | { readonly kind: 'configured'; readonly configuration: Configuration; readonly table: Table }
  | { readonly kind: 'checked'; readonly id: string; readonly result: CheckResult }
  /** Changes could not be made: this is what the kernel holds. */
  | { readonly kind: 'table'; readonly table: Table }
  /** What an inspection found: services that somebody has removed, such as a firewall that starts, are made again. */
  | { readonly kind: 'inspected'; readonly table: Table }
  | { readonly kind: 'stop' };

export type DirectorEffect =
  | { readonly kind: 'apply'; readonly changes: readonly TableChange[] }
  /** Ask a server; the answer comes as `checked`, in any case. */
  | { readonly kind: 'check'; readonly id: string; readonly check: Check; readonly negotiate: boolean }
  | { readonly kind: 'log'; readonly text: string }
  | { readonly kind: 'alert'; readonly service: ServiceConfiguration; readonly subject: string }
  | { readonly kind: 'monitor'; readonly file: string; readonly server: string; readonly result: CheckResult }
  | { readonly kind: 'command'; readonly command: string; readonly arguments: readonly string[] }
  /** See whether the configuration has changed. */
  | { readonly kind: 'look' }
  /** Read the kernel's table; the answer comes as `inspected`. */
  | { readonly kind: 'inspect' }
  | { readonly kind: 'exit' };

/** One question, for all the servers that it is asked for. */
interface Question {
  readonly check: Check;
  readonly subjects: readonly Subject[];
  readonly interval: number;
  running: boolean;
  due: number;
  /** Connections since it was last negotiated. */
  connects: number;
}

/** A server in one of its services. */
interface Subject {
  readonly service: ServiceConfiguration;
  readonly server: RealServer;
  readonly health: Health;
}

interface Health {
  up: boolean;
  /** Checks in a row that failed. */
  failures: number;
  /** When it is said again that it is missing. */
  reminder?: number;
  since?: number;
}

/** Milliseconds between looks at the configuration where no server is checked. */
const LOOK_INTERVAL = 10_000;
/** Milliseconds between looks at the kernel's table. */
const INSPECTION_INTERVAL = 10_000;

export class Director implements Machine<DirectorEvent, DirectorEffect> {
  private configuration: Configuration | undefined;
  /** What the kernel holds. */
  private table: Table = [];
  private phase: Phase = 'starting';
  private questions = new Map<string, Question>();
  /** By service and server. */
  private health = new Map<string, Health>();
  /** What the commands of services without servers were told last. */
  private readonly commanded = new Map<string, 'start' | 'stop'>();
  private nextLook = Number.POSITIVE_INFINITY;
  private nextInspection = Number.POSITIVE_INFINITY;
  /** No check and no reminder is due before this; it spares each answer a look at all servers. */
  private nextDue = Number.POSITIVE_INFINITY;
  private effects: DirectorEffect[] = [];

  get deadline(): number | undefined {
    return this.configuration && Math.min(this.nextLook, this.nextDue);
  }

  step(event: DirectorEvent | Tick, now: number): readonly DirectorEffect[] {
    if (this.phase === 'stopping') return [];
    this.effects = [];
    switch (event.kind) {
      case 'configured':
        this.configure(event.configuration, event.table, now);
        break;
      case 'checked':
        this.judge(event.id, event.result, now);
        break;
      case 'table':
        // The next look tries again
        this.table = event.table;
        break;
      case 'inspected':
        this.restore(event.table);
        break;
      case 'stop':
        this.stop();
        break;
      case 'tick':
        this.look(now);
    }
    if (now >= this.nextDue) {
      this.nextDue = Number.POSITIVE_INFINITY;
      this.ask(now);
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
    this.questions = new Map();
    for (const service of configuration.services)
      for (const one of service.servers) {
        if (one.check.type === 'off') continue;
        const key = healthKey(service, one.server);
        const health = this.health.get(key) ?? before.get(key) ?? { up: this.isServing(service, one), failures: 0 };
        this.health.set(key, health);
        this.addQuestion(one.check, { service, server: one.server, health }, now);
      }
    for (const service of configuration.services) this.settle(service);
    this.nextLook = now + this.lookInterval;
    this.nextInspection = now + INSPECTION_INTERVAL;
    this.nextDue = now;
  }

  /** Whether the kernel sends it connections already: it goes on with them until a check fails. */
  private isServing({ virtual, fallback }: ServiceConfiguration, { server, check }: CheckedServer): boolean {
    if (check.type === 'on' && this.configuration?.maintenance === undefined) return true;
    const key = serverKey(server);
    const held = this.table.find((service) => serviceKey(service) === serviceKey(virtual));
    const found = held?.servers.find((one) => serverKey(one) === key);
    return found !== undefined && found.weight > 0 && (!fallback || serverKey(fallback) !== key);
  }

  private addQuestion(check: Check, subject: Subject, now: number): void {
    const id = JSON.stringify(check);
    const subjects = [...(this.questions.get(id)?.subjects ?? []), subject];
    const interval = Math.min(...subjects.map(({ service }) => service.interval));
    this.questions.set(id, { check, subjects, interval, running: false, due: now, connects: check.connects });
  }

  private get lookInterval(): number {
    const intervals = this.configuration?.services.map(({ interval }) => interval) ?? [];
    return intervals.length === 0 ? LOOK_INTERVAL : Math.min(...intervals);
  }

  private look(now: number): void {
    if (now < this.nextLook) return;
    this.nextLook = now + this.lookInterval;
    this.effects.push({ kind: 'look' });
    for (const service of this.configuration?.services ?? []) this.settle(service);
    if (now < this.nextInspection) return;
    this.nextInspection = now + INSPECTION_INTERVAL;
    this.effects.push({ kind: 'inspect' });
  }

  /** Only whole services: weights that somebody has set by hand stay. */
  private restore(found: Table): void {
    const held = new Set(found.map(serviceKey));
    this.table = this.table.filter((service) => held.has(serviceKey(service)));
    for (const service of this.configuration?.services ?? []) this.settle(service);
  }

  private wakeAt(time = Number.POSITIVE_INFINITY): void {
    this.nextDue = Math.min(this.nextDue, time);
  }

  /** Ask all that are due, side by side. */
  private ask(now: number): void {
    for (const [id, question] of this.questions) {
      if (question.due > now) this.wakeAt(question.due);
      if (question.running || question.due > now) continue;
      question.running = true;
      question.due = now + question.interval;
      const { check, connects } = question;
      const negotiate = check.type === 'negotiate' && connects >= check.connects;
      this.effects.push({ kind: 'check', id, check, negotiate });
    }
  }

  private judge(id: string, result: CheckResult, now: number): void {
    const question = this.questions.get(id);
    // It was asked for a configuration that has gone
    if (!question) return;
    question.running = false;
    this.wakeAt(question.due);
    const { check, connects } = question;
    if (check.connects > 0) {
      const negotiated = connects >= check.connects;
      question.connects = result.up ? (negotiated ? 0 : connects + 1) : check.connects;
    }
    this.phase = 'running';
    for (const subject of question.subjects) {
      const { service, server, health } = subject;
      const wasUp = health.up;
      this.note(subject, result, now);
      if (service.monitorFile !== undefined)
        this.effects.push({ kind: 'monitor', file: service.monitorFile, server: describe(check, server), result });
      if (health.up !== wasUp) this.settle(service);
    }
  }

  private note({ service, server, health }: Subject, result: CheckResult, now: number): void {
    const name = `${serverKey(server)} (${service.virtual.protocol}:${serviceName(service.virtual)})`;
    if (result.up) {
      if (health.up && health.failures > 0) this.log(`Resetting soft failure count: ${name}`);
      health.up = true;
      health.failures = 0;
      delete health.reminder;
      return;
    }
    health.failures++;
    // Also of a server that has never worked, people want to know why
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
    for (const { subjects } of this.questions.values())
      for (const { service, server, health } of subjects) {
        if (health.reminder !== undefined && health.reminder <= now) {
          health.reminder = now + (service.alerts?.again || Number.POSITIVE_INFINITY);
          const seconds = Math.round((now - (health.since ?? now)) / 1000);
          this.alert(service, `Inaccessible real server: ${placed(service, server)} (for ${seconds} seconds)`);
        }
        this.wakeAt(health.reminder);
      }
  }

  /** Make of a service what its servers' health asks for. */
  private settle(service: ServiceConfiguration): void {
    const key = serviceKey(service.virtual);
    const healthy = service.servers.filter(({ server }) => this.health.get(healthKey(service, server))?.up);
    const wanted = wantedServer(
      service,
      healthy.map(({ server }) => server),
    );
    const held = this.table.filter((one) => serviceKey(one) === key);
    const changes = changesBetween(held, [wanted]);
    if (changes.length > 0) {
      this.effects.push({ kind: 'apply', changes });
      this.table = changes.reduce(changeTable, this.table);
      for (const change of changes) this.tell(service, change);
    }
    this.command(service, healthy.length === 0 ? 'start' : 'stop');
  }

  /** The command of a service without servers is called when the last has gone, and when the first is back. */
  private command(service: ServiceConfiguration, order: 'start' | 'stop'): void {
    const key = serviceKey(service.virtual);
    if (service.fallbackCommand === undefined || this.commanded.get(key) === order) return;
    this.commanded.set(key, order);
    const { protocol } = service.virtual;
    const words = [order, serviceName(service.virtual), protocol];
    this.effects.push({ kind: 'command', command: service.fallbackCommand, arguments: words });
  }

  private tell(service: ServiceConfiguration, change: TableChange): void {
    const name = serviceName(service.virtual);
    if (change.kind === 'add-service') this.log(`Added virtual server: ${name}`);
    else if (change.kind === 'edit-service') this.log(`Changed virtual server: ${name}`);
    if (!('server' in change)) return;
    const isFallback = service.fallback !== undefined && serverKey(service.fallback) === serverKey(change.server);
    const subject = `${isFallback ? 'fallback' : 'real'} server: ${placed(service, change.server)}`;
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
    const held = this.table.filter((service) => keys.has(serviceKey(service)));
    if (held.length === 0) return;
    this.effects.push({ kind: 'apply', changes: changesBetween(held, []) });
    this.table = this.table.filter((service) => !held.includes(service));
    for (const service of held) this.log(`Purged virtual server (${when}): ${serviceName(service)}`);
  }

  private stop(): void {
    this.phase = 'stopping';
    this.remove(this.configuration?.services.filter(({ cleanStop }) => cleanStop) ?? [], 'stop');
    this.questions.clear();
    this.configuration = undefined;
    this.effects.push({ kind: 'exit' });
  }

  private log(text: string): void {
    this.effects.push({ kind: 'log', text });
  }
}

const healthKey = ({ virtual }: ServiceConfiguration, server: RealServer): string =>
  `${serviceKey(virtual)} ${serverKey(server)}`;
const placed = ({ virtual }: ServiceConfiguration, server: Pick<RealServer, 'address' | 'port'>): string =>
  `${serverKey(server)} (${serviceName(virtual)})`;

/** A server as monitor files name it. */
const describe = ({ type, service, transport, request, receive }: Check, server: RealServer): string =>
  [type, service, transport, server.address, server.port, server.weight, server.forwarding, request, receive]
    .join(' ')
    .trim();

/** Who fails stays without new connections, or goes; when all have failed, somebody else steps in. */
function wantedServer(service: ServiceConfiguration, healthy: readonly RealServer[]): VirtualServer {
  const servers = new Map<string, RealServer>();
  if (service.quiescent)
    for (const { server } of service.servers) servers.set(serverKey(server), { ...server, weight: 0 });
  for (const server of healthy) servers.set(serverKey(server), server);
  const { fallback } = service;
  if (healthy.length === 0 && fallback) servers.set(serverKey(fallback), fallback);
  return { ...service.virtual, servers: [...servers.values()] };
}
