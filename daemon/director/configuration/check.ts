import { CibError } from '../../../cib/result/error.js';
import { endpoint, type ServiceId } from '../../../lib/ipvs/table.js';
import type { CheckType, Protocol } from './directives.js';
import { patternOf } from './pattern.js';

/** A health check as plain data. Equal checks of several services run only once. */
export interface Check {
  readonly type: CheckType;
  /** The number of connect checks between two negotiate checks. */
  readonly connects: number;
  /** The protocol of a negotiate check. */
  readonly service: Protocol;
  readonly transport: 'tcp' | 'udp';
  readonly address: string;
  readonly port: number;
  /** The service port, if `checkport` differs. Maintenance files are named after it. */
  readonly servingPort?: number;
  /** Timeouts in milliseconds: for a connection, ping or command, and for a negotiate check. */
  readonly connectTime: number;
  readonly negotiateTime: number;
  /** The number of unanswered pings that fail the check. */
  readonly attempts: number;
  readonly request: string;
  /** A regular expression that the answer must match; empty for any answer. */
  readonly receive: string;
  readonly method: 'GET' | 'HEAD';
  readonly virtualHost: string | undefined;
  readonly login: string;
  readonly password: string;
  readonly database: string;
  readonly secret: string;
  /** The command of an external check. Its arguments are the virtual address and port, then the real ones. */
  readonly command: string;
  readonly arguments: readonly string[];
}

const DATABASES: ReadonlySet<Protocol> = new Set(['mysql', 'pgsql']);

/** @throws CibError `EINVAL` if the settings are invalid or unsupported */
export function checkOf(
  settings: Omit<Check, 'address' | 'port' | 'arguments'>,
  at: { readonly address: string; readonly port: number },
  service: ServiceId,
  port: number,
): Check {
  const type = typeOf(settings);
  patternOf(settings.receive);
  if (type === 'negotiate' && settings.service === 'oracle')
    throw new CibError('EINVAL', 'service oracle is not supported: use checktype=external with a checkcommand');
  if (type === 'negotiate' && DATABASES.has(settings.service) && !(settings.login && settings.request))
    throw new CibError('EINVAL', `service ${settings.service} requires a login and a request`);
  const isExternal = type === 'external' || type === 'external-perl';
  const brackets = (address: string): string => endpoint(address, 0).slice(0, -2);
  const virtual =
    service.protocol === 'fwm' ? [String(service.port), '0'] : [brackets(service.address), `${service.port}`];
  return {
    ...settings,
    ...at,
    ...(port !== at.port && { servingPort: port }),
    type,
    arguments: isExternal ? [...virtual, brackets(at.address), String(port)] : [],
  };
}

/** A negotiate check with nothing to negotiate becomes a connect check, or always succeeds. */
function typeOf({
  type,
  service,
  connects,
  request,
  receive,
}: Omit<Check, 'address' | 'port' | 'arguments'>): CheckType {
  if (type !== 'negotiate') return type;
  if (service === 'none') return connects > 0 ? 'connect' : 'on';
  return (service === 'tcp' || service === 'udp') && !request && !receive ? 'connect' : type;
}

/** The data of a plain TCP or UDP check. The Perl ldirectord's `simpletcp` drops a leading slash. */
export const payloadOf = ({ service, request }: Check): string =>
  (service === 'simpletcp' ? request.replace(/^\//, '') : request).replaceAll('\\n', '\n');
