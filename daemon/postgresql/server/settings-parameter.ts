/** Parses the resource's parameter `settings`. Its messages quote no value, which can contain a password. */
import { FIXED_SETTINGS } from './configuration.js';

const ENTRY = /(?:'[^']*'?|[^';\n])+/g;
const ASSIGNMENT = /^([a-z_][\w.]*)\s*=\s*(?:'((?:[^'\n]|'')*)'|([^'\n]*))$/i;

/** Replication or the agent's own session depends on these. */
const RESERVED =
  /^(?:synchronous_standby_names|primary_(?:conninfo|slot_name)|data_directory|(?:config|hba|ident)_file|unix_socket_\w+|include(?:_dir|_if_exists)?|metronome\..*)$/;
const ONLY_VALUES = new Map([
  ...Object.entries(FIXED_SETTINGS).flatMap(([name, value]) =>
    name === 'restore_command' ? [] : [[name, [value]] as const],
  ),
  ['synchronous_commit', ['on', 'remote_apply']],
  ['listen_addresses', ['*']],
] as (readonly [string, readonly string[]])[]);

export interface ParsedSettings {
  readonly values: Readonly<Record<string, string>>;
  /** Why none of them applies. */
  readonly error?: string;
  /** Names the settings that are left out. */
  readonly ignored?: string;
}

export function parseSettings(text = ''): ParsedSettings {
  const entries = (text.match(ENTRY) ?? []).map((entry) => entry.trim()).filter(Boolean);
  const values: Record<string, string> = {};
  const reserved: string[] = [];
  for (const [index, entry] of entries.entries()) {
    const [, given, quoted, bare = ''] = ASSIGNMENT.exec(entry) ?? [];
    if (given === undefined)
      return {
        values: {},
        error: `invalid entry ${index + 1} of the parameter settings: expected NAME=VALUE or NAME='VALUE'`,
      };
    const name = given.toLowerCase();
    const value = quoted?.replaceAll("''", "'") ?? bare;
    if (RESERVED.test(name) || ONLY_VALUES.get(name)?.includes(value) === false) reserved.push(name);
    else values[name] = value;
  }
  const ignored = `the parameter settings cannot change ${reserved.join(', ')}, on which the agent depends`;
  return { values, ...(reserved.length > 0 && { ignored }) };
}
