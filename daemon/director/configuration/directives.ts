/** The directives of ldirectord.cf, with their scopes and value parsers. */
import { CibError } from '../../../cib/result/error.js';
import { SCHEDULERS } from '../../../lib/ipvs/table.js';

const CHECK_TYPES = ['negotiate', 'connect', 'ping', 'external', 'external-perl', 'on', 'off'] as const;
export type CheckType = (typeof CHECK_TYPES)[number];

/** The protocols of negotiate checks, with their default ports. */
export const SERVICE_PORTS = {
  ftp: 21,
  smtp: 25,
  dns: 53,
  http: 80,
  pop: 110,
  nntp: 119,
  imap: 143,
  ldap: 389,
  https: 443,
  submission: 587,
  ldaps: 636,
  imaps: 993,
  pops: 995,
  oracle: 1521,
  radius: 1812,
  http_proxy: 3128,
  mysql: 3306,
  sip: 5060,
  pgsql: 5432,
  redis: 6379,
  simpletcp: 0,
  tcp: 0,
  udp: 0,
  none: 0,
} as const;
export type Protocol = keyof typeof SERVICE_PORTS;

/** The director's states, as `emailalertstatus` names them. */
const PHASES = ['starting', 'running', 'stopping', 'reloading'] as const;
export type Phase = (typeof PHASES)[number];

const invalid = (message: string): CibError => new CibError('EINVAL', message);

const text = (input: string): string => {
  const [, quoted] = /^"(.*)"$/.exec(input) ?? [];
  const value = quoted ?? input;
  if (value === '') throw invalid('a value is missing');
  return value;
};

const oneOf =
  <const Word extends string>(...words: readonly Word[]) =>
  (input: string): Word => {
    const found = words.find((word) => word === text(input).toLowerCase());
    if (found === undefined) throw invalid(`invalid value '${input}': expected one of ${words.join(', ')}`);
    return found;
  };

const yesNo = (input: string): boolean => oneOf('yes', 'no')(input) === 'yes';

const integer =
  (min: number, max = Number.MAX_SAFE_INTEGER) =>
  (input: string): number => {
    // Also accept a unit, as in 10s
    const [, digits] = /^(\d+)s?$/.exec(input) ?? [];
    const value = Number(digits ?? Number.NaN);
    if (value >= min && value <= max) return value;
    throw invalid(
      `invalid value '${input}': expected an integer ` +
        `${max === 65535 ? `from ${min} to ${max}` : `of at least ${min}`}`,
    );
  };

const matching =
  (pattern: RegExp, expected: string) =>
  (input: string): string => {
    if (pattern.test(input)) return input;
    throw invalid(`'${input}' is not ${expected}`);
  };

function checkType(input: string): CheckType | number {
  return /^\d+$/.test(input) ? Number(input) : oneOf(...CHECK_TYPES)(input);
}

function phases(input: string): readonly Phase[] {
  const words = input.split(',').map((word) => oneOf('all', 'none', ...PHASES)(word.trim()));
  if (words.includes('none')) {
    if (words.length > 1) throw invalid("'none' cannot be combined with other values");
    return [];
  }
  return words.flatMap((word) => (word === 'all' ? PHASES : word === 'none' ? [] : [word]));
}

/** Directives that are valid both globally and in a virtual server. */
export const SHARED = {
  checktimeout: integer(1),
  negotiatetimeout: integer(1),
  checkinterval: integer(1),
  checkcount: integer(1),
  failurecount: integer(1),
  fallbackcommand: text,
  quiescent: yesNo,
  cleanstop: yesNo,
  emailalert: text,
  emailalertfreq: integer(0),
  emailalertstatus: phases,
  smtp: text,
};

export const GLOBAL = {
  autoreload: yesNo,
  callback: text,
  logfile: text,
  execute: text,
  supervised: yesNo,
  fork: yesNo,
  readdquiescent: yesNo,
  emailalertfrom: text,
  maintenancedir: text,
};

export const VIRTUAL = {
  checktype: checkType,
  checkcommand: text,
  checkport: integer(1, 65535),
  service: oneOf(...(Object.keys(SERVICE_PORTS) as Protocol[])),
  request: text,
  receive: text,
  httpmethod: oneOf('get', 'head'),
  virtualhost: text,
  login: text,
  passwd: text,
  database: text,
  secret: text,
  load: text,
  scheduler: oneOf(...SCHEDULERS),
  schedflags: matching(/^[\w,-]+$/, 'a list of flags'),
  persistent: integer(0),
  netmask: matching(/^(?:\d+\.\d+\.\d+\.\d+|\d{1,3})$/, 'a netmask'),
  protocol: oneOf('tcp', 'udp', 'fwm'),
  ops: yesNo,
  monitorfile: text,
  servicename: text,
  comment: text,
};

type Readers = Readonly<Record<string, (input: string) => unknown>>;
/** The parsed values of a group of directives. */
export type ParsedValues<Group extends Readers> = { -readonly [Name in keyof Group]?: ReturnType<Group[Name]> };

/** Obsolete directives and their replacements. */
export const OBSOLETE: Readonly<Record<string, string>> = {
  timeout: 'checktimeout and negotiatetimeout',
  connecttimeout: 'negotiatetimeout',
};
