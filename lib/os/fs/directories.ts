import { join } from 'node:path';
import { CIB_DIRECTORY } from '../../../cib/store/disk.js';
import type { Environment } from '../environment.js';

/** The directories of a node's daemons. */
export interface NodeDirectories {
  readonly cib: string;
  /** Saved inputs of transitions. */
  readonly inputs: string;
  readonly logs: string;
  /** Files that can be regenerated. */
  readonly cache: string;
}

const SYSTEM: NodeDirectories = {
  cib: CIB_DIRECTORY,
  inputs: '/var/lib/pacemaker/pengine',
  logs: '/var/log/pacemaker',
  cache: '/var/cache/crm',
};

/** Pacemaker's directories, or those of a lab node. A client of several lab nodes gets the first node's. */
export function nodeDirectories({ METRONOME_DIR: own }: Environment): NodeDirectories {
  const [directory] = own?.split(':') ?? [];
  if (!directory) return SYSTEM;
  const below = (name: string) => join(directory, name);
  return { cib: below('cib'), inputs: below('pengine'), logs: below('log'), cache: below('cache') };
}

/** Whether the detail log is switched off. */
export const isDetailLogDisabled = ({ PCMK_logfile: given }: Environment): boolean =>
  given === 'none' || given === '/dev/null';

/** The log that all daemons of a node write, unless their command line names another. */
export function logFile(env: Environment): string {
  const given = env['PCMK_logfile'];
  return given && !isDetailLogDisabled(env) ? given : join(nodeDirectories(env).logs, 'pacemaker.log');
}
