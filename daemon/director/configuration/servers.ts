/** Parses the `virtual`, `real` and `fallback` directives. */

import { isIP } from 'node:net';
import { CibError } from '../../../cib/result/error.js';
import { portOf } from '../../../lib/ipvs/commands.js';
import type { Names } from '../../../lib/ipvs/names.js';
import {
  canonical,
  type Forwarding,
  type RealServer,
  type ServiceId,
  validateServer,
} from '../../../lib/ipvs/table.js';
import type { Line } from './lines.js';

const HOST = String.raw`\[[^\]\s]+\]|[\w.+-]+?`;
const VIRTUAL = new RegExp(`^(${HOST}):([\\w-]+)$`);
const REAL = new RegExp(
  String.raw`^(${HOST})(?:->(${HOST}))?(?::([\w-]+))?\s+(gate|masq|ipip)` +
    // Words before the weight are ignored: people write `-w 2`, as for ipvsadm.
    String.raw`(?:(?:\s+-{0,2}[A-Za-z]+)*\s+(\d+))?` +
    String.raw`(?:\s+"(.*?)"\s*[,\s]\s*"(.*)")?((?:\s+"?[lu]:\d+"?)*)$`,
);
const FALLBACK = new RegExp(`^(${HOST})(?::([\\w-]+))?(?:\\s+(gate|masq|ipip))?$`);

const invalid = (message: string): CibError => new CibError('EINVAL', message);

/** The names of IPv6 directives end in 6. */
function familyOf({ name }: Line, service?: ServiceId): 4 | 6 {
  const family = name.endsWith('6') ? 6 : 4;
  if (service === undefined || service.family === family) return family;
  throw invalid(
    `use ${name.replace(/6$/, '')}${service.family === 6 ? '6' : ''} in a ` +
      `virtual${service.family === 6 ? '6' : ''} section`,
  );
}

async function addressOf(host: string, family: 4 | 6, names: Names): Promise<string> {
  const plain = host.replace(/^\[(.*)\]$/, '$1');
  if (isIP(plain) === family) return canonical(plain);
  if (isIP(plain))
    throw invalid(`invalid IPv${family} address ${plain}: the IPv6 directives are virtual6, real6 and fallback6`);
  const found = await names.address(plain, family);
  if (found === undefined) throw invalid(`${plain} has no IPv${family} address`);
  return found;
}

function portNumber(text: string, names: Names): number {
  const port = /^\d+$/.test(text) ? Number(text) : names.port(text);
  if (port === undefined || port > 65535) throw invalid(`invalid port '${text}'`);
  return port;
}

/** @param protocol the value of the `protocol` directive, if any */
export async function readVirtual(
  line: Line,
  protocol: 'tcp' | 'udp' | 'fwm' | undefined,
  names: Names,
): Promise<ServiceId> {
  const family = familyOf(line);
  if (/^[1-9]\d*$/.test(line.value)) {
    if (protocol !== undefined && protocol !== 'fwm')
      throw invalid(`firewall mark ${line.value} requires protocol fwm`);
    return { protocol: 'fwm', family, address: '', port: Number(line.value) };
  }
  const [, host, service] = VIRTUAL.exec(line.value) ?? [];
  if (host === undefined || service === undefined)
    throw invalid(`'${line.value}' is neither ADDRESS:PORT nor a firewall mark`);
  if (protocol === 'fwm') throw invalid('protocol fwm requires a firewall mark; use tcp or udp with an address');
  const port = portNumber(service, names);
  return {
    protocol: protocol ?? (port === 53 ? 'udp' : 'tcp'),
    family,
    address: await addressOf(host, family, names),
    port,
  };
}

/** A real server with its port as configured, and its own `request` and `receive`, if any. */
export type ConfiguredServer = RealServer & { readonly request?: string; readonly receive?: string };

/** One line may stand for a range of addresses. */
export async function readRealServers(line: Line, service: ServiceId, names: Names): Promise<ConfiguredServer[]> {
  const family = familyOf(line, service);
  const [, first, last, port = '0', forwarding, weight = '1', request, receive, limits = ''] =
    REAL.exec(line.value) ?? [];
  if (first === undefined)
    throw invalid(`'${line.value}' is not ADDRESS[->ADDRESS][:PORT] gate|masq|ipip [WEIGHT] ["REQUEST", "RECEIVE"]`);
  const limit = (letter: string): number => Number(new RegExp(`${letter}:(\\d+)`).exec(limits)?.[1] ?? 0);
  const server = {
    port: portNumber(port, names),
    forwarding: forwarding as Forwarding,
    weight: Number(weight),
    upper: limit('u'),
    lower: limit('l'),
    ...(request !== undefined && receive !== undefined && { request, receive }),
  };
  validateServer(server);
  const from = await addressOf(first, family, names);
  const addresses = last === undefined ? [from] : range(from, await addressOf(last, family, names));
  return addresses.map((address) => ({ address, ...server }));
}

const MAX_RANGE_SIZE = 4096;

function range(first: string, last: string): string[] {
  if (isIP(first) === 6) throw invalid('address ranges require IPv4');
  const number = (address: string): number => address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  const from = number(first);
  const to = number(last);
  if (from > to || to - from >= MAX_RANGE_SIZE) throw invalid(`invalid address range ${first} to ${last}`);
  return Array.from({ length: to - from + 1 }, (_, i) =>
    [24, 16, 8, 0].map((shift) => ((from + i) / 2 ** shift) & 255).join('.'),
  );
}

export async function readFallback(line: Line, service: ServiceId, names: Names): Promise<RealServer> {
  const family = familyOf(line, service);
  const [, host, port, forwarding = 'gate'] = FALLBACK.exec(line.value.replace(/^"(.*)"$/, '$1')) ?? [];
  if (host === undefined) throw invalid(`'${line.value}' is not ADDRESS[:PORT] [gate|masq|ipip]`);
  const address = await addressOf(host, family, names);
  const configuredPort = port === undefined ? 0 : portNumber(port, names);
  const method = forwarding as Forwarding;
  return { address, port: portOf(service, method, configuredPort), forwarding: method, weight: 1, upper: 0, lower: 0 };
}
