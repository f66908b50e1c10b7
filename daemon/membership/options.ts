import { dirname, join } from 'node:path';
import { readDaemonOptions, type UsageOutput } from '../../lib/os/arguments/daemon.js';
import { flag, value } from '../../lib/os/arguments/option.js';
import type { Environment } from '../../lib/os/environment.js';
import { nodeFile } from '../../lib/os/lab.js';

export interface CorosyncOptions {
  readonly kind: 'run' | 'test';
  readonly foreground: boolean;
  readonly file: string;
}

const OPTIONS = {
  config: value('FILE', 'read this corosync.conf', { short: 'c' }),
  foreground: flag('run in the foreground', { short: 'f' }),
  test: flag('check the configuration, and exit', { short: 't' }),
  version: flag('show the version, and exit', { short: 'v' }),
} as const;

const defaultFile = (env: Environment): string =>
  env['COROSYNC_MAIN_CONFIG_FILE'] ?? nodeFile(env, '/etc/corosync/corosync.conf');

export function readOptions(args: readonly string[], env: Environment): CorosyncOptions | UsageOutput {
  const given = readDaemonOptions('corosync', OPTIONS, args);
  if ('text' in given) return given;
  if (given.has('version')) return { text: VERSION, status: 0 };
  const kind = given.has('test') ? 'test' : 'run';
  return { kind, foreground: given.has('foreground'), file: given.value('config') ?? defaultFile(env) };
}

const VERSION = `Corosync Cluster Engine, version '3.1.7'
The embedded engine of metronome: Totem over one UDP link, encrypted with AES-256-GCM
`;

/** By default, the key is in the directory of corosync.conf. */
export const defaultKeyFile = (file: string): string => join(dirname(file), 'authkey');
