/**
 * Converts between table changes and `ipvsadm` command lines. The IPVS engine uses them to read and write the table;
 * the nftables engine stores them in rule comments, from which it reads the table back.
 */
import { isIP } from 'node:net';
import { CibError } from '../../cib/result/error.js';
import { type Args, parseArgs, UsageError } from '../os/arguments/parse.js';
import { CHANGE_OPTIONS } from './options.js';
import {
  canonical,
  endpoint,
  type Forwarding,
  isWholeMask,
  type RealServer,
  type ServiceId,
  serverKey,
  type Table,
  type TableChange,
  type VirtualServer,
} from './table.js';

type Option = keyof typeof CHANGE_OPTIONS;

export const CHANGES = [
  'add-service',
  'edit-service',
  'delete-service',
  'add-server',
  'edit-server',
  'delete-server',
] as const;
const PROTOCOLS = {
  'tcp-service': 'tcp',
  'udp-service': 'udp',
  'sctp-service': 'sctp',
  'fwmark-service': 'fwm',
} as const;
const FORWARDING = { gatewaying: 'gate', masquerading: 'masq', ipip: 'ipip' } as const;
const DEFAULTS = { scheduler: 'wlc', persistent: 360, weight: 1 } as const;

/** The `ipvsadm` arguments for a change. */
export function writeCommand(change: TableChange): string[] {
  const words = [`-${CHANGE_OPTIONS[change.kind].short}`, ...serviceWords(change.service)];
  if (change.kind === 'add-service' || change.kind === 'edit-service') words.push(...settingWords(change.service));
  if (change.kind === 'add-server' || change.kind === 'edit-server') words.push(...serverWords(change.server));
  if (change.kind === 'delete-server') words.push('-r', serverKey(change.server));
  return words;
}

export function serviceWords({ protocol, family, address, port }: ServiceId): string[] {
  const option = { tcp: '-t', udp: '-u', sctp: '--sctp-service', fwm: '-f' }[protocol];
  if (protocol === 'fwm') return [option, String(port), ...(family === 6 ? ['-6'] : [])];
  return [option, endpoint(address, port)];
}

const settingWords = ({ scheduler, persistent, netmask, flags, onePacket }: VirtualServer): string[] => [
  '-s',
  scheduler,
  ...(persistent === undefined ? [] : ['-p', String(persistent)]),
  ...(netmask === undefined ? [] : ['-M', netmask]),
  ...(onePacket ? ['-o'] : []),
  ...(flags === undefined ? [] : ['-b', flags]),
];

export function serverWords(server: RealServer): string[] {
  const { forwarding, weight, upper, lower } = server;
  const words = ['-r', serverKey(server), { gate: '-g', masq: '-m', ipip: '-i' }[forwarding], '-w', String(weight)];
  return upper || lower ? [...words, '-x', String(upper), '-y', String(lower)] : words;
}

/** The commands that recreate a table, as `ipvsadm -S -n` prints them. */
export const writeTable = (table: Table): string[][] =>
  table.flatMap((service) => [
    writeCommand({ kind: 'add-service', service }),
    ...service.servers.map((server) => writeCommand({ kind: 'add-server', service, server })),
  ]);

/**
 * Parse a command line.
 * @throws CibError `EINVAL`
 */
export const readCommand = (words: readonly string[]): TableChange => changeOf(readOptions(words));

/** @throws CibError `EINVAL` */
export function readOptions(words: readonly string[]): Args {
  try {
    return parseArgs(CHANGE_OPTIONS, words);
  } catch (error) {
    throw error instanceof UsageError ? invalid(error.message) : error;
  }
}

/**
 * @param args options with numeric addresses and ports
 * @throws CibError `EINVAL`
 */
export function changeOf(args: Args): TableChange {
  const [kind, another] = CHANGES.filter((name) => args.has(name));
  if (!kind || another) throw invalid('exactly one of -A, -E, -D, -a, -e and -d is expected');
  if (args.positional.length > 0) throw invalid(`unexpected argument ${args.positional[0]}`);
  const service = serviceOf(args);
  if (!service) throw invalid('a service is expected: -t, -u or -f');
  if (kind.endsWith('-service') && args.has('real-server'))
    throw invalid(`--${kind} does not take --real-server: use -a, -e or -d for a real server`);
  switch (kind) {
    case 'add-service':
    case 'edit-service':
      return { kind, service: { ...service, ...readSettings(args), servers: [] } };
    case 'delete-service':
      return { kind, service };
    case 'delete-server':
      return { kind, service, server: readServerName(args, service) };
    default:
      return { kind, service, server: readServer(args, service) };
  }
}

/**
 * The service that options name, if any.
 * @throws CibError `EINVAL`
 */
export function serviceOf(args: Args): ServiceId | undefined {
  const option = args.last('tcp-service', 'udp-service', 'sctp-service', 'fwmark-service');
  if (!option) return undefined;
  const protocol = PROTOCOLS[option.name];
  const text = option.value ?? '';
  if (protocol !== 'fwm') {
    const { address, port = 0 } = readEndpoint(text);
    return { protocol, family: isIP(address) as 4 | 6, address, port };
  }
  if (!/^[1-9]\d*$/.test(text) || Number(text) >= 2 ** 32) throw invalid(`invalid fwmark value \`${text}' specified`);
  return { protocol, family: args.has('ipv6') ? 6 : 4, address: '', port: Number(text) };
}

function readSettings(args: Args): Omit<VirtualServer, keyof ServiceId | 'servers'> {
  const netmask = args.value('netmask');
  const flags = args.value('sched-flags');
  return {
    scheduler: args.value('scheduler') ?? DEFAULTS.scheduler,
    ...(args.has('persistent') && { persistent: readNumber(args, 'persistent', DEFAULTS.persistent) }),
    ...(netmask !== undefined && !isWholeMask(netmask) && { netmask }),
    ...(flags !== undefined && { flags }),
    ...(args.has('ops') && { onePacket: true }),
  };
}

function readServerName(args: Args, service: ServiceId): Pick<RealServer, 'address' | 'port'> {
  const text = args.value('real-server');
  if (text === undefined) throw invalid("You need to supply the 'real-server' option");
  return { port: service.protocol === 'fwm' ? 0 : service.port, ...readEndpoint(text) };
}

function readServer(args: Args, service: ServiceId): RealServer {
  const { address, port } = readServerName(args, service);
  const forwarding = FORWARDING[args.last('gatewaying', 'masquerading', 'ipip')?.name ?? 'gatewaying'];
  return {
    address,
    port: portOf(service, forwarding, port),
    forwarding,
    weight: readNumber(args, 'weight', DEFAULTS.weight),
    upper: readNumber(args, 'u-threshold', 0),
    lower: readNumber(args, 'l-threshold', 0),
  };
}

function readNumber(args: Args, option: Option, fallback: number): number {
  const text = args.value(option) ?? String(fallback);
  if (!/^\d+$/.test(text)) throw invalid(`illegal value '${text}' of --${option}`);
  return Number(text);
}

/** Only masquerading can translate ports. For a firewall mark, IPVS keeps the configured port. */
export function portOf(service: ServiceId, forwarding: Forwarding, port: number): number {
  if (service.protocol === 'fwm') return port;
  return forwarding === 'masq' && port !== 0 ? port : service.port;
}

function readEndpoint(text: string): { readonly address: string; readonly port?: number } {
  const [, six, four, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d+))?$/.exec(text) ?? [];
  const address = canonical(six ?? four ?? text);
  if (!isIP(address) || Number(port ?? 0) > 65535) throw invalid(`illegal address '${text}'`);
  return port === undefined ? { address } : { address, port: Number(port) };
}

const invalid = (message: string): CibError => new CibError('EINVAL', message);
