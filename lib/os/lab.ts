import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { CIB_DIRECTORY } from '../../cib/store/disk.js';
import type { Environment } from './environment.js';
import { nodeDirectories } from './fs/directories.js';

/** Lab nodes are processes on one host. They must not change its files or control its services. */

/** Whether this process belongs to a lab, where each node has its own directory. */
export const isLab = ({ METRONOME_DIR: own }: Environment): boolean => Boolean(own);

/** The host's name, or in a lab the node's. */
export const hostNameOf = (env: Environment): string => env['METRONOME_NODE'] ?? hostname();

/** An environment variable that marks all processes of a lab node, so that they can be killed with it. */
export const NODE_MARK = 'METRONOME_MACHINE';

/** In a lab that is a copy of a cluster: the directory of the stand-ins' files. */
export const COPY_FILES = 'stand-ins';

/**
 * A node's directory in a lab copy. It is numbered because a node name could make socket paths too long.
 * @param kind `n` for a cluster node, `r` for a remote node
 */
export const copyNodeDirectory = (lab: string, kind: 'n' | 'r', number: number): string =>
  join(lab, `@${kind}${number}`);

/**
 * The lab's directory, if this process belongs to a lab copy. METRONOME_DIR selects both the copy's CIB and its
 * stand-in agents, so a process cannot run real agents against a copied CIB.
 */
export const labCopyDirectory = ({ METRONOME_DIR: own }: Environment): string | undefined =>
  /^([^:]*)\/@[nr]\d+\/*(?::|$)/.exec(own ?? '')?.[1];

export const isLabCopy = (env: Environment): boolean => labCopyDirectory(env) !== undefined;

const COROSYNC_CONF = '/etc/corosync/corosync.conf';
const PER_NODE_PATH = /^\/(?:etc|var\/lib)\//;

/** Maps a host path to this node's file, which in a lab is below the node's directory. */
export function nodeFile(env: Environment, path: string): string {
  const [directory] = env['METRONOME_DIR']?.split(':') ?? [];
  if (!directory || !PER_NODE_PATH.test(path) || path.startsWith(`${dirname(directory)}/`)) return path;
  if (path === COROSYNC_CONF) return env['COROSYNC_MAIN_CONFIG_FILE'] || join(directory, 'corosync.conf');
  if (path.startsWith(CIB_DIRECTORY)) return join(nodeDirectories(env).cib, path.slice(CIB_DIRECTORY.length));
  return join(directory, path);
}

/** Programs that work on the host itself: its services and processes, its certificates, its watchdog. */
const HOST_PROGRAMS = new Set([
  'corosync-qdevice-net-certutil',
  'corosync-qdevice-tool',
  'corosync-qnetd-certutil',
  'corosync-qnetd-tool',
  'booth',
  'certutil',
  'iptables',
  'killall',
  'sbd',
  'service',
  'systemctl',
]);

/** @returns why a program must not run in this lab; undefined if it may */
export const labRestriction = (env: Environment, program: string): string | undefined =>
  isLab(env) && HOST_PROGRAMS.has(program)
    ? `${program} is not available in this lab: use 'crm lab up --netns' to run the host's programs`
    : undefined;
