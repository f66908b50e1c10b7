/** A node's files, programs and units, for the code that crm runs over SSH and pcsd runs on its own host. */
import { CIB_DIRECTORY } from '../../../cib/store/disk.js';
import type { Unit } from '../../corosync/stack.js';
import { KNOWN_HOSTS_PATH } from '../pcsd/known-hosts.js';

export const NODE_PATHS = {
  corosync: '/etc/corosync/corosync.conf',
  corosyncKey: '/etc/corosync/authkey',
  pacemakerKey: '/etc/pacemaker/authkey',
  state: CIB_DIRECTORY,
  secrets: '/var/lib/pacemaker/lrm/secrets',
  secretsParent: '/var/lib/pacemaker/lrm',
  booth: '/etc/booth',
  knownHosts: KNOWN_HOSTS_PATH,
  settings: '/var/lib/pcsd/pcs_settings.conf',
  recovery: '/var/lib/pcsd/disaster-recovery',
  /** The certificates of a qnetd server, and those of its client. */
  qnetd: '/etc/corosync/qnetd/nssdb',
  qdevice: '/etc/corosync/qdevice/net/nssdb',
  /** The records of unfinished operations. */
  records: '/var/lib/cluster-setup',
  /** The corosync.conf of each node that a change has skipped. */
  outdated: '/var/lib/cluster-setup/outdated.json',
  backups: '/var/lib/cluster-backups',
} as const;

export type NodeUnit = Unit | 'sbd_remote';

/** Each method throws CibError if it fails. A missing file or directory is not an error. */
export interface NodeAccess {
  read(path: string): Promise<Buffer | undefined>;
  write(path: string, content: string | Uint8Array, mode?: number, owner?: string): Promise<void>;
  /** The name of a subdirectory ends with a slash. */
  list(directory: string): Promise<readonly string[]>;
  isPresent(path: string, kind: 'directory' | 'disk'): Promise<boolean>;
  remove(paths: readonly string[]): Promise<unknown>;
  /**
   * Runs a script with `sh -e`.
   * @param args its name and arguments
   * @returns its standard output
   */
  script(text: string, args: readonly string[], input?: string): Promise<string>;
  /**
   * For a program that may fail.
   * @returns its standard output; undefined if it failed
   */
  run(...argv: string[]): Promise<string | undefined>;
  state(unit: NodeUnit): Promise<{ readonly running: boolean; readonly enabled: boolean }>;
  disable(unit: Unit): Promise<unknown>;
}

/** Creates a directory with mode 700. On a lab node, the path is relative to `METRONOME_DIR`. */
export const makePrivateDirectory = (node: NodeAccess, path: string): Promise<unknown> =>
  node.script('mkdir -p -m 700 "$METRONOME_DIR$1"', ['private-directory', path]);
