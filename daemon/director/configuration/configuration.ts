/** Parses and validates ldirectord.cf, resolves its names and applies the defaults. */
import { CibError } from '../../../cib/result/error.js';
import { portOf } from '../../../lib/ipvs/commands.js';
import type { Names } from '../../../lib/ipvs/names.js';
import {
  isWholeMask,
  type RealServer,
  type ServiceId,
  serviceKey,
  type VirtualServer,
  validateService,
} from '../../../lib/ipvs/table.js';
import type { Check } from './check.js';
import { checkOf } from './check.js';
import { GLOBAL, OBSOLETE, type ParsedValues, type Phase, SERVICE_PORTS, SHARED, VIRTUAL } from './directives.js';
import { type Line, readSections, type Section } from './lines.js';
import { patternOf } from './pattern.js';
import { readFallback, readRealServers, readVirtual } from './servers.js';

/** A real server and its health check. */
export interface CheckedServer {
  readonly server: RealServer;
  readonly check: Check;
}

/** Email alert settings. */
export interface Alerts {
  readonly to: string;
  readonly from: string | undefined;
  /** The SMTP server; `sendmail` is used if absent. */
  readonly smtp: string | undefined;
  /** Milliseconds between repeated alerts for a failed server; 0 for a single alert. */
  readonly again: number;
  readonly during: readonly Phase[];
}

export interface ServiceConfiguration {
  /** The virtual server, with an empty list of real servers. */
  readonly virtual: VirtualServer;
  /** `servicename`, shown in alerts. */
  readonly title: string | undefined;
  readonly comment: string | undefined;
  readonly servers: readonly CheckedServer[];
  /** Receives the connections when all real servers are down. */
  readonly fallback: RealServer | undefined;
  readonly fallbackCommand: string | undefined;
  /** Milliseconds between checks. */
  readonly interval: number;
  /** The number of consecutive failed checks that mark a server as down. */
  readonly failures: number;
  /** Servers that fail stay, with weight 0, so that they keep their connections. */
  readonly quiescent: boolean;
  /** Whether the service is removed when the director stops. */
  readonly cleanStop: boolean;
  readonly alerts: Alerts | undefined;
  readonly monitorFile: string | undefined;
}

export interface Configuration {
  readonly services: readonly ServiceConfiguration[];
  readonly reloads: boolean;
  /** Called with the configuration's name when the file has changed. */
  readonly callback: string | undefined;
  /** A file path or a syslog facility. */
  readonly log: string;
  readonly supervised: boolean;
  /** A directory whose file names are the servers in maintenance. */
  readonly maintenance: string | undefined;
  /** Other configurations that start and stop with this one. */
  readonly others: readonly string[];
  /** Warnings about deprecated directives. */
  readonly warnings: readonly string[];
}

const SECOND = 1000;
const DEFAULT = {
  interval: 10,
  connect: 5,
  negotiate: 30,
  failures: 1,
  attempts: 1,
  log: '/var/log/ldirectord.log',
  scheduler: 'wrr',
  command: '/bin/true',
} as const;

type Shared = ParsedValues<typeof SHARED>;
type Global = ParsedValues<typeof GLOBAL> & Shared;
type PerService = ParsedValues<typeof VIRTUAL> & Shared;

/** Collects all errors of a file. */
class Problems {
  private readonly found: CibError[] = [];

  /** @returns undefined if `read` throws, after recording the error */
  async at<Value>(line: Line, read: () => Value | Promise<Value>): Promise<Value | undefined> {
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.found.push(new CibError('EINVAL', `${line.name}: ${error.message}`, { line: line.number }));
      return undefined;
    }
  }

  /** @throws CibError with all errors, sorted by line */
  raise(): void {
    const [first, ...others] = this.found.toSorted((a, b) => (a.place.line ?? 0) - (b.place.line ?? 0));
    if (!first) return;
    const details = others.map(({ place, message }) => `line ${place.line}: ${message}`);
    throw new CibError('EINVAL', first.message, first.place, details);
  }
}

/** @throws CibError `EINVAL` for the first invalid line, with the others in its details */
export async function readConfiguration(text: string, names: Names): Promise<Configuration> {
  const problems = new Problems();
  const sections = readSections(text);
  const global: Global = await readValues(sections.global, { ...SHARED, ...GLOBAL }, problems);
  const fallbacks = sections.global.filter(({ name }) => FALLBACK.test(name));
  const services: ServiceConfiguration[] = [];
  const seen = new Set<string>();
  for (const section of sections.virtual) {
    const service = await problems.at(section.virtual, () => readService(section, global, fallbacks, names, problems));
    if (service === undefined) continue;
    const key = serviceKey(service.virtual);
    if (seen.has(key)) await problems.at(section.virtual, () => fail('duplicate virtual server'));
    seen.add(key);
    services.push(service);
  }
  problems.raise();
  return {
    services,
    reloads: global.autoreload ?? false,
    callback: global.callback,
    log: global.logfile ?? DEFAULT.log,
    supervised: global.supervised ?? false,
    maintenance: global.maintenancedir,
    others: sections.global
      .filter(({ name }) => name === 'execute')
      .map(({ value }) => value.replace(/^"(.*)"$/, '$1')),
    warnings: sections.global.concat(sections.virtual.flatMap(({ lines }) => lines)).flatMap(warningsFor),
  };
}

const FALLBACK = /^fallback6?$/;

const warningsFor = ({ name, number }: Line): string[] =>
  name === 'checkcount'
    ? [`line ${number}: checkcount applies to ping checks only; use failurecount for other checks`]
    : [];

function fail(message: string): never {
  throw new CibError('EINVAL', message);
}

/** Parse the values of directives, except `real` and `fallback`, which are parsed separately. */
async function readValues<Readers extends Readonly<Record<string, (given: string) => unknown>>>(
  lines: readonly Line[],
  readers: Readers,
  problems: Problems,
): Promise<ParsedValues<Readers>> {
  const values: Record<string, unknown> = {};
  for (const line of lines) {
    const { name, value } = line;
    if (/^(?:real|fallback)6?$/.test(name) && ('request' in readers || FALLBACK.test(name))) continue;
    const reader = Object.hasOwn(readers, name) ? readers[name] : undefined;
    const read = await problems.at(line, () => (reader ?? fail(reasonFor(name)))(value));
    if (read !== undefined) values[name] = read;
  }
  return values as ParsedValues<Readers>;
}

function reasonFor(name: string): string {
  if (Object.hasOwn(OBSOLETE, name)) return `is obsolete: use ${OBSOLETE[name]}`;
  if (Object.hasOwn(VIRTUAL, name) || /^real6?$/.test(name))
    return 'is a virtual server directive: indent it under a virtual server';
  if (Object.hasOwn(GLOBAL, name))
    return 'is a global directive: put it before the virtual servers, without indentation';
  return 'unknown directive';
}

async function readService(
  { virtual, lines }: Section,
  global: Global,
  fallbacks: readonly Line[],
  names: Names,
  problems: Problems,
): Promise<ServiceConfiguration> {
  const own: PerService = await readValues(lines, { ...SHARED, ...VIRTUAL }, problems);
  const id = await readVirtual(virtual, own.protocol, names);
  const common = checkSettings(id, own, global);
  for (const line of lines.filter(({ name }) => name === 'receive'))
    await problems.at(line, () => patternOf(own.receive));
  const service = { ...id, ...settingsOf(own, id), servers: [] };
  await problems.at(virtual, () => validateService(service));
  const defaultPort = (id.protocol !== 'fwm' && id.port) || SERVICE_PORTS[common.service];
  const servers: CheckedServer[] = [];
  for (const line of lines.filter(({ name }) => /^real6?$/.test(name))) {
    const read = await problems.at(line, () => readRealServers(line, id, names));
    for (const { port, request, receive, ...server } of read ?? []) {
      const settings = { ...common, ...(request !== undefined && { request, receive }) };
      const at = { address: server.address, port: own.checkport ?? (port || defaultPort) };
      const check = await problems.at(line, () => checkOf(settings, at, id, port));
      if (check) servers.push({ server: { ...server, port: portOf(id, server.forwarding, port) }, check });
    }
  }
  const chosen = lines.findLast(({ name }) => FALLBACK.test(name));
  const inherited = fallbacks.findLast(({ name }) => name.endsWith('6') === (id.family === 6));
  const line = chosen ?? inherited;
  const setting = <Name extends keyof Shared>(name: Name): Shared[Name] => own[name] ?? global[name];
  return {
    virtual: service,
    title: own.servicename,
    comment: own.comment,
    servers,
    fallback: line && (await problems.at(line, () => readFallback(line, id, names))),
    fallbackCommand: setting('fallbackcommand'),
    interval: (setting('checkinterval') ?? DEFAULT.interval) * SECOND,
    failures: setting('failurecount') ?? DEFAULT.failures,
    quiescent: setting('quiescent') ?? false,
    cleanStop: setting('cleanstop') ?? true,
    alerts: alertsOf(own, global),
    monitorFile: own.monitorfile,
  };
}

const settingsOf = (
  own: PerService,
  { protocol }: ServiceId,
): Pick<VirtualServer, 'scheduler' | 'persistent' | 'netmask' | 'flags' | 'onePacket'> => ({
  scheduler: own.scheduler ?? DEFAULT.scheduler,
  ...(own.persistent && { persistent: own.persistent }),
  ...(own.persistent && own.netmask && !isWholeMask(own.netmask) && { netmask: own.netmask }),
  ...(own.schedflags !== undefined && { flags: own.schedflags }),
  ...(own.ops && protocol === 'udp' && { onePacket: true }),
});

/** The check settings that a service's servers share. Each of the two timeouts defaults to the other. */
function checkSettings(id: ServiceId, own: PerService, global: Global): Omit<Check, 'address' | 'port' | 'arguments'> {
  const { checktimeout, negotiatetimeout } = own;
  const serviceOfPort = Object.entries(SERVICE_PORTS).find(([, port]) => port !== 0 && port === id.port)?.[0];
  const given = serviceOfPort as keyof typeof SERVICE_PORTS | undefined;
  const type = own.checktype ?? 'negotiate';
  return {
    type: typeof type === 'number' ? 'negotiate' : type,
    connects: typeof type === 'number' ? type : 0,
    service: own.service ?? (id.protocol === 'fwm' ? 'none' : (given ?? 'none')),
    transport: transportOf(id, own),
    connectTime:
      SECOND * (checktimeout ?? negotiatetimeout ?? global.checktimeout ?? global.negotiatetimeout ?? DEFAULT.connect),
    negotiateTime:
      SECOND *
      (negotiatetimeout ?? checktimeout ?? global.negotiatetimeout ?? global.checktimeout ?? DEFAULT.negotiate),
    attempts: own.checkcount ?? global.checkcount ?? DEFAULT.attempts,
    request: own.request ?? '',
    receive: own.receive ?? '',
    method: own.httpmethod === 'head' ? 'HEAD' : 'GET',
    virtualHost: own.virtualhost,
    login: own.login ?? '',
    password: own.passwd ?? '',
    database: own.database ?? '',
    secret: own.secret ?? '',
    command: own.checkcommand ?? DEFAULT.command,
  };
}

/** Checks use the virtual server's transport, unless `service` overrides it. A firewall mark implies none. */
function transportOf({ protocol }: ServiceId, { service, checktype }: PerService): Check['transport'] {
  if (service === 'tcp' || service === 'udp') return service;
  const isLookup = protocol === 'fwm' && service === 'dns' && checktype !== 'connect';
  return protocol === 'udp' || isLookup ? 'udp' : 'tcp';
}

function alertsOf(own: PerService, global: Global): Alerts | undefined {
  const to = own.emailalert ?? global.emailalert;
  if (to === undefined) return undefined;
  return {
    to,
    from: global.emailalertfrom,
    smtp: own.smtp ?? global.smtp,
    again: (own.emailalertfreq ?? global.emailalertfreq ?? 0) * SECOND,
    during: own.emailalertstatus ?? global.emailalertstatus ?? ['starting', 'running', 'stopping', 'reloading'],
  };
}
