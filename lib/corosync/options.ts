/** The valid option values, according to corosync.conf(5), votequorum(5) and corosync-qdevice(8). */
import { CibError } from '../../cib/result/error.js';
import type { Pair, Section } from './document.js';
import { CIPHERS, HASHES } from './encryption.js';

/** @returns the error, or undefined for a valid value */
type Check = (value: string) => string | undefined;

const number =
  (low = 0, high = 0xffff_ffff): Check =>
  (value) =>
    /^\d+$/.test(value) && Number(value) >= low && Number(value) <= high
      ? undefined
      : `must be a number from ${low} to ${high}`;

const oneOf =
  (...allowed: readonly string[]): Check =>
  (value) =>
    allowed.includes(value) ? undefined : `must be ${allowed.join(', ').replace(/, ([^,]*)$/, ' or $1')}`;

const count = number();
const flag = number(0, 1);
const yesNo = oneOf('yes', 'no');
const onOff = oneOf('on', 'off');
const text: Check = () => undefined;
const priority = oneOf('alert', 'crit', 'debug', 'emerg', 'err', 'info', 'notice', 'warning');

const LOGGING: Readonly<Record<string, Check>> = {
  to_stderr: yesNo,
  to_logfile: yesNo,
  to_syslog: yesNo,
  logfile: text,
  logfile_priority: priority,
  syslog_facility: oneOf('daemon', ...Array.from({ length: 8 }, (_, index) => `local${index}`)),
  syslog_priority: priority,
  debug: oneOf('on', 'off', 'trace'),
};

const counts = (...names: readonly string[]) => Object.fromEntries(names.map((name) => [name, count]));

/** Options by section. Other sections belong to other programs, and are not checked. */
const SECTIONS: Readonly<Record<string, Readonly<Record<string, Check>>>> = {
  totem: {
    version: (value) => (value === '2' ? undefined : 'must be 2'),
    transport: oneOf('knet', 'udpu', 'udp'),
    ip_version: oneOf('ipv4', 'ipv6', 'ipv4-6', 'ipv6-4'),
    crypto_model: oneOf('nss', 'openssl', 'gcrypt'),
    crypto_cipher: oneOf('none', ...CIPHERS),
    crypto_hash: oneOf('none', ...HASHES),
    secauth: onOff,
    link_mode: oneOf('passive', 'active', 'rr'),
    clear_node_high_bit: yesNo,
    block_unlisted_ips: yesNo,
    cancel_token_hold_on_retransmit: yesNo,
    token_warning: number(0, 100),
    config_version: number(0, Number.MAX_SAFE_INTEGER),
    ...counts('nodeid', 'threads', 'netmtu', 'token', 'token_coefficient', 'token_retransmit', 'hold'),
    ...counts('token_retransmits_before_loss_const', 'join', 'send_join', 'consensus', 'merge', 'downcheck'),
    ...counts('fail_recv_const', 'seqno_unchanged_const', 'heartbeat_failures_allowed', 'max_network_delay'),
    ...counts('window_size', 'max_messages', 'miss_count_const', 'knet_pmtud_interval', 'knet_mtu'),
    ...counts('knet_compression_threshold'),
  },
  'totem.interface': {
    linknumber: number(0, 7),
    mcastport: number(1, 65535),
    ttl: number(0, 255),
    broadcast: yesNo,
    knet_transport: oneOf('udp', 'sctp'),
    knet_link_priority: number(0, 255),
    ...counts('knet_ping_interval', 'knet_ping_timeout', 'knet_ping_precision', 'knet_pong_count'),
  },
  logging: {
    timestamp: oneOf('on', 'off', 'hires'),
    fileline: onOff,
    function_name: onOff,
    blackbox: onOff,
    ...LOGGING,
  },
  'logging.logger_subsys': LOGGING,
  quorum: {
    provider: oneOf('corosync_votequorum'),
    two_node: flag,
    wait_for_all: flag,
    last_man_standing: flag,
    auto_tie_breaker: flag,
    auto_tie_breaker_node: (value) =>
      /^(?:lowest|highest|\d+(?:\s+\d+)*)$/.test(value) ? undefined : 'must be lowest, highest or a list of node ids',
    allow_downscale: flag,
    expected_votes_tracking: flag,
    ...counts('expected_votes', 'votes', 'last_man_standing_window', 'leaving_timeout'),
  },
  'quorum.device': { master_wins: flag, ...counts('timeout', 'sync_timeout', 'votes') },
  'nodelist.node': { nodeid: number(1), quorum_votes: count, ring0_port: number(1, 65535) },
  system: {
    qb_ipc_type: oneOf('native', 'shm', 'socket'),
    sched_rr: yesNo,
    move_to_root_cgroup: oneOf('yes', 'no', 'auto'),
    allow_knet_handle_fallback: yesNo,
  },
};

/** @throws CibError `EINVAL` for the first value that is not allowed, with its line */
export function checkOptions(section: Section, file: string, path = ''): void {
  for (const entry of section.entries) {
    if (entry.kind === 'section') checkOptions(entry, file, path === '' ? entry.name : `${path}.${entry.name}`);
    else if (entry.kind === 'pair') {
      const problem = SECTIONS[path]?.[entry.key]?.(entry.value);
      if (problem !== undefined) throw invalid(file, entry, `${path}.${entry.key}: ${problem} (got '${entry.value}')`);
    }
  }
}

/** An error with the entry's file and line. */
export const invalid = (file: string, entry: Pair | Section | undefined, problem: string): CibError =>
  new CibError('EINVAL', problem, { file, ...(entry?.line === undefined ? {} : { line: entry.line }) });
