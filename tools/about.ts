import { METRONOME_VERSION } from '../cib/document/product.js';
import { BUILD } from '../lib/os/build.js';
import { commandDirectory } from '../lib/os/processes/subdaemon.js';
import { writeAll } from '../lib/os/stdio.js';
import { PROTOCOL_VERSIONS, rangeText, STORE_FORMAT } from '../lib/os/versions.js';

const USAGE = `Usage: metronome COMMAND [ARGUMENT...]
       metronome --version [--json]

Runs a command of the cluster stack, such as crm, pcs, crm_mon or cibadmin.
Each is also installed under its own name. Start with 'crm help'.
`;

const VERSION = `metronome ${METRONOME_VERSION} (commit ${BUILD.commit})
Build ${BUILD.id}, protocol ${rangeText(PROTOCOL_VERSIONS)}, store format ${STORE_FORMAT}
`;

/**
 * `metronome` without a command.
 * @returns the exit status
 */
export function runAbout(option: string, args: readonly string[]): number {
  const build = { ...BUILD, protocol: PROTOCOL_VERSIONS, format: STORE_FORMAT, commands: commandDirectory() };
  const version = args.includes('--json') ? `${JSON.stringify(build)}\n` : VERSION;
  writeAll(option === '' ? 2 : 1, option === '--version' ? version : USAGE);
  return option === '' ? 64 : 0;
}
