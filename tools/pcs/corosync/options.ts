import { isIP } from 'node:net';
import { emptyValue, unknownOptions } from '../output/messages.js';
import type { Reports } from '../output/reports.js';
import { listed } from '../output/text.js';
import {
  COUNT,
  checkRequired,
  checkValue,
  type Form,
  type Options,
  oneOf,
  PORT,
  POSITIVE,
} from '../validation/checks.js';
import { isInteger } from '../validation/values.js';

/** The options of corosync.conf as pcs names and groups them, with their valid values. */

/** A group of options. `type` names it in messages, as in `quorum options`. */
export interface Group {
  readonly type: string;
  readonly forms: Readonly<Record<string, Form>>;
  /** Additional allowed name patterns. Used only in error messages. */
  readonly patterns?: readonly string[];
}

const SWITCH = oneOf(['0', '1']);
const YES_NO = oneOf(['yes', 'no']);
const IP_VERSION = oneOf(['ipv4', 'ipv6', 'ipv4-6', 'ipv6-4']);
const counts = (...names: readonly string[]) => Object.fromEntries(names.map((name) => [name, COUNT]));
const between = (min: number, max?: number): Form => ({
  fits: (value) => isInteger(value, min, max),
  hint: max === undefined ? `an integer greater than or equal to ${min}` : `${min}..${max}`,
});

export const TOTEM: Group = {
  type: 'totem',
  forms: {
    block_unlisted_ips: YES_NO,
    ...counts('consensus', 'downcheck', 'fail_recv_const', 'heartbeat_failures_allowed', 'hold', 'join'),
    ...counts('max_messages', 'max_network_delay', 'merge', 'miss_count_const', 'send_join', 'seqno_unchanged_const'),
    ...counts('token', 'token_coefficient', 'token_retransmit', 'token_retransmits_before_loss_const', 'window_size'),
  },
};

export const QUORUM: Group = {
  type: 'quorum',
  forms: {
    auto_tie_breaker: SWITCH,
    last_man_standing: SWITCH,
    last_man_standing_window: POSITIVE,
    wait_for_all: SWITCH,
  },
};

export const KNET: Group = {
  type: 'knet transport',
  forms: { ip_version: IP_VERSION, knet_pmtud_interval: COUNT, link_mode: oneOf(['active', 'passive', 'rr']) },
};

export const UDP: Group = { type: 'udp/udpu transport', forms: { ip_version: IP_VERSION, netmtu: POSITIVE } };

export const COMPRESSION: Group = {
  type: 'compression',
  forms: {
    level: COUNT,
    model: { fits: (value) => value !== '', hint: 'a compression model e.g. zlib, lz4 or bzip2' },
    threshold: COUNT,
  },
};

export const CRYPTO: Group = {
  type: 'crypto',
  forms: {
    cipher: oneOf(['none', 'aes256', 'aes192', 'aes128']),
    hash: oneOf(['none', 'md5', 'sha1', 'sha256', 'sha384', 'sha512']),
    model: oneOf(['nss', 'openssl']),
  },
};

const KNET_TIMER_RESOLUTION_MS = 200;

export const KNET_LINK: Group = {
  type: 'link',
  forms: {
    link_priority: between(0, 255),
    mcastport: PORT,
    ping_interval: between(KNET_TIMER_RESOLUTION_MS),
    ping_precision: COUNT,
    ping_timeout: between(KNET_TIMER_RESOLUTION_MS),
    pong_count: COUNT,
    transport: oneOf(['sctp', 'udp']),
    // The number becomes part of a key, such as `ring1_addr`, so `01` is invalid.
    linknumber: { fits: (value) => /^[0-7]$/.test(value), hint: '0..7' },
  },
};

const ADDRESS: Form = { fits: (value) => isIP(value) !== 0, hint: 'an IP address' };

export const UDP_LINK: Group = {
  type: 'link',
  forms: { bindnetaddr: ADDRESS, broadcast: SWITCH, mcastaddr: ADDRESS, mcastport: PORT, ttl: between(0, 255) },
};

export const DEVICE: Group = { type: 'quorum device', forms: { sync_timeout: POSITIVE, timeout: POSITIVE } };

export const HEURISTICS: Group = {
  type: 'heuristics',
  forms: { mode: oneOf(['off', 'on', 'sync']), interval: POSITIVE, sync_timeout: POSITIVE, timeout: POSITIVE },
  patterns: ['exec_NAME'],
};

/**
 * The options of the `net` model.
 * @param nodes the node ids, which are valid tie breakers
 */
export const deviceNet = (nodes: readonly string[]): Group => ({
  type: 'quorum device model',
  forms: {
    algorithm: oneOf(['ffsplit', 'lms']),
    host: { fits: (value) => value !== '', hint: 'a qdevice host address' },
    connect_timeout: between(1000, 120_000),
    force_ip_version: oneOf(['0', '4', '6']),
    port: PORT,
    tie_breaker: oneOf(['lowest', 'highest', ...[...nodes].sort()]),
    tls: oneOf(['on', 'off', 'required']),
    keep_active_partition_tie_breaker: oneOf(['on', 'off']),
  },
});

/** Each link option's name in pcs, and its key in corosync.conf. */
export const LINK_NAMES: readonly (readonly [name: string, written: string])[] = Object.keys(KNET_LINK.forms).map(
  (name) => [name, ['linknumber', 'mcastport'].includes(name) ? name : `knet_${name}`],
);

const namesOf = ({ forms }: Group): string[] => Object.keys(forms);
export const NAMES = {
  totem: namesOf(TOTEM),
  quorum: namesOf(QUORUM),
  knet: namesOf(KNET),
  udp: namesOf(UDP),
  crypto: namesOf(CRYPTO),
  compression: namesOf(COMPRESSION),
  udpLink: namesOf(UDP_LINK),
} as const;

interface CheckPolicy {
  /** --force turns errors into warnings. */
  readonly forceable?: boolean;
  /** An empty value removes an option, unless it is required. */
  readonly removable?: boolean;
  readonly required?: readonly string[];
  /** Skips `checkCharacters`, which the caller runs itself. */
  readonly lenient?: boolean;
}

/** Validates the names and values of options. */
export function checkGroup(reports: Reports, options: Options, group: Group, policy: CheckPolicy = {}): void {
  const { forceable = false, removable = false, required = [], lenient = false } = policy;
  const { type, forms, patterns } = group;
  if (!removable) checkRequired(reports, options, required, { type });
  const unknown = [...options.keys()].filter((name) => !Object.hasOwn(forms, name));
  if (unknown.length > 0) {
    const matching = patterns ? ` and options matching patterns: ${listed(patterns)}` : '';
    const text = `${unknownOptions(unknown, Object.keys(forms), type)}${matching}`;
    if (forceable) reports.forceableError(text);
    else reports.error(text);
  }
  if (!lenient) checkCharacters(reports, options, type);
  for (const [name, form] of Object.entries(forms)) {
    const { hint } = form;
    if (options.get(name) === '' && required.includes(name)) {
      reports.error(emptyValue(name, typeof hint === 'string' ? hint : listed(hint)));
    } else checkValue(reports, options, name, form, { forceable, removable });
  }
}

/** Rejects names and values that would break the syntax of corosync.conf. Not forceable. */
export function checkCharacters(reports: Reports, options: Options, type: string): void {
  const names = [...options.keys()].filter((name) => !/^[-_/a-zA-Z0-9]+$/.test(name));
  if (names.length > 0) {
    const noun = names.length === 1 ? 'option' : 'options:';
    reports.error(
      `invalid ${type} ${noun} ${listed(names)}, ${type} options may contain a-z A-Z 0-9 /_- characters only`,
    );
  }
  for (const [name, value] of options) checkText(reports, name, value);
}

/** @param name the value's name in the message */
export function checkText(reports: Reports, name: string, value: string): void {
  if (/[{}\n\r]/.test(value)) reports.error(`${name} cannot contain {}\\n\\r characters`);
}
