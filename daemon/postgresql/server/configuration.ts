/** The server's settings. Our file includes the user's, which stays as it is, or else the last one that loaded. */
import { randomUUID } from 'node:crypto';
import { statfsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readIfPresent } from '../../../lib/os/fs/read.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import type { Replication } from '../core/decide.js';
import type { Layout } from '../layout.js';
import { type RunFiles, replace, type Settings } from '../run-files.js';
import type { SettingReader } from './limits.js';
import { connectionString, slotName, standbyName } from './names.js';
import { runProgram } from './programs.js';

type Values = Readonly<Record<string, string>>;

/** These are on the command line, where no file overrides them. */
export const FIXED_SETTINGS: Values = {
  fsync: 'on',
  full_page_writes: 'on',
  wal_log_hints: 'on',
  hot_standby: 'on',
  restart_after_crash: 'off',
  restore_command: '',
  recovery_min_apply_delay: '0',
  recovery_target_timeline: 'latest',
  recovery_target: '',
  recovery_target_lsn: '',
  recovery_target_name: '',
  recovery_target_time: '',
  recovery_target_xid: '',
};

/** No standby has this name, so commits wait. */
const NO_STANDBY = 'no standby yet';
const MAX_KEPT_WAL_MIB = 1024;

/** The user's file can override these. */
function defaultsFor({ datadir }: Layout): Values {
  const { blocks, bsize } = statfsSync(dirname(datadir));
  const mib = (share: number): number => Math.floor((blocks * bsize * share) / 2 ** 20);
  return {
    listen_addresses: '*',
    wal_keep_size: `${Math.min(MAX_KEPT_WAL_MIB, mib(0.05))}MB`,
    max_slot_wal_keep_size: `${Math.min(2 ** 31 - 1, mib(0.1))}MB`,
    wal_retrieve_retry_interval: '1s',
    wal_sender_timeout: '20s',
    wal_receiver_timeout: '20s',
  };
}

export function replicationSettings({ source, commits }: Replication, node: string, passfile: string): Values {
  const names = commits.standbys.length > 0 ? commits.standbys.map(standbyName) : [NO_STANDBY];
  const quoted = names.map((name) => `"${name}"`).join(', ');
  return {
    synchronous_standby_names: commits.count === 0 ? '' : `ANY ${commits.count} (${quoted})`,
    primary_conninfo: source ? connectionString(source, passfile, standbyName(node)) : '',
    primary_slot_name: source ? slotName(node, source.term) : '',
  };
}

/** A file of the user's may override these, since no safety rests on them. */
function hintsFor({ source, slots, isReadOnly }: Replication): Values {
  return {
    ...(isReadOnly && { default_transaction_read_only: 'on' }),
    // No query may hold up the replay before an election.
    ...(!source && !slots && { max_standby_archive_delay: '0', max_standby_streaming_delay: '0' }),
  };
}

const quote = (text: string): string => `'${text.replaceAll(/['\\]/g, '$&$&')}'`;
export const lines = (values: Values): string[] =>
  Object.entries(values).map(([name, value]) => `${name} = ${quote(value)}`);

const UNSOURCED = /^# Without a source since .*/m;

export const include = (path: string): string => `include ${quote(path)}`;

export class Configuration {
  readonly path: string;
  /** What the server must show. The revision tells a file from an earlier one with the same values. */
  wanted: Values = {};
  private written = { key: '', included: '' };

  constructor(private readonly files: RunFiles) {
    this.path = join(files.own, 'postgresql.conf');
  }

  /** Names the period in which the file has had no source, under any keeper. Empty if it has one. */
  unsourcedSince = (): string => UNSOURCED.exec(readIfPresent(this.path) ?? '')?.[0] ?? '';

  /**
   * @param included the user's settings
   * @param parameter those of them that come from the CIB, whose change causes a reload
   */
  write({ layout, node }: Settings, replication: Replication, included: string, parameter: string): void {
    const values = replicationSettings(replication, node, this.files.passfile);
    const hints = hintsFor(replication);
    const key = JSON.stringify([values, hints, parameter]);
    const isSame = key === this.written.key;
    if (isSame && included === this.written.included) return;
    // Another included file alone causes no reload: the user's edits take effect when the user asks for it.
    const wanted = isSame ? this.wanted : { ...values, 'metronome.revision': randomUUID() };
    const text = [...lines(defaultsFor(layout)), include(included), ...lines({ ...hints, ...wanted })];
    const period = replication.source ? [] : [this.unsourcedSince() || `# Without a source since ${randomUUID()}`];
    replace(this.path, `# Written by ocf:metronome:PostgreSQL\n${[...period, ...text].join('\n')}\n`);
    this.wanted = wanted;
    this.written = { key, included };
  }

  /**
   * Removes what `ALTER SYSTEM` or `pg_basebackup -R` has put in the place of our settings.
   * @returns whether there was any
   */
  removeOverrides({ datadir }: Layout): boolean {
    const path = join(datadir, 'postgresql.auto.conf');
    const text = readIfPresent(path) ?? '';
    const kept = text.replaceAll(new RegExp(`^[ \\t]*(?:${Object.keys(this.wanted).join('|')})\\b.*\\n?`, 'gim'), '');
    if (kept !== text) writeDurably(path, kept);
    return kept !== text;
  }
}

export const asArguments = (values: Values): string[] =>
  Object.entries(values).flatMap(([name, value]) => ['-c', `${name}=${value}`]);

export const locationOf = ({ datadir }: Layout, config: string): string[] => [
  '-D',
  datadir,
  ...asArguments({ config_file: config, data_directory: datadir }),
];

/** Reads the user's value of a setting, as a server would at its start. It throws if the files do not load. */
export function readerOf(layout: Layout, config: string): SettingReader {
  const { restore_command: _, ...fixed } = FIXED_SETTINGS;
  const args = [...locationOf(layout, config), ...asArguments(fixed)];
  return async (name) => (await runProgram(layout, 'postgres', ['-C', name, ...args])).stdout.trim();
}
